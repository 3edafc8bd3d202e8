package io.redisreplicaset.operator.sim;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.sim.Rules.Rule;
import io.redisreplicaset.operator.topology.model.DataLoss;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Runs one seed: a phase with random faults, then a fault-free phase in which the set must recover unaided.
final class SimRun {
    /// The time within which a recoverable set must converge. It covers the longest waits: a change of voters that
    /// cannot commit, a failed attempt, and the backoff after it.
    private static final long RECOVERY_TIMEOUT = 120 * VirtualTime.SECOND;

    /// The time after which the run checks whether the set is recoverable at all.
    private static final long RECOVERABILITY_CHECK_DELAY = 20 * VirtualTime.SECOND;

    private static final int USERS = 3;
    private static final Pattern APPROVAL = Pattern.compile("allow-data-loss=(\\d+)");

    /// The outcome of a run that violated no invariant.
    enum End {
        /// A master is serving, and all other nodes replicate from it and hold the same data.
        WHOLE,
        /// The set lost more than it can tolerate, and took writes again by the advice in its status.
        BLOCKED
    }

    /// Reports a failed run, with the options that reproduce it.
    static final class Failure extends AssertionError {
        private static final long serialVersionUID = 1;

        Failure(long seed, SimSettings settings, FaultMix mix, Sim sim, Throwable cause) {
            super(
                    "seed " + seed + ", step " + sim.steps() + ": " + cause + "\n" + settings + "\n" + mix + "\n"
                            + sim.trace().tail() + "Again: -Dsim.first=" + seed + " -Dsim.seeds=1",
                    cause);
        }
    }

    private final long seed;
    private final SimSettings settings;
    private final FaultMix mix;
    private final Sim sim;
    private final RandomFaults faults;
    private final Convergence convergence;
    private final long faultNanos;
    private Optional<OperatorOutages> outages = Optional.empty();

    SimRun(long seed, Mutation mutation) {
        this(seed, mutation, drawn -> drawn);
    }

    SimRun(long seed, Mutation mutation, UnaryOperator<SimSettings> kind) {
        this.seed = seed;
        SplittableRandom random = new SplittableRandom(seed);
        SimSettings drawn = SimSettings.drawn(random.split());
        mix = FaultMix.drawn(random.split());
        settings = kind.apply(mix.hasStandby() ? drawn.withCoordinators(2) : drawn);
        faultNanos = random.nextLong(10, 30) * VirtualTime.SECOND;
        sim = new Sim(settings, mutation, random.split());
        convergence = new Convergence(sim);
        sim.randomizeTiming();
        faults = new RandomFaults(sim, mix, random.split());
        sim.faults(faults);
    }

    /// A run with `selfElection`, in a set that can use it. Seeds of planned faults keep their coordinators.
    static SimRun withSelfElection(long seed, Mutation mutation) {
        SimRun run = new SimRun(
                seed, mutation, drawn -> (drawn.replicas() < 3 ? drawn.fsynced() : drawn).withMajorityQuorum());
        run.sim.changeIntent(intent -> IntentChange.selfElection(intent, true));
        if (!run.mix.isOnlyPlanned()) {
            run.outages = Optional.of(new OperatorOutages(run.sim, new SplittableRandom(~seed)));
        }
        return run;
    }

    Sim sim() {
        return sim;
    }

    FaultMix mix() {
        return mix;
    }

    SimSettings settings() {
        return settings;
    }

    SimRun withClocksOffBy(Duration skew) {
        sim.setClockSkew(skew);
        return this;
    }

    /// @throws Failure if an invariant was violated, a state machine threw, or the set did not recover
    End run() {
        try {
            sim.begin(USERS);
            new Subscriber(sim).begin();
            outages.ifPresent(OperatorOutages::begin);
            faults.begin();
            sim.runFor(faultNanos);
            faults.end();
            outages.ifPresent(OperatorOutages::end);
            End end = recover();
            requireNoLossIfPlanned();
            return end;
        } catch (Violation | IllegalStateException | IllegalArgumentException | UnsupportedOperationException broken) {
            throw new Failure(seed, settings, mix, sim, broken);
        }
    }

    /// Runs the seed, and returns the invariant that it violates.
    Optional<Rule> brokenRule() {
        try {
            run();
            return Optional.empty();
        } catch (Failure failure) {
            return failure.getCause() instanceof Violation violation ? Optional.of(violation.rule()) : Optional.empty();
        }
    }

    private End recover() {
        boolean hasConverged = sim.runUntil(convergence::isReached, RECOVERABILITY_CHECK_DELAY);
        if (!hasConverged && !new RecoveryOracle(sim).isRecoverable()) {
            return followAdvice();
        }
        if (!hasConverged && !sim.runUntil(convergence::isReached, RECOVERY_TIMEOUT - RECOVERABILITY_CHECK_DELAY)) {
            if (new RecoveryOracle(sim).isRecoverable()) {
                throw new Violation(Rule.THE_SET_RECOVERS, "the set does not recover: " + convergence.missing());
            }
            return followAdvice();
        }
        int before = sim.rules().answers();
        if (!sim.runUntil(() -> sim.rules().answers() > before, 20 * VirtualTime.SECOND)) {
            throw new IllegalStateException("a master serves, and no write is answered");
        }
        sim.users().forEach(SimClient::stop);
        sim.pingsAreOff();
        if (!sim.runUntil(() -> convergence.isReached() && convergence.allHoldSameData(), 30 * VirtualTime.SECOND)) {
            throw new IllegalStateException("the nodes do not come to hold the same: " + convergence.missing());
        }
        return End.WHOLE;
    }

    /// Approves the loss as the status advises, until a write is acknowledged.
    private End followAdvice() {
        int before = sim.rules().answers();
        Coordinator coordinator = sim.coordinators().getFirst();
        for (long waited = 0; sim.rules().answers() == before; waited += VirtualTime.SECOND) {
            if (waited > RECOVERY_TIMEOUT) {
                throw new Violation(Rule.THE_SET_RECOVERS, "the status shows no way out: " + coordinator.phaseReason());
            }
            APPROVAL.matcher(coordinator.phaseReason())
                    .results()
                    .mapToLong(found -> Long.parseLong(found.group(1)))
                    .forEach(epoch -> sim.changeIntent(intent -> IntentChange.allowDataLoss(intent, epoch)));
            sim.runFor(VirtualTime.SECOND);
        }
        return End.BLOCKED;
    }

    private void requireNoLossIfPlanned() {
        Optional<DataLoss> loss = sim.store().record().lastDataLoss();
        // Clean stops lose nothing because a blocked election waits for the last master. The policy limits that wait.
        boolean mayHaveGivenUp =
                sim.intent().acceptDataLossAfter().isPresent() && sim.events().containsKey(Reason.FAILOVER_BLOCKED);
        if (mix.isOnlyPlanned() && settings.persistent() && !mayHaveGivenUp && loss.isPresent()) {
            throw new Violation(Rule.CLEAN_STOPS_LOSE_NOTHING, loss.get().toString());
        }
    }
}
