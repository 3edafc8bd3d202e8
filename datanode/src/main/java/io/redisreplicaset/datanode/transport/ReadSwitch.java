package io.redisreplicaset.datanode.transport;

import io.netty.channel.Channel;
import io.redisreplicaset.datanode.command.client.Connection.StopReason;
import java.util.EnumSet;
import java.util.Set;

/// Pauses reading from a connection while at least one `StopReason` applies.
public final class ReadSwitch {
    private final Set<StopReason> reasons = EnumSet.noneOf(StopReason.class);
    private boolean hasEnded;

    /// Removes the reason for pausing reads if `isOn`, and adds it otherwise.
    public void setReading(Channel channel, boolean isOn, StopReason why) {
        boolean hasChanged = isOn ? reasons.remove(why) : reasons.add(why);
        if (hasChanged && !hasEnded) {
            channel.config().setAutoRead(reasons.isEmpty());
        }
    }

    public boolean isOffFor(StopReason why) {
        return reasons.contains(why);
    }

    /// Records the peer's half-close, after which a read would fail.
    public void end() {
        hasEnded = true;
    }

    public boolean hasEnded() {
        return hasEnded;
    }
}
