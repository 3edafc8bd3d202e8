package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests keys with a TTL that clients wrote directly to a writable replica. The master never deletes them.
final class WritableReplicaExpiryTest {
    private final EngineUnderTest node = new EngineUnderTest("replica-read-only no");
    private final ClientUnderTest client = node.client();

    @BeforeEach
    void a_writable_replica() {
        node.dependencies.isReplica = true;
    }

    private String tracked() {
        return node.control
                .info(List.of("stats"))
                .lines()
                .filter(line -> line.startsWith("slave_expires_tracked_keys:"))
                .map(line -> line.substring(line.indexOf(':') + 1))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void active_expiry_deletes_local_keys_but_not_replicated_keys() {
        node.fromUpstream("SET", "theirs", "v", "PX", "100");
        client.send("SET own v PX 100");
        assertThat(tracked()).isEqualTo("1");

        node.advanceTime(101);

        assertThat(node.stored(0)).isOne();
        assertThat(tracked()).isEqualTo("0");
    }

    @Test
    void active_expiry_deletes_local_hash_fields_but_not_replicated_fields() {
        node.fromUpstream("HSETEX", "theirs", "PX", "100", "FIELDS", "1", "f", "v");
        client.send("HSET own stays v goes v");
        client.send("HPEXPIRE own 100 FIELDS 1 goes");
        assertThat(tracked()).isEqualTo("1");

        node.advanceTime(101);

        assertThat(node.core.diagnostics().stats().expiredFields).isOne();
        assertThat(node.stored(0)).isEqualTo(2);
        assertThat(tracked()).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PING", "MOVE own 1", "COPY own copy DB 1", "RENAME own other", "PEXPIRE own 9000"})
    void a_local_hash_is_deleted_with_its_last_field_even_after_move_or_rename(String request) {
        client.send("HSETEX own PX 100 FIELDS 1 f v");
        client.send(request);

        node.advanceTime(101);

        assertThat(node.core.dataset().keyspace().size()).isZero();
        assertThat(tracked()).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HPERSIST own FIELDS 1 f", "HSET own f w", "HDEL own f", "SET own v", "DEL own"})
    void a_locally_written_hash_leaves_the_expiry_index_when_it_has_no_field_ttls_left(String request) {
        client.send("HSETEX own PX 100 FIELDS 1 f v");

        client.send(request);

        assertThat(tracked()).isEqualTo("0");
    }

    @Test
    void incr_on_an_expired_replicated_key_creates_a_new_key_without_a_ttl() {
        node.fromUpstream("SET", "theirs", "5", "PX", "100");
        node.advanceTime(101);

        assertThat(client.send("INCR theirs")).isEqualTo(":1");
        assertThat(client.send("TTL theirs")).isEqualTo(":-1");
    }

    @Test
    void one_active_expiry_cycle_deletes_a_thousand_local_keys() {
        for (int i = 0; i < 1000; i++) {
            client.send("SET", "k" + i, "v", "PX", "100");
        }

        node.advanceTime(101);

        assertThat(node.stored(0)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"MOVE own 1", "SWAPDB 0 1", "COPY own copy DB 1", "RENAME own other", "APPEND own more"})
    void a_local_key_still_expires_after_it_is_moved_or_renamed(String request) {
        client.send("SET own v PX 100");
        client.send(request);

        node.advanceTime(101);

        assertThat(node.core.dataset().keyspace().size()).isZero();
        assertThat(tracked()).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"MOVE own 1", "RENAME own other", "APPEND own much-more-than-fits", "SET own w KEEPTTL"})
    void a_local_key_still_expires_after_a_replicated_write_that_keeps_its_ttl(String request) {
        client.send("SET own v PX 100");
        node.fromUpstream(request.split(" ", -1));

        node.advanceTime(101);

        assertThat(node.core.dataset().keyspace().size()).isZero();
        assertThat(tracked()).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PERSIST own", "SET own v", "DEL own", "FLUSHDB"})
    void a_locally_written_key_leaves_the_expiry_index_when_it_no_longer_has_a_ttl(String request) {
        client.send("SET own v PX 100");

        client.send(request);

        assertThat(tracked()).isEqualTo("0");
    }

    @Test
    void locally_written_keys_are_not_expired_during_client_pause_write() {
        client.send("SET own v PX 100");
        client.send("CLIENT PAUSE 1000 WRITE");

        node.advanceTime(500);
        assertThat(node.stored(0)).isOne();

        node.advanceTime(501);
        assertThat(node.stored(0)).isZero();
    }

    @Test
    void a_local_write_that_reads_an_expired_replicated_key_does_not_delete_it() {
        node.fromUpstream("SADD", "theirs", "a");
        node.fromUpstream("PEXPIRE", "theirs", "100");
        assertThat(client.send("SUNIONSTORE all theirs")).isEqualTo(":1");
        node.advanceTime(101);
        assertThat(client.send("SUNIONSTORE all theirs")).isEqualTo(":0");

        node.fromUpstream("PERSIST", "theirs");

        assertThat(client.send("SCARD theirs")).isEqualTo(":1");
    }

    /// The AOF records the command unchanged, and expired keys are visible during AOF replay.
    @Test
    void with_aof_a_local_write_that_reads_an_expired_replicated_key_deletes_it() {
        node.core.writePath().aofBuffer().on(true);
        node.fromUpstream("SET", "theirs", "v", "PX", "100");
        node.clock.advanceMillis(101);

        assertThat(client.send("SUNIONSTORE all theirs")).isEqualTo(":0");

        assertThat(node.stored(0)).isZero();
    }
}
