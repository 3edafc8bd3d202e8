package io.redisreplicaset.datanode.engine.replication;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.ReplicationControl;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.master.ReplicaPeer;
import io.redisreplicaset.datanode.engine.master.ReplicaRegistry;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.port.WritePauseReason;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.engine.replica.UpstreamFollower;
import io.redisreplicaset.datanode.engine.state.PauseGate;
import io.redisreplicaset.datanode.replication.master.FailoverRequest;
import io.redisreplicaset.datanode.replication.master.ReplicaSession;
import java.util.List;
import java.util.Optional;

/// FAILOVER: a standalone master swaps roles with one of its replicas without losing writes.
///
/// ```
///   NONE --FAILOVER--> WAITING --a replica has caught up, or FORCE--> HANDING_OVER --accepted--> NONE: a replica
///                         |                                                 |
///                         '--timeout, ABORT--> NONE: master <--refused, ABORT
/// ```
/// Writes are paused in both stages. This node becomes a replica first, then asks the target to take over with `PSYNC
/// <id> <offset> FAILOVER`. An unreachable target is retried until FAILOVER ABORT.
final class Failover {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final String MEMBER_ERROR = "ERR This node belongs to a set: to change the master, annotate the "
            + "RedisReplicaSet with" + " redisreplicaset.io/switchover-to=<node>";

    private sealed interface Stage {
        record None() implements Stage {}

        record Waiting(FailoverRequest order, long sinceNanos) implements Stage {}

        record HandingOver(FailoverRequest.Address to) implements Stage {}
    }

    private final Clock clock;
    private final NodeLog log;
    private final PauseGate pause;
    private final ReplicationControl replication;
    private final ReplicationLineage lineage;
    private final ReplicaRegistry roster;
    private final UpstreamFollower follower;
    private Stage stage = new Stage.None();

    /// The old master's offset, from the PSYNC FAILOVER that promoted this node. After FAILOVER FORCE it can be
    /// higher than this node's own offset.
    private String grantedOffset = "";

    Failover(
            Clock clock,
            NodeLog log,
            PauseGate pause,
            ReplicationControl replication,
            ReplicationLineage lineage,
            ReplicaRegistry roster,
            UpstreamFollower follower) {
        this.clock = clock;
        this.log = log;
        this.pause = pause;
        this.replication = replication;
        this.lineage = lineage;
        this.roster = roster;
        this.follower = follower;
    }

    boolean isUnderWay() {
        return !(stage instanceof Stage.None);
    }

    /// `master_failover_state` of INFO.
    String stateWord() {
        return switch (stage) {
            case Stage.None _ -> "no-failover";
            case Stage.Waiting _ -> "waiting-for-sync";
            case Stage.HandingOver _ -> "failover-in-progress";
        };
    }

    // ---- Parsing and validating the FAILOVER command

    /// Replies immediately. INFO and ROLE show the failover's progress.
    void run(Invocation in) {
        if (in.node().membership().isMember()) {
            throw new ErrorReply(MEMBER_ERROR);
        }
        if (in.count() != 2 || !in.is(1, "abort")) {
            begin(parseRequest(in));
        } else if (isUnderWay()) {
            abort("a client sent FAILOVER ABORT");
        } else {
            throw new ErrorReply("ERR No failover in progress.");
        }
        in.reply().ok();
    }

    /// Parses the FAILOVER arguments, reporting errors in the same order as Redis.
    private FailoverRequest parseRequest(Invocation in) {
        Optional<FailoverRequest.Address> target = Optional.empty();
        long timeoutNanos = FailoverRequest.NO_TIMEOUT;
        boolean isForced = false;
        for (int i = 1; i < in.count(); i++) {
            if (in.is(i, "timeout") && i + 1 < in.count() && timeoutNanos == FailoverRequest.NO_TIMEOUT) {
                timeoutNanos = timeoutNanos(in.longArgument(++i));
            } else if (in.is(i, "to") && i + 2 < in.count() && target.isEmpty()) {
                int port = Math.clamp(in.longArgument(i + 2), 0, Integer.MAX_VALUE);
                target = Optional.of(new FailoverRequest.Address(in.text(i + 1), port));
                i += 2;
            } else if (in.is(i, "force") && !isForced) {
                isForced = true;
            } else {
                throw ErrorReply.syntax();
            }
        }
        requireMasterWithReplicas();
        if (isForced && (target.isEmpty() || timeoutNanos == FailoverRequest.NO_TIMEOUT)) {
            throw new ErrorReply("ERR FAILOVER with force option requires both a timeout and target HOST and IP.");
        }
        return new FailoverRequest(target, timeoutNanos, isForced);
    }

    private static long timeoutNanos(long millis) {
        if (millis <= 0) {
            throw new ErrorReply("ERR FAILOVER timeout must be greater than 0");
        }
        return Math.min(millis, Long.MAX_VALUE / NANOS_PER_MILLI) * NANOS_PER_MILLI;
    }

    private void requireMasterWithReplicas() {
        if (isUnderWay()) {
            throw new ErrorReply("ERR FAILOVER already in progress.");
        }
        if (replication.isReplica()) {
            throw new ErrorReply("ERR FAILOVER is not valid when server is a replica.");
        }
        if (roster.attached().isEmpty()) {
            throw new ErrorReply("ERR FAILOVER requires connected replicas.");
        }
    }

    private void begin(FailoverRequest order) {
        Optional<String> refusal = order.refusal(candidates());
        if (refusal.isPresent()) {
            throw new ErrorReply(refusal.get());
        }
        log.notice("FAILOVER to " + order.target().map(Object::toString).orElse("any replica")
                + " started: pausing writes");
        replication.requestAcks();
        enter(new Stage.Waiting(order, clock.nanos()));
    }

    private List<FailoverRequest.Candidate> candidates() {
        return roster.attached().stream().map(this::candidate).toList();
    }

    private FailoverRequest.Candidate candidate(ReplicaPeer peer) {
        ReplicaSession session = peer.attachedSession();
        return new FailoverRequest.Candidate(
                new FailoverRequest.Address(peer.host(), peer.listeningPort),
                session.hasSnapshot(),
                session.isOnline() && session.ackedOffset() == lineage.offset());
    }

    // ---- Waiting for a replica to catch up, then handing over or aborting

    private void enter(Stage next) {
        stage = next;
        pause.holdWrites(WritePauseReason.FAILOVER, isUnderWay());
        follower.handsOver(next instanceof Stage.HandingOver);
    }

    void endOfIteration(long nowNanos) {
        if (!isUnderWay()) {
            return; // skip the type switch below: its first run generates a class, which slows startup
        }
        switch (stage) {
            case Stage.None _ -> {}
            case Stage.Waiting(FailoverRequest order, long since) -> take(order.next(candidates(), nowNanos - since));
            case Stage.HandingOver(FailoverRequest.Address to) -> awaitAnswer(to);
        }
    }

    long nanosUntilNextRun(long nowNanos) {
        return stage instanceof Stage.Waiting(FailoverRequest order, long since)
                ? Math.max(0, order.timeoutNanos() - (nowNanos - since))
                : Long.MAX_VALUE;
    }

    private void take(FailoverRequest.Step step) {
        switch (step) {
            case FailoverRequest.Step.Wait() -> {}
            case FailoverRequest.Step.GiveUp() -> abort("no replica caught up before the timeout");
            case FailoverRequest.Step.HandOver(FailoverRequest.Address to) -> handOver(to, "the replica has caught up");
            case FailoverRequest.Step.Force(FailoverRequest.Address to) -> handOver(to, "time out exceeded");
        }
    }

    private void handOver(FailoverRequest.Address to, String why) {
        log.notice("FAILOVER to " + to + ": " + why + ", failing over.");
        enter(new Stage.HandingOver(to));
        boolean _ = replication.follow(to.host(), to.port());
    }

    private void awaitAnswer(FailoverRequest.Address to) {
        switch (follower.link().answer()) {
            case NONE_YET -> {}
            case ACCEPTED -> {
                log.notice("FAILOVER is done: " + to + " is the master");
                enter(new Stage.None());
            }
            case REFUSED -> abort("Failover target rejected psync request");
        }
    }

    private void abort(String why) {
        log.warning("FAILOVER aborted: " + why);
        replication.promote();
        enter(new Stage.None());
    }

    // ---- Taking over as master, on the target replica

    /// `PSYNC <id> <offset> FAILOVER`: promotes this node at its master's request.
    void takeOver(Invocation in) {
        if (in.node().membership().isMember()) {
            throw new ErrorReply(MEMBER_ERROR);
        }
        if (isUnderWay()) {
            return; // this node is running FAILOVER itself, so the caller rejects the PSYNC
        }
        if (!replication.isReplica() && !hasTakenOver(in)) {
            throw new ErrorReply("ERR PSYNC FAILOVER can't be sent to a master.");
        }
        if (replication.isReplica()
                && !in.text(1).equalsIgnoreCase(lineage.history().id().hex())) {
            throw new ErrorReply("ERR PSYNC FAILOVER replid must match my replid.");
        }
        grantedOffset = in.text(2);
        replication.promote();
    }

    /// Whether the old master is retrying a PSYNC FAILOVER that has already promoted this node, because the reply
    /// was lost. If the retry were rejected, the old master would resume its role and there would be two masters.
    private boolean hasTakenOver(Invocation in) {
        return lineage.history().id2().isPresent()
                && in.text(1).equalsIgnoreCase(lineage.secondId())
                && (in.longArgument(2) == lineage.history().secondOffset()
                        || in.text(2).equals(grantedOffset));
    }
}
