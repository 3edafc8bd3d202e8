package io.redisreplicaset.datanode.type.json.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.testing.TestSeed;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Replicas and the AOF receive the effects of JSON writes, on paths that need no evaluation.
final class JsonEffectsTest {
    private static final String CONCRETE_EFFECT = "MULTI|EXEC|SELECT 0|JSON\\.(SET|MERGE|DEL|CLEAR|STRAPPEND|ARR[A-Z]+)"
            + " \\w+ \\$(\\[(\\d+|\"\\w\")])*( .*)?";

    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    @Test
    void replaying_the_effects_of_random_writes_gives_the_same_digest() {
        RandomJsonWrites writes = new RandomJsonWrites(new Random(TestSeed.next()));
        EngineUnderTest replica = node.replica();
        Set<String> effective = new TreeSet<>();
        for (int i = 0; i < 10_000; i++) {
            String[] request = i % 4 == 0 ? writes.creation() : writes.next();
            String before = node.digest();

            String reply = client.send(request);
            node.replicateTo(replica);

            String after = node.digest();
            assertThat(replica.digest()).as(String.join(" ", request)).isEqualTo(after);
            if (!after.equals(before)) {
                assertThat(reply)
                        .as(String.join(" ", request))
                        .matches("[^-].*|-ERR (numeric overflow|result is not a number)");
                effective.add(request[0]);
            }
        }
        assertThat(effective).hasSize(RandomJsonWrites.COMMANDS);
    }

    @Test
    void every_effect_names_one_value() {
        RandomJsonWrites writes = new RandomJsonWrites(new Random(TestSeed.next()));
        for (int i = 0; i < 3000; i++) {
            client.send(i % 4 == 0 ? writes.creation() : writes.next());
        }

        assertThat(node.takePropagated()).isNotEmpty().allMatch(effect -> effect.matches(CONCRETE_EFFECT));
    }

    @Test
    void effects_reach_members_with_any_name() {
        client.send("JSON.SET", "k", "$", "{\"\":1,\" a\":1,\"\\\"'\":1,\"\\\\\":1,\"\\n\\u0000\":1,\"*\":1,\"0\":1}");

        assertThat(client.send("JSON.NUMINCRBY k $.* 1")).isEqualTo("\"[2,2,2,2,2,2,2]\"");

        assertThat(node.replica().digest()).isEqualTo(node.digest());
    }

    @Test
    void the_effects_of_many_matches_form_one_transaction() {
        client.send("JSON.SET k $ [" + "0,".repeat(4999) + "0]");
        node.takePropagated();

        client.send("JSON.SET k $[*] 1");

        List<String> effects = node.takePropagated();
        assertThat(effects).hasSize(5002).startsWith("MULTI").endsWith("JSON.SET k $[0] 1", "EXEC");
    }
}
