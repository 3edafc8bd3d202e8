package io.redisreplicaset.datanode.command.client;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.buffer.CountingMemory;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RequestParser;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TransactionTest {
    private static final CommandSpec GET = define(CommandGroup.GENERIC, "get", 2, "1.0.0", "")
            .flags(CommandFlag.READONLY, CommandFlag.FAST)
            .container()
            .spec();
    private static final CommandSpec SET = define(CommandGroup.GENERIC, "set", 3, "1.0.0", "")
            .flags(CommandFlag.WRITE, CommandFlag.FAST)
            .container()
            .spec();

    private final Transaction transaction = new Transaction(new QueryBufferBudget(10_000, new CountingMemory()));

    @Test
    void a_long_run_of_one_command_is_queued_without_free_heap() {
        CountingMemory chunks = new CountingMemory();
        Transaction effects = new Transaction(new QueryBufferBudget(Long.MAX_VALUE, new BufferMemory() {
            @Override
            public @Nullable SharedBytes store(byte[] bytes, int offset, int length) {
                return chunks.store(bytes, offset, length);
            }

            @Override
            public boolean reserveHeap(long bytes) {
                return false;
            }
        }));

        for (int i = 0; i < 70_000; i++) {
            effects.queue(SET, Request.of("set", "k", "v"));
        }

        assertThat(effects.size()).isEqualTo(70_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40})
    void routing_and_running_commands_with_many_arguments_allocates_only_the_reserved_heap(int argumentBytes) {
        List<Integer> queued = List.of(300_000, 300_001, 300_002);
        String argument = "$" + argumentBytes + "\r\n" + "x".repeat(argumentBytes) + "\r\n";
        RequestParser parser = new RequestParser();
        Transaction large = new Transaction(new QueryBufferBudget(Long.MAX_VALUE, new CountingMemory()));
        for (int count : queued) {
            byte[] wire = ("*" + count + "\r\n" + argument.repeat(count)).getBytes(StandardCharsets.US_ASCII);
            assertThat(parser.parse(wire, 0, wire.length)).isTrue();
            large.queue(GET, parser.request());
        }
        long reserved = large.heapBytesToRun();
        List<Integer> counts = new ArrayList<>();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        long before = threads.getCurrentThreadAllocatedBytes();
        large.forEach((_, request) -> counts.add(request.count()));
        large.drain(() -> false, (_, request) -> counts.add(request.count()));
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        assertThat(counts)
                .hasSize(6)
                .startsWith(queued.toArray(Integer[]::new))
                .endsWith(queued.toArray(Integer[]::new));
        assertThat(allocated).isLessThan(reserved + SharedBytes.MIN_BYTES);
    }

    @Test
    void commands_of_any_size_leave_the_heap_and_come_back_in_order() {
        CountingMemory memory = new CountingMemory();
        QueryBufferBudget budget = new QueryBufferBudget(1 << 20, memory);
        Transaction large = new Transaction(budget);
        List<String> queued = new ArrayList<>();
        for (int i = 0; i < 5000; i++) {
            int length = i == 2500 ? 300_000 : i % 1000;
            CommandSpec spec = i % 3 == 0 ? GET : SET;
            large.queue(spec, Request.of(spec.name(), "k" + i, "x".repeat(length)));
            queued.add(spec.name() + " k" + i + " " + length);
        }
        assertThat(memory.liveBytes).isGreaterThan(2_000_000);

        List<String> visited = new ArrayList<>();
        large.drain(
                () -> false,
                (spec, request) -> visited.add(spec.name() + " " + request.text(1) + " " + request.length(2)));

        assertThat(visited).isEqualTo(queued);
        assertThat(memory.liveBytes).isZero();
        large.release();
        assertThat(budget.takenBytes()).isZero();
    }

    @Test
    void queueing_a_command_over_the_memory_budget_fails() {
        assertThatThrownBy(() -> transaction.queue(SET, Request.of("SET", "a", "x".repeat(10_000))))
                .isInstanceOf(ErrorReply.class);
    }

    @Test
    void reports_whether_any_queued_command_has_or_lacks_a_flag() {
        assertThat(transaction.has(CommandFlag.WRITE)).isFalse();
        assertThat(transaction.lacks(CommandFlag.FAST)).isFalse();

        transaction.queue(GET, Request.of("GET", "a"));
        transaction.queue(SET, Request.of("SET", "a", "1"));

        assertThat(transaction.has(CommandFlag.WRITE)).isTrue();
        assertThat(transaction.has(CommandFlag.READONLY)).isTrue();
        assertThat(transaction.has(CommandFlag.ADMIN)).isFalse();
        assertThat(transaction.lacks(CommandFlag.FAST)).isFalse();
        assertThat(transaction.lacks(CommandFlag.WRITE)).isTrue();
        assertThat(transaction.lacks(CommandFlag.STALE)).isTrue();
    }
}
