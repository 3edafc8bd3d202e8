package io.redisreplicaset.operator.sim;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.SetRecord;
import java.util.Optional;
import java.util.SplittableRandom;

/// Adds changes of durability to a run, and aims faults at masters that hold writes which no write quorum has.
final class UnreplicatedFaults {
    private static final int MAX_CHANGES = 3;

    /// Every run has faults for at least this long.
    private static final long FAULT_NANOS = 10 * VirtualTime.SECOND;

    private static final long MAX_REPORT_NANOS = VirtualTime.SECOND / 5;

    private final Sim sim;
    private final SplittableRandom random;

    private UnreplicatedFaults(Sim sim, SplittableRandom random) {
        this.sim = sim;
        this.random = random;
    }

    static SimRun run(long seed, Mutation mutation) {
        SimRun run = new SimRun(seed, mutation, SimSettings::inQuorumMode);
        UnreplicatedFaults faults = new UnreplicatedFaults(run.sim(), new SplittableRandom(~seed));
        faults.changeDurability();
        // An operator may also choose its first target before it has written any report.
        if (seed % 2 == 0) {
            faults.reportSpecMode();
        }
        if (!run.mix().isOnlyPlanned() && !run.mix().losesRecord()) {
            faults.isolateUnrecordedMaster();
            faults.destroyFirstSurvivor();
        }
        return run;
    }

    private void changeDurability() {
        Runnable change = () -> sim.changeIntent(intent -> IntentChange.durability(
                intent, intent.durability().waitsForQuorum() ? Durability.ASYNC : Durability.QUORUM));
        if (random.nextInt(3) == 0) {
            change.run();
        }
        random.longs(random.nextInt(MAX_CHANGES + 1), 0, FAULT_NANOS)
                .forEach(delay -> sim.time().after(delay, change));
    }

    /// Until a target is recorded, the operator's status report copies the spec's mode into the record.
    private void reportSpecMode() {
        sim.when(
                this::isReportDue,
                () -> sim.time().after(random.nextLong(MAX_REPORT_NANOS), () -> {
                    if (isReportDue()) {
                        SetRecord record = sim.store().record();
                        sim.trace().add("-", "REPORTS", sim.intent().durability());
                        sim.store()
                                .save(
                                        record.version(),
                                        record.withDurability(
                                                Optional.of(sim.intent().durability())));
                    }
                    reportSpecMode();
                }));
    }

    private boolean isReportDue() {
        SetRecord record = sim.store().record();
        return record.targetedEpoch() == 0
                && !record.durability().equals(Optional.of(sim.intent().durability()))
                && sim.coordinators().stream().anyMatch(Coordinator::isAlive);
    }

    /// Isolates the first master that runs another mode than the recorded one. Only clients still reach it.
    private void isolateUnrecordedMaster() {
        sim.when(() -> unrecordedMaster().isPresent(), () -> {
            Pod pod = unrecordedMaster().orElseThrow().pod();
            String host = pod.host();
            ScriptedClient client = new ScriptedClient(sim, pod);
            sim.time().after(random.nextLong(VirtualTime.SECOND), client::write);
            sim.trace().add("-", "ISOLATES", host);
            sim.cluster().processes().forEach(other -> cut(host, other.pod().host()));
            sim.coordinators().forEach(coordinator -> cut(host, coordinator.name()));
            sim.coordinators().stream().filter(Coordinator::isAlive).forEach(UnreplicatedFaults::restart);
        });
    }

    /// Drops the reply to `PROMOTE`, which is already on its way.
    private static void restart(Coordinator coordinator) {
        coordinator.crash();
        coordinator.begin();
    }

    private void cut(String host, String other) {
        sim.network().cutBothWays(host, other);
        sim.time().after(FAULT_NANOS, () -> sim.network().healBothWays(host, other));
    }

    private Optional<NodeProcess> unrecordedMaster() {
        SetRecord record = sim.store().record();
        return record.attempt()
                .flatMap(Attempt::target)
                .filter(target -> record.master().isPresent() && !record.isMaster(target.name()))
                .flatMap(target -> sim.cluster().process(target.name()))
                .filter(process -> process.isMaster()
                        && !record.durability().equals(Optional.of(sim.durabilityOf(process.pod()))));
    }

    /// Destroys the disk of the first winner that is chosen with an accepted loss.
    private void destroyFirstSurvivor() {
        sim.when(() -> survivor().isPresent(), () -> {
            Pod pod = survivor().orElseThrow();
            sim.trace().add(pod.name(), "LOSE_DISK");
            sim.cluster().destroy(pod, true);
        });
    }

    private Optional<Pod> survivor() {
        SetRecord record = sim.store().record();
        return record.attempt()
                .filter(attempt -> attempt.epoch() == record.replicatedLossEpoch())
                .flatMap(Attempt::target)
                .flatMap(target -> sim.cluster().pod(target.name()));
    }
}
