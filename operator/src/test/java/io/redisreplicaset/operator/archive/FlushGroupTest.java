package io.redisreplicaset.operator.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;

final class FlushGroupTest {
    @Test
    void a_client_that_flushes_the_shards_slowly_in_turn_makes_one_flush() {
        Map<Integer, List<Flush>> flushes = IntStream.range(0, 6)
                .boxed()
                .collect(Collectors.toMap(shard -> shard, shard -> List.of(at(shard * 1_500L), at(60_000 + shard))));

        assertThat(FlushGroup.of(flushes))
                .extracting(
                        group -> group.first().millis(),
                        group -> group.byShard().size())
                .containsExactly(Tuple.tuple(0L, 6), Tuple.tuple(60_000L, 6));
    }

    private static Flush at(long millis) {
        return new Flush(millis, new StreamPosition("a".repeat(40), millis), "FLUSHALL");
    }
}
