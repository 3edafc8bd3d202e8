package io.redisreplicaset.datanode.transport;

import io.netty.channel.Channel;
import io.redisreplicaset.datanode.command.Connection.StopReason;
import java.util.EnumSet;
import java.util.Set;

/// Whether a connection is read: as long as nobody has a reason against that.
final class ReadSwitch {
    private final Set<StopReason> reasons = EnumSet.noneOf(StopReason.class);
    private boolean hasEnded;

    /// Takes a reason back, or adds it.
    void turn(Channel channel, boolean isOn, StopReason why) {
        boolean hasChanged = isOn ? reasons.remove(why) : reasons.add(why);
        if (hasChanged && !hasEnded) {
            channel.config().setAutoRead(reasons.isEmpty());
        }
    }

    boolean isOffFor(StopReason why) {
        return reasons.contains(why);
    }

    /// The other side sends no more: to read again would be an error.
    void end() {
        hasEnded = true;
    }

    boolean hasEnded() {
        return hasEnded;
    }
}
