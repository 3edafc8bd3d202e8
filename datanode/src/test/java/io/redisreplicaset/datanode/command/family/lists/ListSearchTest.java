package io.redisreplicaset.datanode.command.family.lists;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares LREM with a Java list when it removes more elements than it finds in one batch.
final class ListSearchTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 256, 257, 600, 5000, -256, -257, -600, -5000})
    void lrem_removes_count_matches_from_the_head_or_tail(int count) {
        ClientUnderTest client = new EngineUnderTest("list-max-listpack-size 7").client();
        Random random = new Random(1);
        List<String> model = new ArrayList<>();
        for (int i = 0; i < 1500; i++) {
            model.add(random.nextInt(3) == 0 ? "kept" + i : "x");
        }
        client.send("RPUSH list " + String.join(" ", model));
        int removed = 0;
        while ((count == 0 || removed < Math.abs(count)) && (count < 0 ? model.reversed() : model).remove("x")) {
            removed++;
        }

        assertThat(client.send("LREM list " + count + " x")).isEqualTo(":" + removed);
        assertThat(client.send("LRANGE list 0 -1"))
                .isEqualTo(model.stream().collect(Collectors.joining("\", \"", "[\"", "\"]")));
    }
}
