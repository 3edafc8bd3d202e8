package io.redisreplicaset.datanode.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests commands over many sets. They take under a second at O(members + sets), and many minutes at O(members * sets).
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ManySetsTest {
    private static final int MEMBERS = 20_000;
    private static final int SETS = 100_000;

    private static ClientUnderTest clientOfSets() {
        ClientUnderTest client = new EngineUnderTest().client();
        client.send(
                IntStream.range(0, MEMBERS).mapToObj(i -> "m" + i).collect(Collectors.joining(" ", "SADD all ", "")));
        client.send("SADD s m7 other");
        return client;
    }

    @ParameterizedTest
    @CsvSource({
        "SUNIONSTORE result %s all, 20001",
        "SDIFFSTORE result all %s, 19999",
        "ZDIFFSTORE result 100001 all %s, 19999"
    })
    void set_operations_on_very_many_keys_return_the_right_cardinality(String request, int size) {
        assertThat(clientOfSets().send(request.replace("%s", "s ".repeat(SETS).strip())))
                .isEqualTo(":" + size);
    }

    @Test
    void zintercard_on_very_many_keys_stops_at_its_limit() {
        assertThat(clientOfSets().send("ZINTERCARD " + SETS + " all".repeat(SETS) + " LIMIT 1"))
                .isEqualTo(":1");
    }
}
