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
    void keeps_its_commands_in_order_with_memory_of_their_own() {
        Request request = Request.of("SET", "a", "1");
        transaction.queue(SET, request);
        transaction.queue(GET, Request.of("GET", "a"));

        assertThat(transaction.commands()).extracting(Transaction.Queued::spec).containsExactly(SET, GET);
        assertThat(transaction.commands().getFirst().request()).isNotSameAs(request);
        assertThat(transaction.commands().getFirst().request().text(2)).isEqualTo("1");
    }

    @Test
    void holds_no_more_than_it_may_and_is_broken_then() {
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
    void is_broken_where_its_commands_would_take_too_much_of_the_heap() {
        assertThatThrownBy(() -> transaction.queue(SET, Request.of("SET", "a", "x".repeat(10_000))))
                .isInstanceOf(ErrorReply.class);
    }

    @Test
    void knows_what_one_of_its_commands_has_or_lacks() {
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
