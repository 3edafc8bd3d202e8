package io.redisreplicaset.datanode.command.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.buffer.CountingMemory;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.Request;
import org.junit.jupiter.api.Test;

final class QueryBufferBudgetTest {
    private final QueryBufferBudget budget = new QueryBufferBudget(1_000, new CountingMemory());

    @Test
    void only_small_requests_may_slightly_exceed_the_query_buffer_budget() {
        budget.resized(0, 600);

        assertThat(budget.has(400)).isTrue();
        assertThat(budget.has(401)).isFalse();
        assertThat(budget.hasForSmall(401)).isTrue();
        assertThat(budget.hasForSmall(526)).isFalse();
    }

    @Test
    void shrinking_a_buffer_returns_its_bytes_to_the_budget() {
        budget.resized(0, 1_000);
        budget.resized(1_000, 0);

        assertThat(budget.takenBytes()).isZero();
    }

    @Test
    void a_retained_request_counts_against_the_budget_until_freed() {
        Request kept = budget.keep(Request.of("SET", "a", "x".repeat(500)));

        assertThatThrownBy(() -> budget.keep(Request.of("SET", "a", "x".repeat(500))))
                .isInstanceOf(ErrorReply.class)
                .hasMessageStartingWith("OOM");
        budget.free(kept);

        assertThat(budget.takenBytes()).isZero();
    }

    @Test
    void retained_key_and_channel_names_count_against_the_budget() {
        KeyBytes name = new KeyBytes(new byte[700]);
        budget.keep(name);

        assertThatThrownBy(() -> budget.keep(name))
                .isInstanceOf(ErrorReply.class)
                .hasMessageStartingWith("OOM ");

        budget.free(name);
        assertThat(budget.takenBytes()).isZero();
    }

    @Test
    void free_heap_is_checked_after_each_megabyte_of_growth() {
        CountingMemory memory = new CountingMemory();
        QueryBufferBudget large = new QueryBufferBudget(Long.MAX_VALUE, memory);
        Request set = Request.of("SET", "a", "x".repeat(900_000));
        Request first = large.keep(set);
        Request second = large.keep(set);
        large.free(first);
        large.free(second);

        memory.isFull = true;
        Request _ = large.keep(set);

        assertThatThrownBy(() -> large.keep(set)).hasMessageStartingWith("OOM ");
        assertThat(large.has(100)).isTrue();
        memory.isFull = false;
        assertThat(large.has(900_000)).isTrue();
    }
}
