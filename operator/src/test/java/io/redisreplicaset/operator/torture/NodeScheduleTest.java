package io.redisreplicaset.operator.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.torture.NodeSchedule.Goal;
import io.redisreplicaset.operator.torture.NodeSchedule.NodeFault;
import io.redisreplicaset.operator.torture.NodeSchedule.Step;
import io.redisreplicaset.operator.torture.NodeSchedule.Victim;
import io.redisreplicaset.operator.torture.NodeTrialResult.SetResult;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NodeScheduleTest {
    @ParameterizedTest
    @ValueSource(longs = {-4, 1, 37, 1_000})
    void ten_consecutive_seeds_cover_every_fault(long first) {
        List<Step> steps = LongStream.range(first, first + 10)
                .mapToObj(NodeSchedule::of)
                .flatMap(schedule -> schedule.steps().stream())
                .toList();

        assertThat(steps.stream().filter(Step.Inject.class::isInstance).map(step -> ((Step.Inject) step).fault()))
                .contains(NodeFault.values());
        assertThat(steps)
                .contains(
                        new Step.Inject(NodeFault.POWER_OFF, Victim.OPERATOR),
                        new Step.Inject(NodeFault.POWER_OFF, Victim.ZONE),
                        new Step.StopApiServer(),
                        new Step.Await(Goal.REPLACEMENT));
    }

    @Test
    void the_summary_counts_approved_losses_and_unchecked_runs_separately() {
        List<NodeTrialResult> results = List.of(
                result(1, List.of(new SetResult("disk", 1_000, 2, false, 0)), List.of("LOST")),
                result(2, List.of(new SetResult("memory", 500, 30, true, 0)), List.of()),
                result(3, List.of(), List.of("no recovery")));

        assertThat(NodeTrialResult.summarize(results))
                .contains("3 schedules in 6 s; failed seeds: [1, 3]; data not checked in 1")
                .contains("1,500 acknowledged writes, 2 lost; 30 more lost after 1 approvals");
    }

    private static NodeTrialResult result(long seed, List<SetResult> sets, List<String> failures) {
        return new NodeTrialResult(seed, "", 2_000, true, false, sets, List.of(), failures);
    }
}
