package io.redisreplicaset.datanode.command.family.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import org.junit.jupiter.api.Test;

final class LolwutCommandTest {
    private final ClientUnderTest client = new EngineUnderTest().client();

    @Test
    void the_version_argument_determines_the_picture() {
        assertThat(client.send("LOLWUT VERSION 5")).isEqualTo(client.send("LOLWUT VERSION 5"));
        assertThat(client.send("LOLWUT VERSION 5")).isNotEqualTo(client.send("LOLWUT VERSION 6"));
    }

    @Test
    void output_has_the_requested_size_and_ends_with_the_redis_version() {
        assertThat(client.send("LOLWUT 10 3").replace("\\\\", "/"))
                .isEqualTo("\"" + ("/".repeat(10) + "\\n").repeat(3) + "\\nRedis ver. 7.4.7\\n\"");
        assertThat(client.send("LOLWUT 1000000 1000000").length()).isLessThan(100_000);
    }
}
