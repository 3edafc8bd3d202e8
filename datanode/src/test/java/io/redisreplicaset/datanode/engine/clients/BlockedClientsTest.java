package io.redisreplicaset.datanode.engine.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests when, and in which order, clients that are blocked on a key are served.
final class BlockedClientsTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest first = node.client();
    private final ClientUnderTest second = node.client();
    private final ClientUnderTest third = node.client();
    private final ClientUnderTest other = node.client();

    @Test
    void clients_are_served_in_the_order_they_blocked() {
        assertThat(first.send("BLPOP q 0")).isEmpty();
        assertThat(second.send("BRPOP q 0")).isEmpty();
        assertThat(third.send("BLPOP q 0")).isEmpty();

        assertThat(other.send("RPUSH q 1 2 3")).isEqualTo(":3");

        assertThat(first.received()).isEqualTo("[\"q\", \"1\"]");
        assertThat(second.received()).isEqualTo("[\"q\", \"3\"]");
        assertThat(third.received()).isEqualTo("[\"q\", \"2\"]");
        assertThat(other.send("EXISTS q")).isEqualTo(":0");
    }

    @Test
    void a_client_that_calls_blpop_again_queues_behind_the_clients_still_blocked() {
        first.send("BLPOP q 0");
        second.send("BLPOP q 0");
        third.send("BLPOP q 0");

        other.send("RPUSH q 1");
        first.received();
        first.send("BLPOP q 0");
        other.send("RPUSH q 2 3");

        assertThat(second.received()).isEqualTo("[\"q\", \"2\"]");
        assertThat(third.received()).isEqualTo("[\"q\", \"3\"]");
        assertThat(first.received()).isEmpty();
    }

    @Test
    void a_client_blocked_on_several_keys_is_served_only_once() {
        first.send("BLPOP a b c 0");

        other.send("RPUSH b x");
        assertThat(first.received()).isEqualTo("[\"b\", \"x\"]");
        other.send("RPUSH a y");

        assertThat(first.received()).isEmpty();
        assertThat(other.send("LLEN a")).isEqualTo(":1");
        assertThat(first.send("BLPOP c b a 0")).isEqualTo("[\"a\", \"y\"]");
    }

    @Test
    void blpop_with_a_duplicate_key_pops_one_element() {
        first.send("BLPOP q q 0");
        second.send("BLPOP q 0");

        other.send("RPUSH q 1 2");

        assertThat(first.received()).isEqualTo("[\"q\", \"1\"]");
        assertThat(second.received()).isEqualTo("[\"q\", \"2\"]");
    }

    @Test
    void blpop_times_out_exactly_at_its_timeout() {
        first.send("BLPOP q 0.5");
        second.send("BLPOP q 0.1");
        third.send("BLPOP q 0");

        node.advanceTime(99);
        assertThat(second.received()).isEmpty();
        node.advanceTime(1);
        assertThat(second.received()).isEqualTo("nil[]");
        node.advanceTime(399);
        assertThat(first.received()).isEmpty();
        node.advanceTime(1);
        assertThat(first.received()).isEqualTo("nil[]");
        node.advanceTime(1_000_000_000);
        assertThat(third.received()).isEmpty();

        other.send("RPUSH q 1");
        assertThat(first.received() + second.received()).isEmpty();
        assertThat(third.received()).isEqualTo("[\"q\", \"1\"]");
    }

    /// A timeout always returns a null array. Only inside MULTI, where they do not block, do BLMOVE and BRPOPLPUSH
    /// return a null string instead.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "BRPOP q 0.1",
                "BLMOVE q to LEFT LEFT 0.1",
                "BRPOPLPUSH q to 0.1",
                "BLMPOP 0.1 1 q LEFT",
                "BZPOPMAX q 0.1",
                "BZMPOP 0.1 1 q MIN"
            })
    void a_timeout_returns_a_null_array(String command) {
        first.send(command);

        node.advanceTime(100);

        assertThat(first.received()).isEqualTo("nil[]");
    }

    /// A write to the key that does not unblock the client must not restart its timeout.
    @Test
    void a_write_of_another_type_to_the_key_does_not_restart_the_timeout() {
        first.send("BLPOP q 0.5");
        node.advanceTime(400);

        other.send("SADD q member");
        node.advanceTime(100);

        assertThat(first.received()).isEqualTo("nil[]");
    }

    @Test
    void a_client_blocked_on_a_list_ignores_other_types() {
        first.send("BLPOP q 0");
        second.send("BZPOPMIN q 0");

        other.send("SET q text");
        other.send("DEL q");
        other.send("SADD q member");
        other.send("DEL q");
        assertThat(first.received() + second.received()).isEmpty();
        other.send("ZADD q 1 member");
        assertThat(first.received()).isEmpty();
        assertThat(second.received()).isEqualTo("[\"q\", \"member\", \"1\"]");
        other.send("RPUSH q 1");
        assertThat(first.received()).isEqualTo("[\"q\", \"1\"]");
    }

    @Test
    void commands_in_a_transaction_do_not_block() {
        assertThat(first.sendPipeline("MULTI", "BLPOP q 0", "BRPOP q 0", "BZPOPMIN q 0", "EXEC"))
                .endsWith("[nil[], nil[], nil[]]");
    }

    @Test
    void blocked_clients_are_served_only_after_exec_finishes() {
        first.send("BLPOP q 0");

        assertThat(other.sendPipeline("MULTI", "RPUSH q 1 2", "LPOP q", "LLEN q", "EXEC"))
                .endsWith("[:2, \"1\", :1]");
        assertThat(first.received()).isEqualTo("[\"q\", \"2\"]");

        first.send("BLPOP q 0");
        other.sendPipeline("MULTI", "RPUSH q 1", "DEL q", "EXEC");
        assertThat(first.received()).isEmpty();
    }

    @Test
    void client_unblock_ends_a_blocking_command() {
        first.send("BLPOP q 0");
        second.send("BLPOP q 0");
        String idOfFirst = Long.toString(first.client().id());

        assertThat(other.send("CLIENT UNBLOCK " + idOfFirst)).isEqualTo(":1");
        assertThat(first.received()).isEqualTo("nil[]");
        assertThat(other.send("CLIENT UNBLOCK " + idOfFirst)).isEqualTo(":0");
        assertThat(other.send("CLIENT UNBLOCK " + second.client().id() + " ERROR"))
                .isEqualTo(":1");
        assertThat(second.received()).isEqualTo("-UNBLOCKED client unblocked via CLIENT UNBLOCK");

        other.send("RPUSH q 1");
        assertThat(other.send("LLEN q")).isEqualTo(":1");
        assertThat(first.send("PING")).isEqualTo("+PONG");
        assertThat(node.control.info(List.of("commandstats", "errorstats")))
                .contains("errorstat_UNBLOCKED:count=1")
                .containsPattern("cmdstat_blpop:calls=2,.*,failed_calls=1");
    }

    @Test
    void a_disconnected_client_is_not_served() {
        first.send("BLPOP q 10");
        second.send("BLPOP q 0");
        first.disconnect();

        other.send("RPUSH q 1");

        assertThat(second.received()).isEqualTo("[\"q\", \"1\"]");
        node.advanceTime(20_000);
        assertThat(first.received()).isEmpty();
    }

    @Test
    void blmove_wakes_a_client_blocked_on_its_destination() {
        first.send("BLPOP c 0");
        second.send("BLMOVE b c LEFT RIGHT 0");
        third.send("BRPOPLPUSH a b 0");

        other.send("RPUSH a x");

        assertThat(third.received()).isEqualTo("\"x\"");
        assertThat(second.received()).isEqualTo("\"x\"");
        assertThat(first.received()).isEqualTo("[\"c\", \"x\"]");
        assertThat(other.send("DBSIZE")).isEqualTo(":0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RENAME list q", "COPY list q", "SORT list STORE q", "LMOVE list q LEFT LEFT"})
    void any_command_that_creates_the_list_wakes_blpop(String command) {
        first.send("BLPOP q 0");
        other.send("RPUSH list 7");

        other.send(command);

        assertThat(first.received()).as(command).isEqualTo("[\"q\", \"7\"]");
    }

    @Test
    void blpop_is_woken_only_by_a_key_in_its_own_database() {
        first.send("SELECT 3");
        first.send("BLPOP q 0");

        other.send("RPUSH q 1");
        assertThat(first.received()).isEmpty();
        other.send("MOVE q 3");
        assertThat(first.received()).isEqualTo("[\"q\", \"1\"]");

        first.send("BLPOP q 0");
        other.send("RPUSH q 2");
        other.send("SWAPDB 0 3");
        assertThat(first.received()).isEqualTo("[\"q\", \"2\"]");
    }

    @Test
    void a_blocked_pop_with_count_gets_several_elements() {
        first.send("BLMPOP 0 2 a b LEFT COUNT 2");
        second.send("BZMPOP 0 1 z MAX COUNT 5");

        other.send("RPUSH b 1 2 3");
        other.send("ZADD z 1 x 2 y");

        assertThat(first.received()).isEqualTo("[\"b\", [\"1\", \"2\"]]");
        assertThat(second.received()).isEqualTo("[\"z\", [[\"y\", \"2\"], [\"x\", \"1\"]]]");
    }

    @Test
    void blocking_commands_are_propagated_as_non_blocking_ones() {
        first.send("BLPOP a b 0");
        second.send("BLMOVE b c RIGHT LEFT 0");
        third.send("BZPOPMAX z 0");
        other.send("RPUSH b 1 2");
        other.send("ZADD z 1 m");

        assertThat(node.takePropagated())
                .containsSubsequence("RPUSH b 1 2", "LPOP b", "LMOVE b c RIGHT LEFT", "ZADD z 1 m", "ZPOPMAX z")
                .noneMatch(line -> line.startsWith("B"));
    }

    @Test
    void input_of_an_unblocked_client_is_read_again_only_at_the_end_of_the_event_loop_iteration() {
        first.send("BLPOP q 0");
        int before = first.connection.resumed;

        assertThat(other.send("RPUSH q 1")).isEqualTo(":1");
        assertThat(first.connection.resumed).isEqualTo(before);
        node.runIteration();

        assertThat(first.connection.resumed).isEqualTo(before + 1);
        assertThat(first.received()).isEqualTo("[\"q\", \"1\"]");
        assertThat(first.send("PING")).isEqualTo("+PONG");
    }

    @Test
    void blocking_keys_count_against_the_query_buffer_budget_until_unblocked() {
        var budget = node.core.clientState().clients().queryBufferBudget();
        ClientUnderTest waiter = node.client();
        long before = budget.takenBytes();

        waiter.send("BLPOP" + " k".repeat(1000) + " 0");
        assertThat(budget.takenBytes() - before).isGreaterThan(200_000);
        node.client().send("RPUSH k a");

        assertThat(budget.takenBytes()).isEqualTo(before);
    }

    @Test
    void commandstats_counts_a_blocking_command_once_when_it_completes() {
        ClientUnderTest observer = node.client();
        node.client().send("BLPOP served 0");
        node.client().send("BRPOP empty 1");
        node.client().send("WAIT 1 1000");
        assertThat(observer.send("INFO commandstats")).doesNotContain("blpop", "brpop", "wait");

        observer.send("LPUSH served 1");
        node.advanceTime(1000);

        assertThat(observer.send("INFO commandstats")).contains("blpop:calls=1,", "brpop:calls=1,", "wait:calls=1,");
    }
}
