package io.redisreplicaset.operator.topology.model;

import java.time.Duration;

/// The timeouts and backoffs for failovers, switchovers and rolling updates. All are measured on the operator's clock.
/// Read those that cover round trips to the data nodes through [NetworkDeadlines].
public final class Deadlines {
    /// The timeout for a data node's reply to one command.
    public static final Duration COMMAND = Duration.ofMillis(300);

    /// The delay before retrying a command that timed out or was rejected.
    public static final Duration COMMAND_RETRY = Duration.ofMillis(500);

    /// The interval of the periodic reconcile when no event arrives.
    public static final Duration RESYNC_INTERVAL = Duration.ofSeconds(60);

    /// The timeout after which an epoch change, such as a failover, is aborted.
    public static final Duration ATTEMPT = Duration.ofSeconds(10);

    /// The minimum time for voting, and again for the promotion, even beyond [#ATTEMPT]. Each begins with a status
    /// write. Without this minimum, a slow API server could use up the timeout of every election.
    public static final Duration STAGE = Duration.ofSeconds(2);

    /// The limit for each of two switchover phases: waiting for the target to nearly catch up, and pausing writes.
    public static final Duration SWITCHOVER = Duration.ofSeconds(5);

    /// The total time that a switchover may spend waiting for the replica to catch up, including the write pause.
    /// This leaves the rest of the overall timeout, [#ATTEMPT], for voting and promotion.
    public static final Duration LATE_SWITCHOVER = Duration.ofMillis(7500);

    /// How often replication offsets are polled while writes are paused.
    public static final Duration SWITCHOVER_POLL = Duration.ofMillis(10);

    /// How long a Service change may take to propagate: kube-proxy applies changes once per second.
    public static final Duration ENDPOINT_PROPAGATION = Duration.ofMillis(1200);

    /// How long bootstrap waits for all data nodes before it proceeds with a majority.
    public static final Duration BOOTSTRAP_TIMEOUT = Duration.ofSeconds(15);

    /// Replaces [#BOOTSTRAP_TIMEOUT] while a data node loads the data of an earlier set.
    public static final Duration BOOTSTRAP_LOADING = Duration.ofMinutes(5);

    /// How long a data node may take to answer after a hibernation before the set counts as blocked.
    public static final Duration WAKING = Duration.ofMinutes(5);

    /// How long an `Async` election waits for a master that shut down without a successor, unless it is loading.
    public static final Duration STOPPED_MASTER = Duration.ofMinutes(5);

    /// How long after its election a master that answers may be unready without a Warning.
    public static final Duration FIRST_READINESS = Duration.ofSeconds(15);

    /// How long a silent master stays merely suspected while too few voters are left to report it down.
    public static final Duration MISSING_WITNESSES = Duration.ofSeconds(30);

    /// How long a blocked election waits for a missing voter before the status asks for the user's decision.
    public static final Duration MISSING_VOTER = Duration.ofMinutes(1);

    /// How long to wait for a quorum to acknowledge a new list of voting nodes. After that the operator considers
    /// rolling the change back.
    public static final Duration VOTER_COMMIT_TIMEOUT = Duration.ofSeconds(10);

    /// How long a replaced data node must be ready and synced before a rolling update moves on to the next one.
    public static final Duration STABLE = Duration.ofSeconds(1);

    /// How long after a failover the operator still tries to switch over to a replica with a better
    /// `replica-priority`, which may need time to catch up.
    public static final Duration PREFERRED_MASTER = Duration.ofMinutes(1);

    /// How long a new process is slow if it reports no JIT warm-up.
    public static final Duration WARM = Duration.ofSeconds(5);

    /// How long after its start a rolling update waits for the JIT warm-up of the next master.
    public static final Duration WARM_UP = Duration.ofMinutes(5);

    /// How long after its start the first master of an empty set may stay in the first stage of its JIT warm-up.
    public static final Duration FIRST_WARM_UP = Duration.ofSeconds(30);

    /// How long a rolling update waits for a restarted data node to start resyncing.
    public static final Duration RESYNC_START = Duration.ofSeconds(30);

    /// How long a replaced pod may stay unhealthy before the rolling update is reported as halted.
    public static final Duration UPDATE_STEP = Duration.ofMinutes(5);

    /// The initial delay before retrying a failed election, such as a failover. It doubles up to [#BACKOFF_MAX].
    public static final Duration BACKOFF = Duration.ofMillis(250);

    public static final Duration BACKOFF_MAX = Duration.ofSeconds(8);

    /// The initial delay before retrying a non-urgent switchover that failed because the replica did not catch up.
    /// It doubles up to [#SWITCHOVER_BACKOFF_MAX].
    public static final Duration SWITCHOVER_BACKOFF = Duration.ofSeconds(10);

    public static final Duration SWITCHOVER_BACKOFF_MAX = Duration.ofMinutes(5);

    private static final int MAX_DOUBLINGS = 10;

    private Deadlines() {}

    /// Exponential backoff: returns `first` doubled `times` times, capped at `bound`.
    public static Duration doubled(Duration first, int times, Duration bound) {
        Duration wait = first.multipliedBy(1L << Math.min(times, MAX_DOUBLINGS));
        return wait.compareTo(bound) > 0 ? bound : wait;
    }
}
