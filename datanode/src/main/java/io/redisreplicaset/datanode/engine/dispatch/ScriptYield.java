package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.ReplicationControl;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.propagation.Propagation;
import java.util.function.Consumer;

/// Lets a long script pause from time to time, so that the main thread can serve other connections. The event loop then
/// runs as a nested call inside the script.
///
/// ```
///   READING <--> BETWEEN_ITERATIONS <--> YIELDED
/// ```
/// Netty does not allow that nested call during a socket read, so scripts start only between two event-loop iterations.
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

    /// @param inSeparateBurst runs other clients' requests while a script is paused, then restores the dispatcher's
    ///     state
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

    /// Tracks whether the current request has written, and whether this master was demoted meanwhile. While a
    /// script pauses to serve other clients, it still describes the script's request.
    RequestProgress progress() {
        return progress;
    }

    public void holdClients(boolean holds) {
        holdsClients = holds;
    }

    /// Whether a request must wait for the running script. Requests wait until the script reaches
    /// `busy-reply-threshold`. Logins and requests from the operator or other nodes are exempt.
    boolean holds(Client client, CommandSpec spec) {
        if (!isActive() || !holdsClients || client.isReplica() || client.isUpstream()) {
            return false;
        }
        boolean isInternal =
                client.isControl() || spec.has(CommandFlag.NO_AUTH) || spec.has(CommandFlag.RUNS_WHILE_PAUSED);
        return !isInternal || !spec.has(CommandFlag.ALLOW_BUSY);
    }

    /// Whether a request that is not held gets -BUSY. EXEC does too, although its commands were queued earlier.
    boolean refuses(CommandSpec spec) {
        return isActive() && !spec.has(CommandFlag.ALLOW_BUSY);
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

    /// Stops a request from starting to write after this master was demoted. A request that has already written may
    /// finish.
    ///
    /// @throws ErrorReply the master was demoted before the request's first write
    void requireMayChange() {
        if (!progress.mayChange()) {
            throw new ErrorReply("READONLY This node is not the master of its set");
        }
    }
}
