package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Injects every [Mishap] after every coordinator action of every [Undertaking], while a client writes. Runs are
/// deterministic, so "after the n-th action" identifies an injection point, and all points can be covered. No invariant
/// may be violated, and the operation must finish without intervention.
///
/// Full coverage takes half a minute with `-Dsim.stride=1`, which `make release` uses. By default the kill is injected
/// after every action, and each other fault after every fifth.
final class EveryStepSimTest {
    private static final int STRIDE = Integer.getInteger("sim.stride", 5);

    @TestFactory
    Stream<DynamicTest> whatever_befalls_the_operator_after_whichever_deed_the_work_is_finished() {
        return Stream.of(Undertaking.values()).flatMap(undertaking -> {
            int deeds = deedsOf(undertaking);
            return Stream.of(Mishap.values())
                    .map(mishap -> dynamicTest(undertaking + ", " + deeds + " deeds: " + mishap, () -> {
                        int stride = mishap == Mishap.IS_KILLED ? 1 : Math.min(STRIDE, deeds);
                        for (int deed = 1; deed <= deeds; deed += stride) {
                            interrupt(undertaking, deed, mishap);
                        }
                    }));
        });
    }

    private static Schedule before(Undertaking undertaking) {
        Schedule at = new Schedule(undertaking.settings(), Mutation.NONE);
        at.sim().begin(1);
        at.coordinator("beta").crash();
        undertaking.prepare(at);
        return at;
    }

    private static int deedsOf(Undertaking undertaking) {
        Schedule at = before(undertaking);
        Coordinator leader = at.coordinator("alpha");
        int earlier = leader.deeds();
        undertaking.cause(at).run();
        at.until(() -> leader.deeds() > earlier);
        finish(at, undertaking);
        return leader.deeds() - earlier;
    }

    private static void interrupt(Undertaking undertaking, int deed, Mishap mishap) {
        Schedule at = before(undertaking);
        Coordinator leader = at.coordinator("alpha");
        int last = leader.deeds() + deed;
        try {
            at.atOnce(
                    () -> leader.deeds() == last,
                    () -> mishap.befall(at.sim(), leader, at.coordinator("beta")),
                    undertaking.cause(at));
            at.sim().runFor(mishap.nanos());
            finish(at, undertaking);
            takeAWrite(at, undertaking);
        } catch (AssertionError | RuntimeException broken) {
            throw new AssertionError(
                    "after deed " + deed + "\n" + at.sim().trace().tail(), broken);
        }
    }

    private static void finish(Schedule at, Undertaking undertaking) {
        at.until(() -> undertaking.isDone(at)
                && (undertaking == Undertaking.HIBERNATION || clientsAreLedToTheMaster(at.sim())));
    }

    private static void takeAWrite(Schedule at, Undertaking undertaking) {
        if (undertaking == Undertaking.HIBERNATION) {
            // Lost writes can be detected only once there is a master again.
            Undertaking.WAKING_UP.cause(at).run();
            finish(at, Undertaking.WAKING_UP);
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
