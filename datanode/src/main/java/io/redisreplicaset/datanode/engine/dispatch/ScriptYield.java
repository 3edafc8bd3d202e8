package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.ReplicationControl;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.propagation.Propagation;
import java.util.function.Consumer;

/// Re-entry into the dispatcher during a long script. The script yields from time to time, and the main thread serves
/// other connections on top of the script's stack.
///
/// ```
///   READING <--> BETWEEN_ITERATIONS <--> YIELDED
/// ```
/// A Netty event loop cannot be run from inside its own read, so a script starts only between two iterations.
public final class ScriptYield {
    private enum Phase {
        READING,
        BETWEEN_ITERATIONS,
        YIELDED
    }

    private final ReplicationControl replication;
    private final Propagation propagation;
    private final Consumer<Runnable> inSeparateBurst;
    private final RequestProgress progress = new RequestProgress();
    private Phase phase = Phase.READING;

    /// True while other clients wait for the running script, instead of getting `-BUSY`.
    private boolean holdsClients;

    /// @param inSeparateBurst runs other clients' requests without disturbing the dispatcher's state for the script
    ScriptYield(ReplicationControl replication, Propagation propagation, Consumer<Runnable> inSeparateBurst) {
        this.replication = replication;
        this.propagation = propagation;
        this.inSeparateBurst = inSeparateBurst;
    }

    void betweenIterations(boolean isBetween) {
        phase = isBetween ? Phase.BETWEEN_ITERATIONS : Phase.READING;
    }

    /// Whether a script that runs now could yield to other connections.
    boolean isPossible() {
        return phase == Phase.BETWEEN_ITERATIONS;
    }

    /// Whether the current request runs in the middle of another client's script.
    public boolean isActive() {
        return phase == Phase.YIELDED;
    }

    /// The progress of the top-level request. While a script yields, that is still the script's request.
    RequestProgress progress() {
        return progress;
    }

    public void holdClients(boolean holds) {
        holdsClients = holds;
    }

    /// Whether a request must wait for the running script. Until `busy-reply-threshold` all do, except logins and
    /// internal traffic.
    boolean holds(Client client, CommandSpec spec) {
        if (!isActive() || !holdsClients || client.isReplica() || client.isUpstream()) {
            return false;
        }
        boolean isInternal =
                client.isControl() || spec.has(CommandFlag.NO_AUTH) || spec.has(CommandFlag.RUNS_WHILE_PAUSED);
        return !isInternal || !spec.has(CommandFlag.ALLOW_BUSY);
    }

    /// Serves other connections, then returns to the script. Only the node's role may have changed meanwhile.
    public void serve(Runnable others) {
        boolean wasMaster = replication.producesStream();
        phase = Phase.YIELDED;
        try {
            inSeparateBurst.accept(others);
        } finally {
            phase = Phase.BETWEEN_ITERATIONS;
            progress.resumed(wasMaster, replication.producesStream());
            propagation.staysOpen(progress.isOrphaned());
        }
    }

    /// If this master was demoted during the request, lets the request continue only if it has already written.
    ///
    /// @throws ErrorReply the master was demoted before the request's first write
    void requireMayChange() {
        if (!progress.mayChange()) {
            throw new ErrorReply("READONLY This node is not the master of its set");
        }
    }
}
