package io.redisreplicaset.datanode.transport.socket;

import io.netty.channel.Channel;
import io.redisreplicaset.datanode.command.client.Connection.StopReason;
import java.util.EnumSet;
import java.util.Set;

/// Pauses reading from a connection while at least one `StopReason` applies.
public final class ReadSwitch {
    private final Set<StopReason> reasons = EnumSet.noneOf(StopReason.class);
    private boolean hasEnded;

    /// Pauses (`isOn` false) or resumes reading for the reason `why`. Reading resumes only when no other reason to
    /// pause remains.
    public void setReading(Channel channel, boolean isOn, StopReason why) {
        boolean hasChanged = isOn ? reasons.remove(why) : reasons.add(why);
        if (hasChanged && !hasEnded) {
            channel.config().setAutoRead(reasons.isEmpty());
        }
    }

    public boolean isOn() {
        return reasons.isEmpty();
    }

    public boolean isOffFor(StopReason why) {
        return reasons.contains(why);
    }

    /// Notes that the peer has closed its sending side. Reading is never resumed after that, because it would fail.
    public void end() {
        hasEnded = true;
    }

    public boolean hasEnded() {
        return hasEnded;
    }
}
