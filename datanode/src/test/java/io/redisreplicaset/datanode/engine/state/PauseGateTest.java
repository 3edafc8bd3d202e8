package io.redisreplicaset.datanode.engine.state;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.buffer.CountingMemory;
import io.redisreplicaset.datanode.command.client.EffectiveFlags;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.command.client.Transaction;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.engine.port.WritePauseReason;
import io.redisreplicaset.datanode.resp.Request;
import org.junit.jupiter.api.Test;

final class PauseGateTest {
    private static final CommandSpec GET = define(CommandGroup.GENERIC, "get", 2, "1.0.0", "")
            .flags(CommandFlag.READONLY)
            .container()
            .spec();
    private static final CommandSpec SET = define(CommandGroup.GENERIC, "set", 3, "1.0.0", "")
            .flags(CommandFlag.WRITE)
            .container()
            .spec();
    private static final CommandSpec PUBLISH = define(CommandGroup.GENERIC, "publish", 3, "1.0.0", "")
            .flags(CommandFlag.MAY_REPLICATE)
            .container()
            .spec();
    private static final CommandSpec EXEC = define(CommandGroup.GENERIC, "exec", 1, "1.0.0", "")
            .flags(CommandFlag.EXECUTES)
            .container()
            .spec();

    private final PauseGate gate = new PauseGate();

    private boolean holds(CommandSpec spec, long nowMillis) {
        return gate.holds(new EffectiveFlags(spec, null), nowMillis);
    }

    private static Transaction of(CommandSpec... specs) {
        Transaction transaction = new Transaction(new QueryBufferBudget(Long.MAX_VALUE, new CountingMemory()));
        for (CommandSpec spec : specs) {
            transaction.queue(spec, Request.of("x"));
        }
        return transaction;
    }

    @Test
    void nothing_is_paused_initially() {
        assertThat(holds(SET, 0)).isFalse();
        assertThat(gate.isPaused(0)).isFalse();
    }

    @Test
    void pause_all_blocks_reads_and_writes_until_its_deadline() {
        gate.pause(100, false, 0);

        assertThat(holds(GET, 99)).isTrue();
        assertThat(holds(SET, 99)).isTrue();
        assertThat(holds(GET, 100)).isFalse();
    }

    @Test
    void pause_write_blocks_only_writes_and_publish() {
        gate.pause(100, true, 0);

        assertThat(holds(GET, 1)).isFalse();
        assertThat(holds(SET, 1)).isTrue();
        assertThat(holds(PUBLISH, 1)).isTrue();
        assertThat(gate.holds(new EffectiveFlags(EXEC, of(GET)), 1)).isFalse();
        assertThat(gate.holds(new EffectiveFlags(EXEC, of(GET, SET)), 1)).isTrue();
        assertThat(gate.holds(new EffectiveFlags(EXEC, of(PUBLISH)), 1)).isTrue();
        assertThat(gate.holds(new EffectiveFlags(EXEC, of()), 1)).isFalse();
    }

    @Test
    void overlapping_pauses_use_the_later_deadline_and_stricter_mode() {
        gate.pause(100, false, 0);
        gate.pause(50, true, 0);
        assertThat(holds(GET, 99)).isTrue();

        gate.pause(200, true, 0);
        assertThat(holds(GET, 199)).isTrue();
    }

    @Test
    void a_new_pause_does_not_inherit_the_mode_of_an_expired_one() {
        gate.pause(100, false, 0);

        gate.pause(150, true, 120);

        assertThat(holds(GET, 130)).isFalse();
        assertThat(holds(SET, 130)).isTrue();
        assertThat(holds(SET, 150)).isFalse();
    }

    @Test
    void unpause_ends_the_pause_early() {
        gate.pause(100, false, 0);

        gate.end();

        assertThat(holds(SET, 1)).isFalse();
    }

    @Test
    void an_expired_pause_stays_ended_if_the_clock_goes_back() {
        gate.pause(100, false, 0);

        gate.endIfOver(150);

        assertThat(holds(SET, 50)).isFalse();
    }

    @Test
    void client_unpause_does_not_lift_the_write_pause_of_a_shutdown() {
        gate.holdWrites(WritePauseReason.SHUTDOWN, true);
        gate.pause(100, false, 0);
        gate.end();

        assertThat(holds(SET, 1)).isTrue();
        assertThat(holds(GET, 1)).isFalse();
        assertThat(gate.isPaused(1)).isTrue();

        gate.holdWrites(WritePauseReason.SHUTDOWN, false);
        assertThat(holds(SET, 1)).isFalse();
    }

    @Test
    void ending_the_shutdown_pause_keeps_the_failover_pause() {
        gate.holdWrites(WritePauseReason.SHUTDOWN, true);
        gate.holdWrites(WritePauseReason.FAILOVER, true);

        gate.holdWrites(WritePauseReason.SHUTDOWN, false);

        assertThat(holds(SET, 1)).isTrue();
    }
}
