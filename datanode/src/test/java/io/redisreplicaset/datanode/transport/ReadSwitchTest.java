package io.redisreplicaset.datanode.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.redisreplicaset.datanode.command.client.Connection.StopReason;
import org.junit.jupiter.api.Test;

final class ReadSwitchTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ReadSwitch readSwitch = new ReadSwitch();

    private void turn(boolean isOn, StopReason why) {
        readSwitch.setReading(channel, isOn, why);
    }

    @Test
    void a_connection_is_read_on_when_the_reason_is_gone() {
        turn(false, StopReason.HELD_REPLIES);
        assertThat(channel.config().isAutoRead()).isFalse();

        turn(true, StopReason.HELD_REPLIES);

        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @Test
    void nobody_opens_what_another_one_has_closed() {
        turn(false, StopReason.HELD_REPLIES);
        turn(false, StopReason.SENT_AHEAD);

        turn(true, StopReason.SENT_AHEAD);
        turn(true, StopReason.LONG_SCRIPT);

        assertThat(channel.config().isAutoRead()).isFalse();
    }
}
