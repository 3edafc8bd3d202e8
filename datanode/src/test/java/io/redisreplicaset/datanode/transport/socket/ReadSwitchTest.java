package io.redisreplicaset.datanode.transport.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.redisreplicaset.datanode.command.client.Connection.StopReason;
import org.junit.jupiter.api.Test;

final class ReadSwitchTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ReadSwitch readSwitch = new ReadSwitch();

    private void switchReading(boolean isOn, StopReason why) {
        readSwitch.setReading(channel, isOn, why);
    }

    @Test
    void reading_from_a_socket_resumes_when_the_reason_for_suspending_it_is_cleared() {
        switchReading(false, StopReason.HELD_REPLIES);
        assertThat(channel.config().isAutoRead()).isFalse();

        switchReading(true, StopReason.HELD_REPLIES);

        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @Test
    void reading_from_a_socket_stays_suspended_until_every_reason_is_cleared() {
        switchReading(false, StopReason.HELD_REPLIES);
        switchReading(false, StopReason.SENT_AHEAD);

        switchReading(true, StopReason.SENT_AHEAD);
        switchReading(true, StopReason.LONG_SCRIPT);

        assertThat(channel.config().isAutoRead()).isFalse();
    }
}
