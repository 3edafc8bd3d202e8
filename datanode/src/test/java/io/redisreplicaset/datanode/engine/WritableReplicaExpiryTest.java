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
    void the_sweep_deletes_them_and_leaves_those_of_the_master() {
        node.fromUpstream("SET", "theirs", "v", "PX", "100");
        client.send("SET own v PX 100");
        assertThat(tracked()).isEqualTo("1");

        node.advanceTime(101);

        assertThat(node.stored(0)).isOne();
        assertThat(tracked()).isEqualTo("0");
    }

    @Test
    void the_sweep_deletes_their_fields_too_and_leaves_those_of_the_master() {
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
    void a_hash_goes_with_its_last_field_wherever_it_is(String request) {
        client.send("HSETEX own PX 100 FIELDS 1 f v");
        client.send(request);

        node.advanceTime(101);

        assertThat(node.core.dataset().keyspace().size()).isZero();
        assertThat(tracked()).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HPERSIST own FIELDS 1 f", "HSET own f w", "HDEL own f", "SET own v", "DEL own"})
    void a_hash_of_which_nothing_expires_any_more_is_not_counted(String request) {
        client.send("HSETEX own PX 100 FIELDS 1 f v");

        client.send(request);

        assertThat(tracked()).isEqualTo("0");
    }

    @Test
    void a_write_does_not_inherit_the_ttl_of_an_expired_key_of_the_master() {
        node.fromUpstream("SET", "theirs", "5", "PX", "100");
        node.advanceTime(101);

        assertThat(client.send("INCR theirs")).isEqualTo(":1");
        assertThat(client.send("TTL theirs")).isEqualTo(":-1");
    }

    @Test
    void many_go_in_one_sweep() {
        for (int i = 0; i < 1000; i++) {
            client.send("SET", "k" + i, "v", "PX", "100");
        }

        node.advanceTime(101);

        assertThat(node.stored(0)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"MOVE own 1", "SWAPDB 0 1", "COPY own copy DB 1", "RENAME own other", "APPEND own more"})
    void they_stay_its_own_wherever_they_go(String request) {
        client.send("SET own v PX 100");
        client.send(request);

        node.advanceTime(101);

        assertThat(node.core.dataset().keyspace().size()).isZero();
        assertThat(tracked()).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"MOVE own 1", "RENAME own other", "APPEND own much-more-than-fits", "SET own w KEEPTTL"})
    void they_stay_its_own_where_the_master_changes_them_and_keeps_their_time(String request) {
        client.send("SET own v PX 100");
        node.fromUpstream(request.split(" ", -1));

        node.advanceTime(101);

        assertThat(node.core.dataset().keyspace().size()).isZero();
        assertThat(tracked()).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PERSIST own", "SET own v", "DEL own", "FLUSHDB"})
    void one_that_expires_no_more_is_not_counted(String request) {
        client.send("SET own v PX 100");

        client.send(request);

        assertThat(tracked()).isEqualTo("0");
    }

    @Test
    void nothing_is_deleted_while_clients_are_paused() {
        client.send("SET own v PX 100");
        client.send("CLIENT PAUSE 1000 WRITE");

        node.advanceTime(500);
        assertThat(node.stored(0)).isOne();

        node.advanceTime(501);
        assertThat(node.stored(0)).isZero();
    }

    @Test
    void a_key_of_the_master_that_a_write_has_only_read_stays_for_the_master_to_renew() {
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
    void with_an_append_only_file_a_write_deletes_the_key_that_it_passes_over() {
        node.core.writePath().aofBuffer().on(true);
        node.fromUpstream("SET", "theirs", "v", "PX", "100");
        node.clock.advanceMillis(101);

        assertThat(client.send("SUNIONSTORE all theirs")).isEqualTo(":0");

        assertThat(node.stored(0)).isZero();
    }
}
