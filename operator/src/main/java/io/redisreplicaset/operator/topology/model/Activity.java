package io.redisreplicaset.operator.topology.model;

/// How long a data node has been blocked in one command, or has not applied replicated writes, and why. [BusyNodes]
/// decides when that is too long.
///
/// @param busyMillis how long its main thread has been in the current command; 0 if under 100 ms
/// @param stalledMillis how long a replica has applied nothing although its upstream is ahead
/// @param stallReason as reported by the data node; may be empty
public record Activity(Work work, long busyMillis, long stalledMillis, String stallReason) {

    public static final Activity IDLE = new Activity(Work.NONE, 0, 0, "");

    /// How long a replica must make no progress before it counts as lagging. Pauses of a few milliseconds are
    /// normal under load.
    private static final long MIN_LAG_MILLIS = 100;

    /// The kind of work that occupies the data node's main thread.
    public enum Work {
        NONE("nothing"),
        /// A script that can still be killed. The data node kills it when it runs past the busy timeout, or
        /// when the node must vote in an election.
        KILLABLE_SCRIPT("a script"),
        WRITING_SCRIPT("a script that has written"),
        /// The master waits for a failover to discard unreplicated writes, and reports the busy timeout as reached.
        ROLLBACK("a script or transaction that ran out of memory"),
        /// A script running on a data node of an older release. Such a node only replies `-BUSY`, and never
        /// kills the script by itself.
        UNREPORTED_SCRIPT("a script"),
        /// A long command other than a script. The data node cannot vote in an election until it finishes.
        COMMAND("a command");

        private final String words;

        Work(String words) {
            this.words = words;
        }

        public String words() {
            return words;
        }
    }

    public static Activity busy(Work work, long millis) {
        return new Activity(work, millis, 0, "");
    }

    /// Whether the data node has been running one command or script for at least 100 ms.
    public boolean isOccupied() {
        return work != Work.NONE;
    }

    /// Whether a replica has applied nothing for at least 100 ms although its upstream is ahead.
    public boolean isLagging() {
        return stalledMillis >= MIN_LAG_MILLIS;
    }
}
