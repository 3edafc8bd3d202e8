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
        node.history();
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
        node.history();
    }

    /// One scan per draw would visit 20 billion fields. The timeout only ends such a hang.
    @Test
    @Timeout(value = 2, unit = TimeUnit.MINUTES)
    void many_draws_walk_once_over_fields_whose_time_is_over() {
        many("h", 20 * MANY);
        client.send("HSETEX h EX 100 FIELDS 1 c 3");

        String drawn = later("HRANDFIELD h -1000000");

        assertThat(drawn.chars().filter(each -> each == 'b' || each == 'c').count())
                .isEqualTo(1_000_000);
        assertThat(drawn).contains("b", "c").doesNotContain("a", "f");
    }

    @Test
    void whoever_meets_a_field_whose_time_is_over_deletes_it() {
        assertThat(later("HGET h a")).isEqualTo("nil");

        assertThat(node.history()).containsExactly("HDEL h a");
        assertThat(client.send("HLEN h")).isEqualTo(":1");
        assertThat(client.send("INFO stats")).contains("expired_subkeys:1\\r\\n");
    }

    @Test
    void a_field_is_there_up_to_its_last_millisecond() {
        node.clock.advanceMillis(100);

        assertThat(client.send("HGET h a")).isEqualTo("\"1\"");
        assertThat(client.send("HPTTL h FIELDS 1 a")).isEqualTo("[:0]");
    }

    @Test
    void a_sweep_deletes_fields_that_nobody_asks_for() {
        node.pass(101);

        assertThat(node.history()).containsExactly("HDEL h a");
        assertThat(node.core.dataset().keyspace().hasFieldTtls()).isFalse();
    }

    @Test
    void a_hash_goes_with_the_last_of_its_fields() {
        client.send("HPEXPIRE h 50 FIELDS 1 b");
        node.history();

        assertThat(later("EXISTS h")).isEqualTo(":0");

        assertThat(node.history()).containsExactly("DEL h");
        assertThat(node.stored(0)).isZero();
    }

    @Test
    void many_that_are_over_go_bit_by_bit_and_are_seen_by_nobody() {
        many("many");
        client.send("HSET many stays 1");
        node.history();

        assertThat(later("HGETALL many")).isEqualTo("[\"stays\", \"1\"]");
        List<String> history = node.history();
        assertThat(history).hasSize(1);
        assertThat(history.getFirst().split(" ")).hasSizeBetween(10, MANY / 2);
        assertThat(client.send("HLEN many")).isEqualTo(":1");
        assertThat(client.send("HRANDFIELD many")).isEqualTo("\"stays\"");
        assertThat(client.send("HEXISTS many f999")).isEqualTo(":0");
        node.turn();
        assertThat(node.core.dataset().keyspace().hasFieldTtls()).isFalse();
        assertThat(client.send("HLEN many")).isEqualTo(":1");
    }

    @Test
    void many_that_make_up_a_whole_hash_go_at_once() {
        many("many");

        assertThat(later("HLEN many")).isEqualTo(":0");

        assertThat(node.history()).containsExactly("DEL many");
    }

    /// When a replica applies the replication stream, it treats expired fields that are not yet deleted as live.
    @Test
    void what_is_put_in_the_place_of_a_field_that_is_over_is_told_as_it_is() {
        many("many");
        client.send("HSET many stays 1");
        node.clock.advanceMillis(101);
        node.history();

        client.send("HSETNX many f999 new");
        client.send("HINCRBY many f998 5");
        client.send("HINCRBYFLOAT many f997 1.5");

        assertThat(node.history())
                .filteredOn(line -> !line.startsWith("HDEL") && !line.matches("MULTI|EXEC"))
                .containsExactly("HSET many f999 new", "HSET many f998 5", "HSET many f997 1.5");
    }

    @Test
    void a_replica_hides_fields_that_are_over_and_keeps_them() {
        client.send("HPEXPIRE h 50 FIELDS 1 b");
        node.history();
        node.surroundings.isReplica = true;
        node.pass(101);

        assertThat(client.send("HMGET h a b")).isEqualTo("[nil, nil]");
        assertThat(client.send("HLEN h")).isEqualTo(":0");
        assertThat(client.send("EXISTS h")).isEqualTo(":0");
        assertThat(client.send("HTTL h FIELDS 1 a")).isEqualTo("[:-2]");
        assertThat(node.stored(0)).isEqualTo(1);
        assertThat(node.history()).isEmpty();
    }

    @Test
    void a_replica_obeys_its_upstream_to_which_the_field_is_there() {
        node.surroundings.isReplica = true;
        node.clock.advanceMillis(101);

        node.fromUpstream("HINCRBY", "h", "a", "5");
        node.fromUpstream("HPERSIST", "h", "FIELDS", "1", "a");

        assertThat(client.send("HGET h a")).isEqualTo("\"6\"");
    }

    @Test
    void a_replica_does_not_judge_a_time_that_its_upstream_sets() {
        node.surroundings.isReplica = true;

        node.fromUpstream("HPEXPIREAT", "h", "1", "FIELDS", "1", "b");

        assertThat(client.send("HGET h b")).isEqualTo("nil");
        node.fromUpstream("HPERSIST", "h", "FIELDS", "1", "b");
        assertThat(client.send("HGET h b")).isEqualTo("\"2\"");
    }

    @Test
    void a_replica_that_becomes_a_master_deletes_what_it_hid() {
        node.surroundings.isReplica = true;
        node.pass(101);

        node.surroundings.isReplica = false;
        node.pass(100);

        assertThat(node.history()).containsExactly("HDEL h a");
    }

    @Test
    void values_are_told_by_commands_that_every_redis_knows_and_times_apart_from_them() {
        long now = node.clock.unixMillis();

        client.send("HSETEX h EX 10 FIELDS 2 a x c y");
        assertThat(node.history())
                .containsExactly("MULTI", "HSET h a x c y", "HPEXPIREAT h " + (now + 10_000) + " FIELDS 2 a c", "EXEC");
        client.send("HSETEX h KEEPTTL FIELDS 2 a 1 b 2");
        assertThat(node.history())
                .containsExactly("MULTI", "HSET h a 1 b 2", "HPEXPIREAT h " + (now + 10_000) + " FIELDS 1 a", "EXEC");
        client.send("HINCRBYFLOAT h a 0.5");
        assertThat(node.history())
                .containsExactly("MULTI", "HSET h a 1.5", "HPEXPIREAT h " + (now + 10_000) + " FIELDS 1 a", "EXEC");
        client.send("HGETEX h PERSIST FIELDS 3 a b none");
        assertThat(node.history()).containsExactly("HPERSIST h FIELDS 1 a");
        client.send("HGETDEL h FIELDS 2 a none");
        assertThat(node.history()).containsExactly("HDEL h a");
        client.send("HGETEX h PXAT 1 FIELDS 1 b");
        assertThat(node.history()).containsExactly("HDEL h b");
        client.send("HEXPIRE h 10 XX FIELDS 1 c");
        client.send("HEXPIRE h 9 GT FIELDS 1 c");
        client.send("HGETEX h FIELDS 1 c");
        assertThat(node.history()).containsExactly("HPEXPIREAT h " + (now + 10_000) + " FIELDS 1 c");
    }

    @Test
    void those_who_asked_hear_what_happens_to_fields() {
        client.send("CONFIG SET notify-keyspace-events Ehgx");
        ClientUnderTest listener = node.client();
        listener.send("PSUBSCRIBE *");

        client.send("HPEXPIRE h 50 FIELDS 1 b");
        assertThat(listener.received()).isEqualTo("[\"pmessage\", \"*\", \"__keyevent@0__:hexpire\", \"h\"]");
        client.send("HPERSIST h FIELDS 1 b");
        assertThat(listener.received()).isEqualTo("[\"pmessage\", \"*\", \"__keyevent@0__:hpersist\", \"h\"]");
        node.pass(101);
        assertThat(listener.received()).isEqualTo("[\"pmessage\", \"*\", \"__keyevent@0__:hexpired\", \"h\"]");
        client.send("HEXPIREAT h 1 FIELDS 1 b");
        assertThat(listener.received())
                .isEqualTo("[\"pmessage\", \"*\", \"__keyevent@0__:hdel\", \"h\"]\n"
                        + "[\"pmessage\", \"*\", \"__keyevent@0__:del\", \"h\"]");
    }

    @Test
    void times_go_with_a_hash_wherever_it_goes() {
        client.send("RENAME h renamed");
        client.send("COPY renamed copy");
        client.send("MOVE renamed 1");
        client.send("PEXPIRE copy 1000000");
        client.send("PERSIST copy");
        assertThat(client.send("HPTTL copy FIELDS 2 a b")).isEqualTo("[:100, :-1]");
        client.send("SELECT 1");
        assertThat(client.send("HPTTL renamed FIELDS 2 a b")).isEqualTo("[:100, :-1]");
        client.send("SWAPDB 0 1");
        node.history();

        node.pass(101);

        assertThat(node.history()).contains("HDEL renamed a", "HDEL copy a");
        assertThat(node.core.dataset().keyspace().hasFieldTtls()).isFalse();
    }

    @Test
    void the_keyspace_tells_of_such_hashes_only_while_there_are_some() {
        assertThat(client.send("INFO keyspace")).contains("db0:keys=1,expires=0,avg_ttl=0,subexpiry=1");

        client.send("DEL h");
        client.send("SET h v");

        assertThat(client.send("INFO keyspace")).contains("db0:keys=1,expires=0,avg_ttl=0\\r\\n");
    }

    @Test
    void sort_reads_no_field_that_is_over() {
        client.send("RPUSH l 1");
        client.send("HSET h_1 f x stays 1");
        client.send("HPEXPIRE h_1 100 FIELDS 1 f");
        node.clock.advanceMillis(101);

        assertThat(client.send("SORT l GET h_*->f")).isEqualTo("[nil]");
    }

    @Test
    void a_restored_field_that_is_over_is_deleted_after_the_restore_in_the_history() {
        client.send("DEBUG SET-ACTIVE-EXPIRE 0");
        client.send("EVAL", "redis.call('SET', 'payload', redis.call('DUMP', 'h'))", "0");
        node.pass(0);
        node.pass(101);
        node.history();

        client.send("EVAL", "redis.call('RESTORE', 'copy', 0, redis.call('GET', 'payload'))", "0");
        node.turn();
        client.send("HINCRBY copy a 5");

        assertThat(node.history().stream().map(line -> line.split(" ", 2)[0]))
                .containsExactly("RESTORE", "MULTI", "HDEL", "HINCRBY", "EXEC");
    }
}
