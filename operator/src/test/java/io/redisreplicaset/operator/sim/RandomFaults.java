package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.Effect;
import io.redisreplicaset.operator.topology.model.Activity.Work;
import io.redisreplicaset.operator.topology.model.SetIntent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/// Injects random faults, spec changes and rollouts into a run.
final class RandomFaults implements Faults {
    private static final Network.Conditions STORM =
            new Network.Conditions(VirtualTime.MS, 900 * VirtualTime.MS, 30, 20);

    private final Sim sim;
    private final FaultMix mix;
    private final SplittableRandom random;
    private Optional<NodeProcess> doomed = Optional.empty();
    private int effectsToLive;
    private int revision = 1;
    private int leader;
    private boolean isOver;

    RandomFaults(Sim sim, FaultMix mix, SplittableRandom random) {
        this.sim = sim;
        this.mix = mix;
        this.random = random;
    }

    void begin() {
        sim.network().conditions(mix.networkConditions());
        if (mix.hasStandby()) {
            takeOver();
        }
        for (FaultMix.Kind kind : mix.meanMillis().keySet()) {
            again(kind);
        }
    }

    private void again(FaultMix.Kind kind) {
        double mean = mix.meanMillis().getOrDefault(kind, 1_000L);
        long wait = (long) (-Math.log(1 - random.nextDouble()) * mean) + 1;
        sim.time().after(wait * VirtualTime.MS, () -> {
            if (!isOver) {
                happen(kind);
                again(kind);
            }
        });
    }

    @Override
    public boolean killsBefore(NodeProcess process, Effect effect) {
        boolean isDue = !isOver && doomed.filter(process::equals).isPresent() && effectsToLive-- <= 0;
        if (isDue) {
            doomed = Optional.empty();
            process.addTrace("KILLED", "before", effect.getClass().getSimpleName());
        }
        return isDue;
    }

    @Override
    public void reached(Transition transition) {
        FaultMix.Kind kind = mix.aimed().get(transition);
        if (kind != null && random.nextInt(5) > 0) {
            sim.time().after(random.nextInt(4) > 0 ? 0 : sim.network().latency() * 2, () -> {
                if (!isOver) {
                    sim.trace().add("-", "AT", transition);
                    happen(kind);
                }
            });
        }
    }

    /// Stops injecting faults and repairs all recoverable ones.
    void end() {
        isOver = true;
        sim.trace().add("-", "END", "of all faults");
        sim.network().healAll();
        sim.cluster().pods().forEach(pod -> pod.disk().repair());
        sim.network().conditions(new Network.Conditions(VirtualTime.MS, 3 * VirtualTime.MS, 0, 0));
        sim.cluster().processes().forEach(process -> process.pod().thaw());
        for (NodeProcess process : sim.cluster().processes()) {
            process.runIteration(process.mainThread()::finish);
            process.mainThread().resume();
        }
        for (Coordinator coordinator : sim.coordinators()) {
            coordinator.thaw();
            if (!coordinator.isAlive()) {
                coordinator.begin();
            }
        }
    }

    // -------------------------------------------------------------- kinds

    private void happen(FaultMix.Kind kind) {
        switch (kind) {
            case CUT_NODE, CUT_ONE_WAY, CUT_PAIR -> anyProcess().ifPresent(process -> cut(kind, process));
            case CUT_COORDINATOR -> cutCoordinator();
            case CUT_API -> cutApi();
            case SPLIT -> split();
            case TAKEOVER -> takeOver();
            case HURT_SEVERAL -> hurtSeveral();
            case STOP_ALL -> stopAll();
            case KILL, VANISH, KILL_IN_A_TURN, LOSE_DISK, ORPHAN, DRAIN ->
                victim().ifPresent(process -> hurt(kind, process));
            case FREEZE -> anyProcess().ifPresent(this::freeze);
            case FREEZE_COORDINATOR -> freezeCoordinator();
            case CRASH_COORDINATOR -> crashCoordinator();
            case STORM -> storm();
            case BUSY -> anyProcess().ifPresent(this::occupy);
            case STALL -> any(sim.cluster().processes()).ifPresent(this::stall);
            case PRIORITY -> anyProcess().ifPresent(this::prioritize);
            case SWITCHOVER -> switchover();
            case SCALE -> scale();
            case UPDATE -> update();
            case FORGET, CREATE_AGAIN -> {
                if (sim.settings().persistent()) {
                    forget(kind == FaultMix.Kind.CREATE_AGAIN);
                }
            }
            case SAVE ->
                anyProcess()
                        .ifPresent(process ->
                                process.pod().disk().save(process.data().save()));
            case SLOW_DISK ->
                anyProcess().ifPresent(process -> {
                    process.addTrace("SLOW_DISK");
                    process.pod().disk().isSlowUntil(sim.time().now() + duration());
                });
            case FULL_DISK ->
                anyProcess().ifPresent(process -> {
                    process.addTrace("FULL_DISK");
                    process.pod().disk().isFullUntil(sim.time().now() + duration());
                });
            case READ_ONLY_DISK ->
                anyProcess().ifPresent(process -> {
                    process.addTrace("READ_ONLY_DISK");
                    process.pod().disk().isReadOnlyUntil(sim.time().now() + duration());
                });
        }
    }

    private long duration() {
        double mean = 2.0 * sim.settings().detectionMillis();
        long millis = (long) (-Math.log(1 - random.nextDouble()) * mean);
        return (millis + 1) * VirtualTime.MS;
    }

    private <T> Optional<T> any(List<T> all) {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
    }

    private Optional<NodeProcess> anyProcess() {
        // Pick a master half of the time. Otherwise most faults would hit replicas, which reveals little.
        List<NodeProcess> all = sim.cluster().processes();
        List<NodeProcess> masters = all.stream().filter(NodeProcess::isMaster).toList();
        return random.nextBoolean() && !masters.isEmpty() ? any(masters) : any(all);
    }

    /// Picks a process to fail, unless too many have already failed.
    private Optional<NodeProcess> victim() {
        return mix.isGentle() && new RecoveryOracle(sim).failedNodes() >= new RecoveryOracle(sim).toleratedFailures()
                ? Optional.empty()
                : anyProcess();
    }

    private void hurt(FaultMix.Kind kind, NodeProcess process) {
        Pod pod = process.pod();
        if (kind == FaultMix.Kind.KILL_IN_A_TURN) {
            doomed = Optional.of(process);
            effectsToLive = random.nextInt(4);
            return;
        }
        sim.trace().add(process.name(), kind.name());
        boolean closes = kind != FaultMix.Kind.VANISH && random.nextInt(4) > 0;
        switch (kind) {
            case ORPHAN -> sim.cluster().orphan(pod);
            case DRAIN -> sim.cluster().delete(pod.name());
            case LOSE_DISK -> sim.cluster().destroy(pod, closes);
            default -> sim.cluster().kill(pod, closes);
        }
    }

    private void hurtSeveral() {
        FaultMix.Kind kind = any(List.of(FaultMix.Kind.KILL, FaultMix.Kind.DRAIN, FaultMix.Kind.LOSE_DISK))
                .orElseThrow();
        for (NodeProcess process : sim.cluster().processes()) {
            if (random.nextInt(4) < (process.isMaster() ? 1 : 3)) {
                hurt(kind, process);
            }
        }
    }

    private void stopAll() {
        sim.trace().add("-", "STOP_ALL");
        List.copyOf(sim.cluster().pods()).forEach(pod -> sim.cluster().delete(pod.name()));
    }

    private void occupy(NodeProcess process) {
        Work work = any(List.of(Work.KILLABLE_SCRIPT, Work.WRITING_SCRIPT, Work.COMMAND))
                .orElseThrow();
        long nanos = random.nextInt(4) == 0 ? MainThread.ENDLESS : duration();
        process.mainThread().occupy(work, nanos);
    }

    private void stall(NodeProcess process) {
        process.mainThread().stall();
        sim.time().after(duration(), process.mainThread()::resume);
    }

    private void prioritize(NodeProcess process) {
        int priority = any(List.of(0, 0, 10, 100)).orElseThrow();
        process.addTrace("PRIORITY", priority);
        process.pod().priority(priority);
    }

    private void freeze(NodeProcess process) {
        sim.trace().add(process.name(), "FREEZE");
        process.pod().freeze();
        sim.time().after(duration(), () -> process.pod().thaw());
    }

    // -------------------------------------------------------------- the network

    private List<String> hostsBut(String host) {
        List<String> hosts = new ArrayList<>();
        for (NodeProcess process : sim.cluster().processes()) {
            hosts.add(process.pod().host());
        }
        sim.coordinators().forEach(coordinator -> hosts.add(coordinator.name()));
        hosts.remove(host);
        return hosts;
    }

    private void cut(FaultMix.Kind kind, NodeProcess process) {
        String host = process.pod().host();
        List<String> others = hostsBut(host);
        if (kind == FaultMix.Kind.CUT_PAIR && !others.isEmpty()) {
            others = List.of(others.get(random.nextInt(others.size())));
        } else {
            others.removeIf(_ -> random.nextInt(4) == 0);
        }
        boolean isOneWay = kind == FaultMix.Kind.CUT_ONE_WAY;
        boolean isOutward = random.nextBoolean();
        sim.trace().add(process.name(), kind.name(), host, isOneWay ? (isOutward ? "->" : "<-") : "<->", others);
        List<String> cutOff = List.copyOf(others);
        for (String other : cutOff) {
            if (!isOneWay || isOutward) {
                sim.network().cut(host, other);
            }
            if (!isOneWay || !isOutward) {
                sim.network().cut(other, host);
            }
        }
        sim.time().after(duration(), () -> cutOff.forEach(other -> sim.network().healBothWays(host, other)));
    }

    /// The master is mostly on the smaller side, and each side has at most one coordinator. Links heal one by one.
    private void split() {
        List<String> near = new ArrayList<>();
        List<String> far = new ArrayList<>();
        for (NodeProcess process : sim.cluster().processes()) {
            (process.isMaster() || random.nextInt(4) == 0 ? near : far)
                    .add(process.pod().host());
        }
        boolean isNear = random.nextBoolean();
        for (Coordinator coordinator : sim.coordinators()) {
            (isNear ? near : far).add(coordinator.name());
            isNear = !isNear;
        }
        sim.trace().add("-", "SPLIT", near, far);
        // Long enough for the far side to elect.
        long nanos = 3 * sim.settings().detectionMillis() * VirtualTime.MS;
        for (String one : near) {
            for (String other : far) {
                sim.network().cutBothWays(one, other);
                sim.time().after(nanos + duration(), () -> sim.network().healBothWays(one, other));
            }
        }
    }

    private void takeOver() {
        sim.network().cutBothWays(sim.coordinators().get(leader).name(), Sim.API);
        leader = (leader + 1) % sim.coordinators().size();
        String next = sim.coordinators().get(leader).name();
        sim.trace().add(next, "TAKEOVER");
        sim.network().healBothWays(next, Sim.API);
    }

    private void cutCoordinator() {
        any(sim.coordinators()).ifPresent(coordinator -> {
            List<String> others = hostsBut(coordinator.name());
            others.removeIf(_ -> random.nextBoolean());
            sim.trace().add(coordinator.name(), "CUT", others);
            others.forEach(other -> sim.network().cutBothWays(coordinator.name(), other));
            sim.time()
                    .after(
                            duration(),
                            () -> others.forEach(other -> sim.network().healBothWays(coordinator.name(), other)));
        });
    }

    private void cutApi() {
        any(sim.coordinators()).ifPresent(coordinator -> {
            sim.trace().add(coordinator.name(), "CUT", Sim.API);
            sim.network().cutBothWays(coordinator.name(), Sim.API);
            sim.time().after(duration(), () -> sim.network().healBothWays(coordinator.name(), Sim.API));
        });
    }

    private void storm() {
        sim.trace().add("-", "STORM");
        sim.network().conditions(STORM);
        sim.time().after(duration(), () -> {
            if (!isOver) {
                sim.network().conditions(mix.networkConditions());
            }
        });
    }

    // -------------------------------------------------------------- coordinators and users

    private void freezeCoordinator() {
        any(sim.coordinators()).filter(Coordinator::isAlive).ifPresent(coordinator -> {
            sim.trace().add(coordinator.name(), "FREEZE");
            coordinator.freeze();
            sim.time().after(2 * duration(), coordinator::thaw);
        });
    }

    private void crashCoordinator() {
        any(sim.coordinators()).filter(Coordinator::isAlive).ifPresent(coordinator -> {
            coordinator.crash();
            sim.time().after(duration(), () -> {
                if (!coordinator.isAlive()) {
                    coordinator.begin();
                }
            });
        });
    }

    private void switchover() {
        Optional<String> target = random.nextInt(4) == 0
                ? Optional.empty()
                : Optional.of(sim.intent().name(random.nextInt(sim.intent().replicas())));
        sim.trace().add("-", "WANTS", "switchover to", target.orElse("nobody"));
        sim.changeIntent(intent -> IntentChange.switchover(intent, target));
    }

    private void scale() {
        int few = Math.max(1, sim.settings().replicas() - (sim.settings().holdsReplies() ? 0 : 1));
        int replicas = random.nextBoolean() ? few : sim.settings().replicas() + random.nextInt(3);
        sim.trace().add("-", "WANTS", replicas, "replicas");
        sim.changeIntent(intent -> IntentChange.replicas(intent, replicas));
    }

    /// @param withAllNodes whether the set is deleted with its pods and recreated on its disks, some of which
    ///     attach late
    private void forget(boolean withAllNodes) {
        if (withAllNodes) {
            sim.inheritVolumes();
        }
        for (Pod pod : withAllNodes ? List.copyOf(sim.cluster().pods()) : List.<Pod>of()) {
            if (random.nextInt(3) == 0) {
                pod.disk().attachesAt(sim.time().now() + random.nextLong(30) * VirtualTime.SECOND);
            }
            if (random.nextInt(3) == 0) {
                sim.cluster().evict(pod);
            } else {
                sim.cluster().delete(pod.name());
            }
        }
        sim.store().forget();
    }

    private void update() {
        String next = "r" + ++revision;
        sim.trace().add("-", "WANTS", "revision", next);
        sim.changeIntent((SetIntent intent) -> IntentChange.revision(intent, next));
    }
}
