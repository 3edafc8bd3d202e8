package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Injects every [OperatorFault] after every coordinator action of every [CoordinatorOperation], while a client writes.
/// Runs are deterministic, so "after the n-th action" identifies an injection point, and all points can be covered. No
/// invariant may be violated, and the operation must finish without intervention.
///
/// Full coverage takes half a minute with `-Dsim.stride=1`, which `make release` uses. By default the kill is injected
/// after every action, and each other fault after every fifth.
final class EveryStepSimTest {
    private static final int STRIDE = Integer.getInteger("sim.stride", 5);

    @TestFactory
    Stream<DynamicTest> every_operation_finishes_despite_any_operator_fault_after_any_action() {
        return Stream.of(CoordinatorOperation.values()).flatMap(undertaking -> {
            int totalActions = countActions(undertaking);
            return Stream.of(OperatorFault.values())
                    .map(mishap -> dynamicTest(undertaking + ", " + totalActions + " deeds: " + mishap, () -> {
                        int stride = mishap == OperatorFault.IS_KILLED ? 1 : Math.min(STRIDE, totalActions);
                        for (int actionIndex = 1; actionIndex <= totalActions; actionIndex += stride) {
                            interrupt(undertaking, actionIndex, mishap);
                        }
                    }));
        });
    }

    private static Schedule before(CoordinatorOperation undertaking) {
        Schedule at = new Schedule(undertaking.settings(), Mutation.NONE);
        at.sim().begin(1);
        at.coordinator("beta").crash();
        undertaking.prepare(at);
        return at;
    }

    private static int countActions(CoordinatorOperation undertaking) {
        Schedule at = before(undertaking);
        Coordinator leader = at.coordinator("alpha");
        int earlier = leader.actionCount();
        undertaking.cause(at).run();
        at.until(() -> leader.actionCount() > earlier);
        finish(at, undertaking);
        return leader.actionCount() - earlier;
    }

    private static void interrupt(CoordinatorOperation undertaking, int actionIndex, OperatorFault mishap) {
        Schedule at = before(undertaking);
        Coordinator leader = at.coordinator("alpha");
        int last = leader.actionCount() + actionIndex;
        try {
            at.immediatelyWhen(
                    () -> leader.actionCount() == last,
                    () -> mishap.inject(at.sim(), leader, at.coordinator("beta")),
                    undertaking.cause(at));
            at.sim().runFor(mishap.nanos());
            finish(at, undertaking);
            takeAWrite(at, undertaking);
        } catch (AssertionError | RuntimeException broken) {
            throw new AssertionError(
                    "after deed " + actionIndex + "\n" + at.sim().trace().tail(), broken);
        }
    }

    private static void finish(Schedule at, CoordinatorOperation undertaking) {
        at.until(() -> undertaking.isDone(at)
                && (undertaking == CoordinatorOperation.HIBERNATION || clientsAreLedToTheMaster(at.sim())));
    }

    private static void takeAWrite(Schedule at, CoordinatorOperation undertaking) {
        if (undertaking == CoordinatorOperation.HIBERNATION) {
            // Lost writes can be detected only once there is a master again.
            CoordinatorOperation.WAKING_UP.cause(at).run();
            finish(at, CoordinatorOperation.WAKING_UP);
        }
        int answers = at.sim().rules().answers();
        at.until(() -> at.sim().rules().answers() > answers);
        assertThat(at.sim().events()).doesNotContainKey(Reason.DATA_LOST);
    }

    private static boolean clientsAreLedToTheMaster(Sim sim) {
        var record = sim.store().record();
        return sim.cluster().view().masterEndpoint().filter(record::isMaster).isPresent()
                && sim.cluster().pods().stream()
                        .allMatch(pod ->
                                record.isMaster(pod.name()) == pod.label().equals(Optional.of(NodeRole.MASTER)));
    }
}
