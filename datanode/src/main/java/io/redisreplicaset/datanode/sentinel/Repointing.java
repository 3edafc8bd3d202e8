package io.redisreplicaset.datanode.sentinel;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Sends the other replicas to the promoted one, `parallel-syncs` at a time: a replica that copies may not serve.
final class Repointing {
    /// In the protocol's words.
    private enum Progress {
        SENT,
        INPROG,
        DONE;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Group group;
    private final Server promoted;
    private final Map<Server, Progress> progress = new HashMap<>();

    Repointing(Group group, Server promoted) {
        this.group = group;
        this.promoted = promoted;
    }

    /// @return whether all are done that are not down
    boolean advance() {
        unfinished().forEach(this::observe);
        List<Server> left = unfinished();
        long underWay = left.stream().filter(progress::containsKey).count();
        for (Server replica : left) {
            if (underWay < group.options.number(Option.PARALLEL_SYNCS) && awaitsOrder(replica)) {
                replica.follow(promoted);
                reach(replica, Progress.SENT);
                underWay++;
            }
        }
        return left.isEmpty();
    }

    /// The failover's time is over: whoever was still waiting is told at once.
    void orderTheRest() {
        for (Server replica : unfinished()) {
            if (awaitsOrder(replica)) {
                replica.follow(promoted);
                group.note("+slave-reconf-sent-be", replica.label());
            }
        }
    }

    private boolean awaitsOrder(Server replica) {
        return !progress.containsKey(replica) && replica.pulse.hasRoom();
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
            } else if (group.self.since(replica.orderedAt) > group.self.millis(Period.SLAVE_RECONF_TIMEOUT)) {
                // The next one gets its place. After the failover this one is brought back like any that has strayed.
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
