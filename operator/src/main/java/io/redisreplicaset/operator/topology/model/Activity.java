package io.redisreplicaset.operator.topology.model;

/// How long a responsive data node has been busy or stalled, and why. [BusyNodes] applies the thresholds.
///
/// @param busyMillis how long its main thread has been in the current command; 0 under 100 ms
/// @param stalledMillis how long a replica has applied nothing although its upstream is ahead
/// @param stallReason as reported by the data node; may be empty
public record Activity(Work work, long busyMillis, long stalledMillis, String stallReason) {

    public static final Activity IDLE = new Activity(Work.NONE, 0, 0, "");

    /// Shorter replication delays are ignored, because a replica under load often has unapplied data for a few
    /// milliseconds.
    private static final long MIN_LAG_MILLIS = 100;

    /// The kind of work that occupies the data node's main thread.
    public enum Work {
        NONE("nothing"),
        /// A script that the data node kills at the busy timeout, or when the node is fenced.
        KILLABLE_SCRIPT("a script"),
        WRITING_SCRIPT("a script that has written"),
        /// A script on an older release, which only replies `-BUSY` and never kills scripts itself.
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

    public static Activity stalled(long millis, String reason) {
        return new Activity(Work.NONE, 0, millis, reason);
    }

    /// Whether a command has been running for long enough to be reported at all.
    public boolean isOccupied() {
        return work != Work.NONE;
    }

    /// Whether a replica has applied nothing for at least 100 ms although its upstream is ahead.
    public boolean isLagging() {
        return stalledMillis >= MIN_LAG_MILLIS;
    }
}
