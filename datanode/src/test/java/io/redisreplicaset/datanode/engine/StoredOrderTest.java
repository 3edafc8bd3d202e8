package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// The iteration order of a set differs between nodes, and must not affect a stored result.
final class StoredOrderTest {
    @Test
    void members_of_equal_weight_are_stored_in_the_same_order_on_a_replica() {
        EngineUnderTest node = new EngineUnderTest();
        ClientUnderTest client = node.client();
        for (int i = 0; i < 600; i++) {
            client.send("SADD s m" + i);
        }

        client.send("SORT s BY weight:* ALPHA LIMIT 0 3 STORE first");

        assertThat(node.replica().digest()).isEqualTo(node.digest());
        assertThat(client.send("LRANGE first 0 -1")).isEqualTo("[\"m0\", \"m1\", \"m10\"]");
    }
}
