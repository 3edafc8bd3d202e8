package io.redisreplicaset.datanode.engine.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class RestoreCheckTest {
    private static final int KEYS = 40;

    private final EngineUnderTest node = new EngineUnderTest("maxmemory-eviction-tenacity 100");
    private final ClientUnderTest client = node.client();

    /// Has twice as much data as `maxmemory` allows, as a load may.
    private RestoreCheck overfilled(String policy) {
        client.send("CONFIG SET maxmemory-policy " + policy);
        addKeys("restored");
        MemoryUse use = node.core.memoryLimits().use();
        MemoryBudget all = use.budget();
        long half = use.usedBytes() / 2;
        use.budget(new MemoryBudget(
                all.limitBytes(), false, all.usableBytes(), all.loadBytes(), all.ceilingBytes(), half, half));
        return new RestoreCheck(node.core.diagnostics().stats(), use, KEYS);
    }

    private void addKeys(String prefix) {
        for (int key = 0; key < KEYS; key++) {
            client.send("SETRANGE " + prefix + key + " 100000 x");
        }
    }

    private static String fields(RestoreCheck check, boolean isMaster) {
        RespWriter reply = new RespWriter();
        MapWriter fields = new MapWriter(reply);
        check.write(fields, isMaster);
        fields.end();
        return new String(reply.toBytes(), StandardCharsets.UTF_8).replace("\r\n", " ");
    }

    @Test
    void evictions_count_until_the_restored_data_fits() {
        RestoreCheck check = overfilled("allkeys-lru");
        assertThat(fields(check, true)).contains("restoredKeys :" + KEYS).doesNotContain("restoredEvicted");

        client.send("DBSIZE");
        long lost = KEYS - node.core.dataset().keyspace().size();
        assertThat(lost).isPositive();
        assertThat(fields(check, true)).contains("restoredEvicted :" + lost + " ");

        addKeys("new");
        client.send("DBSIZE");
        assertThat(fields(check, true)).contains("restoredEvicted :" + lost + " ");
    }

    @Test
    void a_master_that_does_not_evict_keeps_all_keys() {
        RestoreCheck check = overfilled("noeviction");

        assertThat(fields(check, false)).doesNotContain("restoredEvicted");
        assertThat(fields(check, true)).contains("restoredEvicted :0 ");
    }
}
