package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoad.Mode;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoad.State;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SnapshotLoadTest {
    private static final Mode IN_PLACE = new Mode(false, true, false, Mode.UNKNOWN_SIZE);
    private static final Mode ASIDE = new Mode(true, true, false, Mode.UNKNOWN_SIZE);

    private final SnapshotFixture master = new SnapshotFixture();
    private final SnapshotFixture node = new SnapshotFixture();
    private final List<String> events = new ArrayList<>();
    private final SnapshotLoad.Listener listener = new SnapshotLoad.Listener() {
        @Override
        public void began(RdbMetadata facts) {
            events.add("began");
        }

        @Override
        public void expired(int database, byte[] key) {
            events.add("expired " + database + "/" + new String(key, java.nio.charset.StandardCharsets.US_ASCII));
        }
    };
    private byte[] snapshot = new byte[0];

    @BeforeEach
    void three_keys_on_the_master() {
        master.set(0, "a", "1");
        master.set(0, "old", "2");
        master.set(4, "b", "3");
        expire(master, 0, "old", master.clock.unixMillis() - 1);
        snapshot = master.snapshot(RdbMetadataSource.NONE);
    }

    @Test
    void a_master_skips_and_counts_expired_keys_while_loading_an_rdb() {
        SnapshotLoad load = load(IN_PLACE, snapshot);
        assertThat(load.state()).isEqualTo(State.LOADED);
        assertThat(load.keysLoaded()).isEqualTo(2);
        assertThat(load.keysExpired()).isEqualTo(1);
        assertThat(node.core.dataset().keyspace().size()).isEqualTo(2);
        assertThat(events).containsExactly("began", "expired 0/old");
    }

    @Test
    void a_replica_keeps_expired_keys_until_its_master_deletes_them() {
        SnapshotLoad load = load(new Mode(false, false, false, Mode.UNKNOWN_SIZE), snapshot);
        assertThat(load.keysLoaded()).isEqualTo(3);
        assertThat(node.digest()).isEqualTo(master.digest());
    }

    @Test
    void only_an_in_place_load_puts_the_node_in_the_loading_state() {
        SnapshotLoad load = begin(IN_PLACE);
        assertThat(node.core.dataset().state().isLoading()).isTrue();
        assertThat(node.loads.loading()).isSameAs(load);
        SnapshotFixture.loaded(load);
        assertThat(node.core.dataset().state().isLoading()).isFalse();
        assertThat(node.loads.loading()).isNull();
        begin(ASIDE);
        assertThat(node.core.dataset().state().isLoading()).isFalse();
    }

    @Test
    void an_async_load_is_invisible_until_it_replaces_the_dataset() {
        node.set(0, "mine", "x");
        SnapshotLoad load = load(ASIDE, snapshot);
        assertThat(node.get(0, "mine")).isEqualTo("x");
        assertThat(node.get(0, "a")).isEqualTo("(none)");
        load.adopt();
        assertThat(node.get(0, "mine")).isEqualTo("(none)");
        assertThat(node.get(0, "a")).isEqualTo("1");
        assertThat(node.get(4, "b")).isEqualTo("3");
    }

    @Test
    void a_snapshot_truncated_at_any_byte_fails_and_keeps_the_old_data() {
        node.set(0, "mine", "x");
        String before = node.digest();
        for (int length = 0; length < snapshot.length; length++) {
            SnapshotLoad load = load(ASIDE, snapshot, length, 64);
            assertThat(load.state()).isEqualTo(State.FAILED);
            assertThat(load.failure()).endsWith("got the end");
            assertThat(node.digest()).isEqualTo(before);
            assertThatThrownBy(load::adopt).isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void does_not_consume_bytes_after_the_end_of_the_rdb() {
        byte[] more = Arrays.copyOf(snapshot, snapshot.length + 40);
        SnapshotLoad load = load(ASIDE, more);
        assertThat(load.state()).isEqualTo(State.LOADED);
        assertThat(load.bytesLoaded()).isEqualTo(snapshot.length);
    }

    @Test
    void loading_waits_for_key_load_delay_between_keys() {
        node.settings.set(Directives.KEY_LOAD_DELAY_MICROS, 1_000_000L);
        SnapshotLoad load = begin(ASIDE);
        for (int i = 0; i < 10 && load.state() == State.LOADING; i++) {
            assertThat(load.runSlice()).isEqualTo(State.LOADING);
            assertThat(load.nanosUntilNextRun(node.clock.nanos())).isBetween(1L, 1_000_000_000L);
            node.clock.advanceMillis(1000);
            load.runSlice();
        }
        assertThat(load.state()).isEqualTo(State.LOADED);
    }

    @Test
    void frees_the_old_data_before_it_reads_the_first_key() {
        for (int i = 0; i < 20_000; i++) {
            node.set(i % 3, "old" + i, "value".repeat(10));
        }
        long full = node.core.dataset().keyspace().memory().usedBytes();
        node.core.dataset().keyspace().clear();
        SnapshotLoad load = begin(IN_PLACE);
        while (load.keysLoaded() == 0) {
            load.runSlice();
        }
        assertThat(node.core.dataset().keyspace().hasPendingLazyFree()).isFalse();
        assertThat(node.core.dataset().keyspace().memory().usedBytes()).isLessThan(full / 10);
    }

    @Test
    void load_progress_rises_from_0_to_100_percent() {
        for (int i = 0; i < 20_000; i++) {
            master.set(0, "key" + i, "value");
        }
        byte[] large = master.snapshot(RdbMetadataSource.NONE);
        node.settings.set(Directives.LOADING_EVENTS_INTERVAL_BYTES, large.length / 4L);
        SnapshotLoad load = node.loads.load(
                new Mode(false, true, false, large.length), new InMemorySnapshotBlocks(large), listener);
        assertThat(node.core.dataset().loadProgress().percent()).isZero();
        while (load.bytesLoaded() < large.length / 2) {
            load.runSlice();
        }
        assertThat(node.core.dataset().loadProgress().percent()).isBetween(50, 99);
        SnapshotFixture.loaded(load);
        assertThat(node.core.dataset().loadProgress().percent()).isEqualTo(100);
    }

    @Test
    void a_large_value_loads_completely_and_leaks_no_memory_if_truncated() {
        master.set(1, "long", "0123456789".repeat(100_000));
        snapshot = master.snapshot(RdbMetadataSource.NONE);
        long empty = node.core.dataset().keyspace().memory().usedBytes();
        assertThat(load(ASIDE, snapshot, snapshot.length / 2, 1000).state()).isEqualTo(State.FAILED);
        while (node.core.dataset().keyspace().hasPendingLazyFree()) {
            node.core.dataset().keyspace().lazyFreeStep();
        }
        assertThat(node.core.dataset().keyspace().memory().usedBytes()).isEqualTo(empty);

        load(new Mode(false, false, false, Mode.UNKNOWN_SIZE), snapshot, snapshot.length, 1000);
        assertThat(node.digest()).isEqualTo(master.digest());
    }

    @Test
    void rejects_a_duplicate_key() {
        byte[] twice = HexBytes.of("5245444953 30303130 FE00 00 016B 0176 00 016B 0177 FF 0000000000000000");
        SnapshotLoad load = load(ASIDE, twice);
        assertThat(load.state()).isEqualTo(State.FAILED);
        assertThat(load.failure()).contains("expected each key once, got key 'k' of database 0 again");
    }

    @Test
    void replaces_keys_when_merging() {
        node.set(0, "a", "mine");
        expire(node, 0, "a", 4102444800000L);
        SnapshotLoad load = load(new Mode(false, true, true, Mode.UNKNOWN_SIZE), snapshot);
        assertThat(load.state()).isEqualTo(State.LOADED);
        assertThat(node.get(0, "a")).isEqualTo("1");
        assertThat(node.core.dataset().keyspace().database(0).expiringSize()).isZero();
    }

    @Test
    void rejects_an_out_of_range_database() {
        byte[] beyond = HexBytes.of("5245444953 30303130 FE10 00 016B 0176 FF 0000000000000000");
        SnapshotLoad load = load(ASIDE, beyond);
        assertThat(load.state()).isEqualTo(State.FAILED);
        assertThat(load.failure()).contains("expected a database from 0 to 15 (`databases`), got database 16");
    }

    @Test
    void a_huge_declared_key_count_in_the_rdb_does_not_break_loading() {
        // The RESIZEDB hint of this RDB file declares 2^62 keys.
        byte[] hugeKeyCount = HexBytes.of("5245444953 30303130 FE00 FB 814000000000000000 00 FF 0000000000000000");
        assertThat(load(new Mode(true, true, false, hugeKeyCount.length), hugeKeyCount)
                        .state())
                .isEqualTo(State.LOADED);
        assertThat(load(ASIDE, hugeKeyCount).state()).isEqualTo(State.LOADED);
    }

    @Test
    void expired_keys_skipped_while_loading_do_not_leave_an_oversized_hash_table() {
        for (int i = 0; i < 20_000; i++) {
            master.set(i % 2 * 4, "over" + i, "x");
            expire(master, i % 2 * 4, "over" + i, master.clock.unixMillis() - 1);
        }
        long before = node.core.dataset().keyspace().memory().usedBytes();

        assertThat(load(IN_PLACE, master.snapshot(RdbMetadataSource.NONE)).keysLoaded())
                .isEqualTo(2);

        // In a hash table sized for 10,000 keys, RANDOMKEY and eviction would need many samples to find the one key.
        assertThat(node.core.dataset().keyspace().memory().usedBytes() - before).isLessThan(2_000);
        assertThat(node.get(4, "b")).isEqualTo("3");
    }

    @Test
    void cancelling_fails_the_load_and_ends_the_loading_state() {
        SnapshotLoad load = begin(IN_PLACE);
        load.cancel();
        assertThat(load.state()).isEqualTo(State.FAILED);
        assertThat(node.core.dataset().state().isLoading()).isFalse();
    }

    private SnapshotLoad begin(Mode mode) {
        return node.loads.load(mode, new InMemorySnapshotBlocks(snapshot), listener);
    }

    private SnapshotLoad load(Mode mode, byte[] bytes, int length, int blockBytes) {
        return SnapshotFixture.loaded(
                node.loads.load(mode, new InMemorySnapshotBlocks(bytes, length, blockBytes), listener));
    }

    private SnapshotLoad load(Mode mode, byte[] bytes) {
        return load(mode, bytes, bytes.length, bytes.length);
    }

    private static void expire(SnapshotFixture node, int database, String key, long unixMillis) {
        var data = node.core.dataset().keyspace().database(database);
        data.expireAt(Objects.requireNonNull(data.find(SnapshotFixture.bytes(key))), unixMillis);
    }

    /// Parses hex digits, ignoring spaces.
    private static final class HexBytes {
        static byte[] of(String hex) {
            return java.util.HexFormat.of().parseHex(hex.replace(" ", ""));
        }
    }
}
