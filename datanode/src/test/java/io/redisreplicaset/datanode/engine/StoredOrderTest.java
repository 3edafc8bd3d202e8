package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// The iteration order of a set differs between nodes, and must not affect a stored result.
final class StoredOrderTest {
    @Test
    void sort_store_orders_equal_weights_identically_on_master_and_replica() {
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
