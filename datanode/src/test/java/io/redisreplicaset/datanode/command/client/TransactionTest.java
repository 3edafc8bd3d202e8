package io.redisreplicaset.datanode.command.client;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.Request;
import org.junit.jupiter.api.Test;

final class TransactionTest {
    private static final CommandSpec GET = define(CommandGroup.GENERIC, "get", 2, "1.0.0", "")
            .flags(CommandFlag.READONLY, CommandFlag.FAST)
            .container()
            .spec();
    private static final CommandSpec SET = define(CommandGroup.GENERIC, "set", 3, "1.0.0", "")
            .flags(CommandFlag.WRITE, CommandFlag.FAST)
            .container()
            .spec();

    private final Transaction transaction = new Transaction(2, new QueryBufferBudget(10_000));

    @Test
    void queues_copies_of_its_commands_in_order() {
        Request request = Request.of("SET", "a", "1");
        transaction.queue(SET, request);
        transaction.queue(GET, Request.of("GET", "a"));

        assertThat(transaction.commands()).extracting(Transaction.Queued::spec).containsExactly(SET, GET);
        assertThat(transaction.commands().getFirst().request()).isNotSameAs(request);
        assertThat(transaction.commands().getFirst().request().text(2)).isEqualTo("1");
    }

    @Test
    void exceeding_the_command_limit_aborts_the_transaction() {
        transaction.queue(GET, Request.of("GET", "a"));
        transaction.queue(GET, Request.of("GET", "a"));
        assertThat(transaction.isAborted()).isFalse();

        assertThatThrownBy(() -> transaction.queue(GET, Request.of("GET", "a")))
                .isInstanceOf(ErrorReply.class)
                .hasMessage("ERR a transaction holds at most 2 commands");

        assertThat(transaction.isAborted()).isTrue();
        assertThat(transaction.commands()).hasSize(2);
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
