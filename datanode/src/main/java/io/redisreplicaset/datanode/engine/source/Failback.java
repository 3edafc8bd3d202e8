package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.replica.UpstreamConnection;
import io.redisreplicaset.datanode.membership.SourcePosition;
import io.redisreplicaset.datanode.source.SourceAccess;
import io.redisreplicaset.datanode.source.SourceInfo;
import io.redisreplicaset.datanode.source.Takeover;
import java.util.List;
import java.util.Optional;

/// Asks the source of a set that has yielded whether it is the set that took over, and from where to follow it.
final class Failback implements SourceControlConnection.Listener {
    private static final long POLL_PERIOD_NANOS = 200_000_000;

    private final String yieldId;
    private final SourceControlConnection control;
    private Optional<SourcePosition> position = Optional.empty();
    private String error = "";
    private long askedAtNanos;

    Failback(Clock clock, String yieldId, SourceAccess access, UpstreamConnection.Connector connector) {
        this.yieldId = yieldId;
        this.control = new SourceControlConnection(clock, access, connector, this);
        this.askedAtNanos = clock.nanos();
    }

    /// Returns the position at which the source had this set's data, once it has named one.
    Optional<SourcePosition> poll(long nowNanos) {
        if (control.isIdle() && nowNanos - askedAtNanos >= POLL_PERIOD_NANOS) {
            askedAtNanos = nowNanos;
            control.request(List.of());
        }
        control.maintain(nowNanos);
        return position;
    }

    /// Why the set does not follow yet; empty before the first reply.
    String error() {
        return error;
    }

    @Override
    public void onReply(Optional<String> refusal, SourceInfo info) {
        position = info.takeover()
                .filter(takeover -> takeover.yieldId().equals(yieldId))
                .map(Takeover::position);
        error = position.isPresent() ? "" : "the source has no record of a safe cut-over from this set";
    }

    @Override
    public void lost(String why) {
        error = why;
    }

    void close() {
        control.close();
    }
}
