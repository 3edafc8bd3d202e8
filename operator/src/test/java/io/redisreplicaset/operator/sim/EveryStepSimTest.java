package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Every [Mishap] after every deed of every [Undertaking], while a client writes. A run is the same each time, so
/// "after the n-th deed" names a place, and all places are visited. No rule may break, and the set must get where it
/// was going with nobody's help.
///
/// All of it takes half a minute: `-Dsim.stride=1`, as `make release` runs it. Else the kill comes after every deed,
/// and each other mishap after every fifth.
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
            // Only the next master shows that nothing was lost.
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
