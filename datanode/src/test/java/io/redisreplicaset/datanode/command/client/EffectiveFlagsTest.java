package io.redisreplicaset.datanode.command.client;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.buffer.CountingMemory;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.resp.Request;
import org.junit.jupiter.api.Test;

final class EffectiveFlagsTest {
    private static final CommandSpec GET = define(CommandGroup.GENERIC, "get", 2, "1.0.0", "")
            .flags(CommandFlag.READONLY, CommandFlag.FAST)
            .container()
            .spec();
    private static final CommandSpec PING = define(CommandGroup.GENERIC, "ping", -1, "1.0.0", "")
            .flags(CommandFlag.FAST)
            .container()
            .spec();
    private static final CommandSpec EXEC = define(CommandGroup.GENERIC, "exec", 1, "1.0.0", "")
            .flags(CommandFlag.TRANSACTION, CommandFlag.EXECUTES, CommandFlag.FAST, CommandFlag.STALE)
            .container()
            .spec();

    private final Transaction transaction = new Transaction(new QueryBufferBudget(10_000, new CountingMemory()));

    @Test
    void outside_multi_the_effective_flags_are_the_flags_of_the_command_itself() {
        assertThat(new EffectiveFlags(GET, null).isData()).isTrue();
        assertThat(new EffectiveFlags(GET, null).isQueued()).isFalse();
        assertThat(new EffectiveFlags(PING, null).isData()).isFalse();
        assertThat(new EffectiveFlags(EXEC, null).isData()).isFalse();
    }

    @Test
    void a_queued_command_does_not_inherit_flags_from_earlier_queued_commands() {
        transaction.queue(GET, Request.of("GET", "a"));

        EffectiveFlags queued = new EffectiveFlags(PING, transaction);

        assertThat(queued.isQueued()).isTrue();
        assertThat(queued.isData()).isFalse();
    }

    @Test
    void exec_inherits_the_flags_of_its_queued_commands() {
        transaction.queue(PING, Request.of("PING"));
        assertThat(new EffectiveFlags(EXEC, transaction).isData()).isFalse();
        transaction.queue(GET, Request.of("GET", "a"));

        EffectiveFlags exec = new EffectiveFlags(EXEC, transaction);

        assertThat(exec.isQueued()).isFalse();
        assertThat(exec.isData()).isTrue();
        assertThat(exec.has(CommandFlag.WRITE)).isFalse();
        assertThat(exec.lacks(CommandFlag.FAST)).isFalse();
        assertThat(exec.lacks(CommandFlag.STALE)).isTrue();
    }
}
