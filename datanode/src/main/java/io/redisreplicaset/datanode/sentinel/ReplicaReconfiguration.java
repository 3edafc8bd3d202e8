package io.redisreplicaset.datanode.sentinel;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Points the other replicas at the promoted one, `parallel-syncs` at a time, because a syncing replica may be unable
/// to serve clients.
final class ReplicaReconfiguration {
    /// The reconfiguration states, named as in Sentinel's events and flags.
    private enum Progress {
        SENT,
        INPROG,
        DONE;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final MonitoredMaster group;
    private final Server promoted;
    private final Map<Server, Progress> progress = new HashMap<>();

    ReplicaReconfiguration(MonitoredMaster group, Server promoted) {
        this.group = group;
        this.promoted = promoted;
    }

    /// Checks each replica's progress, and reconfigures more replicas as `parallel-syncs` allows.
    ///
    /// @return whether every replica that is not down has finished
    boolean advance() {
        unfinished().forEach(this::observe);
        List<Server> left = unfinished();
        long underWay = left.stream().filter(progress::containsKey).count();
        for (Server replica : left) {
            if (underWay < group.options.number(Option.PARALLEL_SYNCS) && awaitsReconfiguration(replica)) {
                replica.follow(promoted);
                reach(replica, Progress.SENT);
                underWay++;
            }
        }
        return left.isEmpty();
    }

    /// After the failover timeout, sends SLAVEOF to all remaining replicas at once.
    void reconfigureRemaining() {
        for (Server replica : unfinished()) {
            if (awaitsReconfiguration(replica)) {
                replica.follow(promoted);
                group.note("+slave-reconf-sent-be", replica.label());
            }
        }
    }

    private boolean awaitsReconfiguration(Server replica) {
        return !progress.containsKey(replica) && replica.pingMonitor.canSend();
    }

    private List<Server> unfinished() {
        return group.replicas.stream()
                .filter(replica -> !replica.isAt(promoted.address) && !replica.isDown)
                .filter(replica -> progress.get(replica) != Progress.DONE)
                .toList();
    }

    private void observe(Server replica) {
        if (progress.get(replica) == Progress.SENT) {
            if (replica.follows(promoted)) {
                reach(replica, Progress.INPROG);
            } else if (group.self.since(replica.slaveofSentAt)
                    > group.self.millis(SentinelTimer.SLAVE_RECONF_TIMEOUT)) {
                // Count the timed-out replica as done, to free its `parallel-syncs` slot. After the failover it
                // receives SLAVEOF again, like any misconfigured replica.
                progress.put(replica, Progress.DONE);
                group.note("-slave-reconf-sent-timeout", replica.label());
            }
        }
        if (progress.get(replica) == Progress.INPROG && replica.report.linkIsUp()) {
            reach(replica, Progress.DONE);
        }
    }

    private void reach(Server replica, Progress next) {
        progress.put(replica, next);
        group.note("+slave-reconf-" + next.word(), replica.label());
    }

    String flagOf(Server replica) {
        Progress reached = progress.get(replica);
        return reached == null ? "" : "reconf_" + reached.word();
    }
}
