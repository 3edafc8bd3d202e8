package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests hash field expiry: which node deletes a field, when, and what replicas and subscribers receive.
final class FieldExpiryTest {
    private static final int MANY = 1_000;

    private final EngineUnderTest node = new EngineUnderTest("enable-debug-command yes");
    private final ClientUnderTest client = node.client();

    @BeforeEach
    void a_hash_with_two_fields_of_which_one_expires() {
        client.send("HSET h a 1 b 2");
        client.send("HPEXPIRE h 100 FIELDS 1 a");
        node.takePropagated();
    }

    private String later(String line) {
        node.clock.advanceMillis(101);
        return client.send(line);
    }

    private void many(String key) {
        many(key, MANY);
    }

    private void many(String key, int count) {
        for (int i = 0; i < count; i += 100) {
            StringBuilder line = new StringBuilder("HSETEX " + key + " PX 100 FIELDS 100");
            for (int j = i; j < i + 100; j++) {
                line.append(" f").append(j).append(' ').append(j);
            }
            assertThat(client.send(line.toString())).isEqualTo(":1");
        }
        node.takePropagated();
    }

    /// One scan per draw would visit 20 billion fields. The timeout only ends such a hang.
    @Test
    @Timeout(value = 2, unit = TimeUnit.MINUTES)
    void hrandfield_with_a_huge_negative_count_returns_only_unexpired_fields() {
        many("h", 20 * MANY);
        client.send("HSETEX h EX 100 FIELDS 1 c 3");

        String drawn = later("HRANDFIELD h -1000000");

        assertThat(drawn.chars().filter(each -> each == 'b' || each == 'c').count())
                .isEqualTo(1_000_000);
        assertThat(drawn).contains("b", "c").doesNotContain("a", "f");
    }

    @Test
    void an_expired_field_is_deleted_on_access() {
        assertThat(later("HGET h a")).isEqualTo("nil");

        assertThat(node.takePropagated()).containsExactly("HDEL h a");
        assertThat(client.send("HLEN h")).isEqualTo(":1");
        assertThat(client.send("INFO stats")).contains("expired_subkeys:1\\r\\n");
    }

    @Test
    void a_field_is_readable_in_the_last_millisecond_of_its_ttl() {
        node.clock.advanceMillis(100);

        assertThat(client.send("HGET h a")).isEqualTo("\"1\"");
        assertThat(client.send("HPTTL h FIELDS 1 a")).isEqualTo("[:0]");
    }

    @Test
    void active_expiry_deletes_expired_hash_fields() {
        node.advanceTime(101);

        assertThat(node.takePropagated()).containsExactly("HDEL h a");
        assertThat(node.core.dataset().keyspace().hasFieldTtls()).isFalse();
    }

    @Test
    void a_hash_is_deleted_when_its_last_field_expires() {
        client.send("HPEXPIRE h 50 FIELDS 1 b");
        node.takePropagated();

        assertThat(later("EXISTS h")).isEqualTo(":0");

        assertThat(node.takePropagated()).containsExactly("DEL h");
        assertThat(node.stored(0)).isZero();
    }

    @Test
    void many_expired_fields_are_hidden_and_deleted_incrementally() {
        many("many");
        client.send("HSET many stays 1");
        node.takePropagated();

        assertThat(later("HGETALL many")).isEqualTo("[\"stays\", \"1\"]");
        List<String> history = node.takePropagated();
        assertThat(history).hasSize(1);
        assertThat(history.getFirst().split(" ")).hasSizeBetween(10, MANY / 2);
        assertThat(client.send("HLEN many")).isEqualTo(":1");
        assertThat(client.send("HRANDFIELD many")).isEqualTo("\"stays\"");
        assertThat(client.send("HEXISTS many f999")).isEqualTo(":0");
        node.runIteration();
        assertThat(node.core.dataset().keyspace().hasFieldTtls()).isFalse();
        assertThat(client.send("HLEN many")).isEqualTo(":1");
    }

    @Test
    void a_large_hash_whose_fields_all_expired_is_deleted_with_one_del() {
        many("many");

        assertThat(later("HLEN many")).isEqualTo(":0");

        assertThat(node.takePropagated()).containsExactly("DEL many");
    }

    /// When a replica applies the replication stream, it treats expired fields that are not yet deleted as live.
    @Test
    void hsetnx_and_hincrby_on_an_expired_field_are_propagated_as_hset() {
        many("many");
        client.send("HSET many stays 1");
        node.clock.advanceMillis(101);
        node.takePropagated();

        client.send("HSETNX many f999 new");
        client.send("HINCRBY many f998 5");
        client.send("HINCRBYFLOAT many f997 1.5");

        assertThat(node.takePropagated())
                .filteredOn(line -> !line.startsWith("HDEL") && !line.matches("MULTI|EXEC"))
                .containsExactly("HSET many f999 new", "HSET many f998 5", "HSET many f997 1.5");
    }

    @Test
    void a_replica_hides_expired_fields_and_keeps_them() {
        client.send("HPEXPIRE h 50 FIELDS 1 b");
        node.takePropagated();
        node.dependencies.isReplica = true;
        node.advanceTime(101);

        assertThat(client.send("HMGET h a b")).isEqualTo("[nil, nil]");
        assertThat(client.send("HLEN h")).isEqualTo(":0");
        assertThat(client.send("EXISTS h")).isEqualTo(":0");
        assertThat(client.send("HTTL h FIELDS 1 a")).isEqualTo("[:-2]");
        assertThat(node.stored(0)).isEqualTo(1);
        assertThat(node.takePropagated()).isEmpty();
    }

    @Test
    void replicated_commands_still_see_an_expired_field() {
        node.dependencies.isReplica = true;
        node.clock.advanceMillis(101);

        node.fromUpstream("HINCRBY", "h", "a", "5");
        node.fromUpstream("HPERSIST", "h", "FIELDS", "1", "a");

        assertThat(client.send("HGET h a")).isEqualTo("\"6\"");
    }

    @Test
    void a_replica_keeps_a_field_whose_replicated_expiry_time_is_in_the_past() {
        node.dependencies.isReplica = true;

        node.fromUpstream("HPEXPIREAT", "h", "1", "FIELDS", "1", "b");

        assertThat(client.send("HGET h b")).isEqualTo("nil");
        node.fromUpstream("HPERSIST", "h", "FIELDS", "1", "b");
        assertThat(client.send("HGET h b")).isEqualTo("\"2\"");
    }

    @Test
    void a_promoted_replica_deletes_expired_fields() {
        node.dependencies.isReplica = true;
        node.advanceTime(101);

        node.dependencies.isReplica = false;
        node.advanceTime(100);

        assertThat(node.takePropagated()).containsExactly("HDEL h a");
    }

    @Test
    void field_ttl_commands_are_propagated_as_hset_hdel_and_hpexpireat() {
        long now = node.clock.unixMillis();

        client.send("HSETEX h EX 10 FIELDS 2 a x c y");
        assertThat(node.takePropagated())
                .containsExactly("MULTI", "HSET h a x c y", "HPEXPIREAT h " + (now + 10_000) + " FIELDS 2 a c", "EXEC");
        client.send("HSETEX h KEEPTTL FIELDS 2 a 1 b 2");
        assertThat(node.takePropagated())
                .containsExactly("MULTI", "HSET h a 1 b 2", "HPEXPIREAT h " + (now + 10_000) + " FIELDS 1 a", "EXEC");
        client.send("HINCRBYFLOAT h a 0.5");
        assertThat(node.takePropagated())
                .containsExactly("MULTI", "HSET h a 1.5", "HPEXPIREAT h " + (now + 10_000) + " FIELDS 1 a", "EXEC");
        client.send("HGETEX h PERSIST FIELDS 3 a b none");
        assertThat(node.takePropagated()).containsExactly("HPERSIST h FIELDS 1 a");
        client.send("HGETDEL h FIELDS 2 a none");
        assertThat(node.takePropagated()).containsExactly("HDEL h a");
        client.send("HGETEX h PXAT 1 FIELDS 1 b");
        assertThat(node.takePropagated()).containsExactly("HDEL h b");
        client.send("HEXPIRE h 10 XX FIELDS 1 c");
        client.send("HEXPIRE h 9 GT FIELDS 1 c");
        client.send("HGETEX h FIELDS 1 c");
        assertThat(node.takePropagated()).containsExactly("HPEXPIREAT h " + (now + 10_000) + " FIELDS 1 c");
    }

    @Test
    void field_expiry_sends_keyspace_notifications() {
        client.send("CONFIG SET notify-keyspace-events Ehgx");
        ClientUnderTest listener = node.client();
        listener.send("PSUBSCRIBE *");

        client.send("HPEXPIRE h 50 FIELDS 1 b");
        assertThat(listener.received()).isEqualTo("[\"pmessage\", \"*\", \"__keyevent@0__:hexpire\", \"h\"]");
        client.send("HPERSIST h FIELDS 1 b");
        assertThat(listener.received()).isEqualTo("[\"pmessage\", \"*\", \"__keyevent@0__:hpersist\", \"h\"]");
        node.advanceTime(101);
        assertThat(listener.received()).isEqualTo("[\"pmessage\", \"*\", \"__keyevent@0__:hexpired\", \"h\"]");
        client.send("HEXPIREAT h 1 FIELDS 1 b");
        assertThat(listener.received())
                .isEqualTo("[\"pmessage\", \"*\", \"__keyevent@0__:hdel\", \"h\"]\n"
                        + "[\"pmessage\", \"*\", \"__keyevent@0__:del\", \"h\"]");
    }

    @Test
    void field_ttls_survive_rename_copy_move_and_swapdb() {
        client.send("RENAME h renamed");
        client.send("COPY renamed copy");
        client.send("MOVE renamed 1");
        client.send("PEXPIRE copy 1000000");
        client.send("PERSIST copy");
        assertThat(client.send("HPTTL copy FIELDS 2 a b")).isEqualTo("[:100, :-1]");
        client.send("SELECT 1");
        assertThat(client.send("HPTTL renamed FIELDS 2 a b")).isEqualTo("[:100, :-1]");
        client.send("SWAPDB 0 1");
        node.takePropagated();

        node.advanceTime(101);

        assertThat(node.takePropagated()).contains("HDEL renamed a", "HDEL copy a");
        assertThat(node.core.dataset().keyspace().hasFieldTtls()).isFalse();
    }

    @Test
    void info_reports_subexpiry_only_while_fields_have_ttls() {
        assertThat(client.send("INFO keyspace")).contains("db0:keys=1,expires=0,avg_ttl=0,subexpiry=1");

        client.send("DEL h");
        client.send("SET h v");

        assertThat(client.send("INFO keyspace")).contains("db0:keys=1,expires=0,avg_ttl=0,subexpiry=0\\r\\n");
    }

    @Test
    void sort_treats_an_expired_hash_field_as_missing() {
        client.send("RPUSH l 1");
        client.send("HSET h_1 f x stays 1");
        client.send("HPEXPIRE h_1 100 FIELDS 1 f");
        node.clock.advanceMillis(101);

        assertThat(client.send("SORT l GET h_*->f")).isEqualTo("[nil]");
    }

    @Test
    void restore_is_propagated_before_the_hdel_of_an_expired_field_in_its_payload() {
        client.send("DEBUG SET-ACTIVE-EXPIRE 0");
        client.send("EVAL", "redis.call('SET', 'payload', redis.call('DUMP', 'h'))", "0");
        node.advanceTime(0);
        node.advanceTime(101);
        node.takePropagated();

        client.send("EVAL", "redis.call('RESTORE', 'copy', 0, redis.call('GET', 'payload'))", "0");
        node.runIteration();
        client.send("HINCRBY copy a 5");

        assertThat(node.takePropagated().stream().map(line -> line.split(" ", 2)[0]))
                .containsExactly("RESTORE", "MULTI", "HDEL", "HINCRBY", "EXEC");
    }
}
