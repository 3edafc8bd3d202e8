package io.redisreplicaset.datanode.sentinel;

import java.util.Optional;

/// One failover attempt by this Sentinel.
///
/// ```
///   Electing --won, or forced--> Selecting --> Ordering --sent--> Awaiting --role:master--> Spreading --> switch
///      | lost, timeout              | no replica  | timeout          | timeout, or not saved
///      '----------------------------'-------------'------------------'--> aborted
/// ```
/// From `Spreading` on it cannot be aborted: the new configuration is on disk and in every hello message.
final class Failover {
    /// The delay before the next failover attempt if this Sentinel could not save its own vote to `sentinel.conf`.
    private static final long DISK_RETRY_MILLIS = 5000;

    private sealed interface Stage {}

    private record Electing() implements Stage {}

    private record Selecting() implements Stage {}

    private record Ordering(Server chosen) implements Stage {}

    /// The stage that waits for the chosen replica to report `role:master`.
    ///
    /// @param connection the connection on which SLAVEOF NO ONE was sent
    private record Awaiting(Server chosen, long connection) implements Stage {}

    private record Spreading(Server chosen, ReplicaReconfiguration others) implements Stage {}

    final long epoch;
    final boolean isForced;

    private final MonitoredMaster group;
    private final SentinelContext self;
    private final long begunAt;
    private Stage stage = new Electing();
    private long enteredAt;

    private Failover(MonitoredMaster group, long epoch, boolean isForced) {
        this.group = group;
        this.self = group.self;
        this.epoch = epoch;
        this.isForced = isForced;
        this.begunAt = self.now;
        this.enteredAt = self.now;
    }

    /// Starts a failover, in which this Sentinel first votes for itself.
    ///
    /// @param isForced true for SENTINEL FAILOVER, which needs no votes from other Sentinels
    /// @return false if the failover did not start because that vote could not be saved
    static boolean begin(MonitoredMaster group, boolean isForced) {
        long epoch = group.self.epoch + 1;
        group.self.advanceEpoch(epoch, group);
        group.warn("+try-failover", group.master.label());
        if (!group.agreement.grant(new Vote(group.self.id, epoch))) {
            group.agreement.delayCandidacy(DISK_RETRY_MILLIS);
            group.warn("-failover-abort-not-elected", group.master.label());
            return false;
        }
        group.failover = new Failover(group, epoch, isForced);
        group.peers.forEach(peer -> peer.askedAt = SentinelContext.NEVER);
        group.replicas.forEach(Server::requestInfoSoon);
        group.scheduleStep();
        return true;
    }

    void advance() {
        switch (stage) {
            case Electing _ -> countVotes();
            case Selecting _ -> select();
            case Ordering(Server chosen) -> sendPromotion(chosen);
            case Awaiting awaiting -> awaitPromotion(awaiting);
            case Spreading spreading -> reconfigureReplicas(spreading);
        }
    }

    private void countVotes() {
        switch (isForced ? LeaderElection.Result.WON : group.agreement.count(epoch)) {
            case WON -> {
                group.warn("+elected-leader", group.master.label());
                if (self.crashesAfterElection) {
                    self.emit(new SentinelEffect.Crash());
                }
                group.warn("+failover-state-select-slave", group.master.label());
                enter(new Selecting());
            }
            case LOST -> abort("not-elected");
            case SPLIT -> {
                abort("not-elected");
                group.agreement.delayCandidacy(self.millis(SentinelTimer.ASK_PERIOD));
            }
            case OPEN -> {
                if (isOverdue() || self.since(enteredAt) > self.millis(SentinelTimer.ELECTION_TIMEOUT)) {
                    abort("not-elected");
                }
            }
        }
    }

    /// Selects the replica to promote, after waiting briefly for fresh INFO replies so that offsets are current.
    private void select() {
        boolean awaitsReport = ReplicaChoice.candidates(group).anyMatch(replica -> replica.reportedAt < begunAt);
        if (awaitsReport && self.since(enteredAt) < self.millis(SentinelTimer.PING_PERIOD)) {
            return;
        }
        Optional<Server> best = ReplicaChoice.best(group);
        if (best.isEmpty()) {
            abort("no-good-slave");
            return;
        }
        group.warn("+selected-slave", best.get().label());
        group.note("+failover-state-send-slaveof-noone", best.get().label());
        enter(new Ordering(best.get()));
    }

    private void sendPromotion(Server chosen) {
        if (isOverdue()) {
            abort("slave-timeout");
        } else if (chosen.pingMonitor.canSend()) {
            chosen.promote();
            group.note("+failover-state-wait-promotion", chosen.label());
            enter(new Awaiting(chosen, chosen.pingMonitor.link.connection()));
        }
    }

    private void awaitPromotion(Awaiting awaiting) {
        Server chosen = awaiting.chosen();
        if (chosen.report.isMaster() && chosen.reportedAt >= enteredAt) {
            commit(chosen);
        } else if (isOverdue()) {
            chosen.failedPromotionAt = self.now;
            abort("slave-timeout");
        } else if (chosen.pingMonitor.canSend() && chosen.pingMonitor.link.connection() != awaiting.connection()) {
            // Resend SLAVEOF NO ONE, which may have been lost with the previous connection.
            chosen.promote();
            stage = new Awaiting(chosen, chosen.pingMonitor.link.connection());
        }
    }

    private void commit(Server chosen) {
        long epochBefore = group.configEpoch;
        group.configEpoch = epoch;
        enter(new Spreading(chosen, new ReplicaReconfiguration(group, chosen)));
        if (!self.save()) {
            // Abort the failover, because the new master could not be saved to `sentinel.conf`. Clients would otherwise
            // write to a master that this Sentinel forgets and demotes after a restart.
            group.configEpoch = epochBefore;
            abort("not-saved");
            return;
        }
        group.warn("+promoted-slave", chosen.label());
        if (self.crashesAfterPromotion) {
            self.emit(new SentinelEffect.Crash());
        }
        group.warn("+failover-state-reconf-slaves", group.master.label());
        group.reconfigureClients("leader", group.master.announcedAddress(), chosen.announcedAddress());
        group.scheduleHellos();
    }

    /// Points the other replicas at the new master, then ends the failover with `+switch-master`. If the new master
    /// is already down, the failover ends immediately, so that another can start.
    private void reconfigureReplicas(Spreading spreading) {
        if (!spreading.chosen().isDown && !spreading.others().advance()) {
            if (!isOverdue()) {
                return;
            }
            group.warn("+failover-end-for-timeout", group.master.label());
            spreading.others().reconfigureRemaining();
        }
        group.warn("+failover-end", group.master.label());
        group.switchTo(spreading.chosen().address);
    }

    private boolean isOverdue() {
        return self.since(enteredAt) > group.failoverTimeoutMillis();
    }

    private void enter(Stage next) {
        stage = next;
        enteredAt = self.now;
        group.scheduleStep();
    }

    private void abort(String reason) {
        group.warn("-failover-abort-" + reason, group.master.label());
        group.failover = null;
    }

    /// Whether this Sentinel should keep requesting votes. Even the election's winner keeps asking until the
    /// replica is promoted, because every Sentinel that votes refrains from starting its own failover.
    boolean wantsVotes() {
        return !(stage instanceof Spreading);
    }

    Optional<Server> promoted() {
        return stage instanceof Spreading spreading ? Optional.of(spreading.chosen()) : Optional.empty();
    }

    /// The value of the `failover-state` field for the current stage.
    String stageName() {
        return switch (stage) {
            case Electing _ -> "wait_start";
            case Selecting _ -> "select_slave";
            case Ordering _ -> "send_slaveof_noone";
            case Awaiting _ -> "wait_promotion";
            case Spreading _ -> "reconf_slaves";
        };
    }

    /// The Sentinel flag for a replica's role in this failover, or empty if it has none.
    String flagOf(Server replica) {
        return switch (stage) {
            case Electing _, Selecting _ -> "";
            case Ordering(Server chosen) -> chosen.equals(replica) ? "promoted" : "";
            case Awaiting awaiting -> awaiting.chosen().equals(replica) ? "promoted" : "";
            case Spreading(Server chosen, ReplicaReconfiguration others) ->
                chosen.equals(replica) ? "promoted" : others.flagOf(replica);
        };
    }
}
