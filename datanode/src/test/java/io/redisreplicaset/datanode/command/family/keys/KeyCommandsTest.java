package io.redisreplicaset.datanode.command.family.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeyCommandsTest {
    private static final int ELEMENTS = 3000;

    @ParameterizedTest
    @CsvSource({"SADD k e#, SREM", "HSET k e# #, HDEL", "ZADD k -# e#, ZREM", "ZADD k 0 e#, ZREM"})
    void a_copy_of_a_large_collection_is_equal_and_independent(String add, String remove) {
        ClientUnderTest client = new EngineUnderTest("enable-debug-command yes").client();
        for (int i = 0; i < ELEMENTS; i++) {
            client.send(add.replace("#", Integer.toString(i)));
        }
        String digest = client.send("DEBUG DIGEST-VALUE k");

        assertThat(client.send("COPY k copy")).isEqualTo(":1");

        assertThat(client.send("DEBUG DIGEST-VALUE copy")).isEqualTo(digest);
        for (int i = 0; i < ELEMENTS; i++) {
            assertThat(client.send(remove + " copy e" + i)).isEqualTo(":1");
        }
        assertThat(client.send("EXISTS copy")).isEqualTo(":0");
        assertThat(client.send("DEBUG DIGEST-VALUE k")).isEqualTo(digest);
    }
}
