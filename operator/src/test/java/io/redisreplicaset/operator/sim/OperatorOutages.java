package io.redisreplicaset.operator.sim;

import io.redisreplicaset.operator.topology.model.SetRecord;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/// Takes all coordinators away and brings them back, so that the data nodes have to elect by themselves.
///
/// The coordinators leave after a random number of their actions, and often return at a vote or a promotion. Meanwhile
/// masters fail more often than in a [FaultMix], and a client writes to every master, because no label names it.
final class OperatorOutages {
    private static final long SETTLING = 10 * VirtualTime.SECOND;
    private static final long RECOVERY_TIMEOUT = 60 * VirtualTime.SECOND;

    private final Sim sim;
    private final SplittableRandom random;
    private final MasterProbe probe;
    private boolean isOver;

    OperatorOutages(Sim sim, SplittableRandom random) {
        this.sim = sim;
        this.random = random;
        this.probe = new MasterProbe(sim);
    }

    void begin() {
        boolean _ = sim.runUntil(() -> sim.store().record().hasOpenPermit(), SETTLING);
        probe.begin();
        stay();
    }

    private void stay() {
        int actions = actions() + random.nextInt(1, 40);
        if (random.nextInt(3) == 0) {
            next(() -> actions() >= actions, timeouts(0, 5), this::leave);
        } else {
            leaveOncePermitted();
        }
    }

    /// Most other moments leave no permit, and so no election.
    private void leaveOncePermitted() {
        next(() -> false, MasterProbe.PERIOD, () -> {
            if (canElect()) {
                leave();
            } else {
                leaveOncePermitted();
            }
        });
    }

    private void leave() {
        int how = random.nextInt(3);
        sim.trace().add("-", "OPERATORS", "leave", how);
        for (Coordinator coordinator : sim.coordinators()) {
            switch (how) {
                case 0 -> coordinator.crash();
                case 1 -> coordinator.freeze();
                default -> sim.network().cutBothWays(coordinator.name(), Sim.API);
            }
        }
        sim.time().after(timeouts(0, 1), random.nextInt(6) == 0 ? this::stopWithOnlyMasterSaving : this::hurtMaster);
        if (random.nextBoolean()) {
            sim.time().after(timeouts(2, 6), this::hurtMaster);
        }
        int changes = sim.rules().electionSteps() + random.nextInt(1, 12);
        next(() -> sim.rules().electionSteps() >= changes, timeouts(3, 12), this::comeBack);
    }

    private void comeBack() {
        sim.trace().add("-", "OPERATORS", "return");
        boolean isOn = random.nextInt(10) > 0;
        sim.changeIntent(intent -> IntentChange.selfElection(intent, isOn));
        for (Coordinator coordinator : sim.coordinators()) {
            sim.network().healBothWays(coordinator.name(), Sim.API);
            coordinator.thaw();
            if (!coordinator.isAlive()) {
                coordinator.begin();
            }
        }
        stay();
    }

    /// Runs `then` once, when the condition holds or the time is up.
    private void next(BooleanSupplier condition, long atMostNanos, Runnable then) {
        long end = sim.time().now() + atMostNanos;
        sim.when(() -> isOver || sim.time().now() >= end || condition.getAsBoolean(), () -> {
            if (!isOver) {
                then.run();
            }
        });
    }

    private void hurtMaster() {
        for (NodeProcess master : isOver ? List.<NodeProcess>of() : masters()) {
            if (random.nextInt(3) == 0) {
                master.addTrace("KILL");
                sim.cluster().kill(master.pod(), random.nextBoolean());
            } else {
                master.addTrace("CUT_NODE");
                sim.cluster()
                        .processes()
                        .forEach(other ->
                                cutForAWhile(master.pod().host(), other.pod().host()));
            }
        }
    }

    /// No replica is intact afterwards, so only a coordinator can tell that the master has no successor.
    private void stopWithOnlyMasterSaving() {
        if (isOver) {
            return;
        }
        for (NodeProcess process : sim.cluster().processes()) {
            if (process.isMaster()) {
                sim.cluster().delete(process.name());
            } else {
                process.addTrace("EVICT");
                sim.cluster().evict(process.pod());
            }
        }
    }

    /// Links fail one by one, so that the replicas stop at different offsets.
    private void cutForAWhile(String one, String other) {
        sim.time().after(timeouts(0, 1) / 2, () -> {
            if (!isOver) {
                sim.network().cutBothWays(one, other);
            }
        });
        sim.time().after(timeouts(3, 9), () -> sim.network().healBothWays(one, other));
    }

    /// Call once all other faults have ended. Checks that a majority with a permit takes writes without a coordinator.
    void end() {
        isOver = true;
        sim.coordinators().forEach(Coordinator::crash);
        sim.runFor(SETTLING);
        if (canElect()) {
            masters().forEach(master -> sim.cluster().kill(master.pod(), true));
            sim.runFor(VirtualTime.SECOND);
        }
        int before = sim.rules().answers();
        if (!sim.runUntil(() -> sim.rules().answers() > before || !canElect(), RECOVERY_TIMEOUT)) {
            throw new Violation(Rules.Rule.THE_SET_RECOVERS, "a majority with a permit takes no writes");
        }
        sim.coordinators().stream()
                .filter(coordinator -> !coordinator.isAlive())
                .forEach(Coordinator::begin);
        probe.stop();
    }

    private boolean canElect() {
        SetRecord record = sim.store().record();
        List<NodeProcess> all = sim.cluster().processes();
        List<NodeProcess> holders = all.stream()
                .filter(node -> node.membership().status(node.now()).intact()
                        && record.isVoter(node.membership().nodeId()))
                .filter(node -> node.membership()
                        .permits()
                        .latest()
                        .filter(permit -> permit.limit() == record.permitLimit() && !permit.isSuspended())
                        .isPresent())
                .toList();
        return record.hasOpenPermit()
                && holders.size() >= record.config().majority()
                && all.stream().allMatch(node -> node.ownAnswer().promisedEpoch() < record.permitLimit())
                && holders.stream().allMatch(node -> holders.stream().allMatch(other -> knows(node, other)));
    }

    private static boolean knows(NodeProcess node, NodeProcess other) {
        return node.equals(other)
                || node.membership().peerAddresses().stream()
                        .anyMatch(peer -> peer.host().equals(other.pod().host()));
    }

    private List<NodeProcess> masters() {
        return sim.cluster().processes().stream().filter(NodeProcess::isMaster).toList();
    }

    private int actions() {
        return sim.coordinators().stream().mapToInt(Coordinator::actionCount).sum();
    }

    private long timeouts(int least, int most) {
        long timeout = sim.settings().detectionMillis() * VirtualTime.MS;
        return random.nextLong(least * timeout, most * timeout);
    }
}
