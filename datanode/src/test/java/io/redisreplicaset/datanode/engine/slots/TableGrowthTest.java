package io.redisreplicaset.datanode.engine.slots;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.keyspace.Database;
import org.junit.jupiter.api.Test;

/// Presizing the target's hash table during an import.
final class TableGrowthTest {
    private static final int KEYS = 500;

    private final EngineUnderTest node = new EngineUnderTest();
    private final Database database = node.core.dataset().keyspace().database(0);

    private void importKeys(long expectedKeys) {
        TableGrowth growth = new TableGrowth(database);
        growth.expect(expectedKeys);
        for (int i = 0; i < KEYS; i++) {
            growth.step();
            node.fromUpstream("SET", "k" + i, "v");
        }
    }

    @Test
    void a_slot_import_presizes_the_table_to_the_expected_key_count() {
        importKeys(4L * KEYS);
        assertThat(database.capacity()).isEqualTo(4L * KEYS);
    }

    @Test
    void deleting_the_imported_keys_shrinks_the_table_to_its_initial_size() {
        long initialCapacity = database.capacity();
        importKeys(Long.MAX_VALUE);
        for (int i = 0; i < KEYS; i++) {
            node.fromUpstream("UNLINK", "k" + i);
        }
        assertThat(database.capacity()).isEqualTo(initialCapacity);
    }
}
