package io.redisreplicaset.datanode.type.json.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.testing.TestSeed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class LocationLogTest {
    private static final List<String> NAMES = List.of("", "a", "b", "x".repeat(64), "y".repeat(65), "z".repeat(2000));
    private static final int[] INDEXES = {0, 1, 31, 32, 4096, Integer.MAX_VALUE};

    private record Entry(int action, JsonLocation location, String detail) {}

    @Test
    void random_entries_are_visited_as_they_were_added() {
        Random random = new Random(TestSeed.next());
        LocationLog<Integer> log = new LocationLog<>();
        List<Entry> added = new ArrayList<>();
        JsonLocation location = JsonLocation.ROOT;
        for (int i = 0; i < 5000; i++) {
            while (!location.isRoot() && random.nextInt(4) > 0) {
                location = location.parent();
            }
            while (random.nextInt(3) > 0) {
                location = random.nextBoolean()
                        ? location.member(Ascii.bytes(NAMES.get(random.nextInt(NAMES.size()))))
                        : location.element(INDEXES[random.nextInt(INDEXES.length)]);
            }
            byte[] detail = new byte[random.nextInt(10)];
            random.nextBytes(detail);
            int action = random.nextInt(2);
            log.add(action, location, detail);
            added.add(new Entry(action, location, Arrays.toString(detail)));
        }

        List<Entry> visited = new ArrayList<>();
        log.forEach((action, at, detail) -> visited.add(new Entry(action, at, Arrays.toString(detail))));

        assertThat(visited).isEqualTo(added);
    }
}
