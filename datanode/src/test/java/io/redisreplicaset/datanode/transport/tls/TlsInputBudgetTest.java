package io.redisreplicaset.datanode.transport.tls;

import static io.netty.buffer.Unpooled.EMPTY_BUFFER;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

final class TlsInputBudgetTest {
    private static ByteBuf bytes(int count) {
        return Unpooled.wrappedBuffer(new byte[count]);
    }

    @Test
    void a_full_tls_buffer_budget_admits_only_small_input_until_a_buffer_is_released() {
        TlsInputBudget budget = new TlsInputBudget(20_000);
        ByteBuf kept = budget.join(budget.join(EMPTY_BUFFER, bytes(9000)), bytes(10_000));

        assertThat(budget.canBuffer(EMPTY_BUFFER, bytes(5000))).isFalse();
        assertThat(budget.canBuffer(EMPTY_BUFFER, bytes(2000))).isTrue();
        kept.release();
        assertThat(budget.canBuffer(EMPTY_BUFFER, bytes(20_000))).isTrue();
    }
}
