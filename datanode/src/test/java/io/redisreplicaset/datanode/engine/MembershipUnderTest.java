package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.membership.ReplicaHello;
import io.redisreplicaset.datanode.membership.ReplicaSide;
import java.util.Optional;

/// A membership stub that behaves like a standalone node. A test overrides the methods it needs.
public class MembershipUnderTest implements SetMembership {
    @Override
    public boolean isMember() {
        return NONE.isMember();
    }

    @Override
    public boolean producesStream() {
        return NONE.producesStream();
    }

    @Override
    public Optional<ReplicaHello> hello() {
        return NONE.hello();
    }

    @Override
    public Optional<InternalPassword> password() {
        return NONE.password();
    }

    @Override
    public boolean upstreamAnswered(long upstreamEpoch) {
        return NONE.upstreamAnswered(upstreamEpoch);
    }

    @Override
    public String onReplicaHello(ReplicaHello hello) {
        return NONE.onReplicaHello(hello);
    }

    @Override
    public Optional<String> refusalOfFullSync(ReplicaHello replica, long requestedOffset) {
        return NONE.refusalOfFullSync(replica, requestedOffset);
    }

    @Override
    public boolean acked(String nodeId, long epoch, long offset) {
        return NONE.acked(nodeId, epoch, offset);
    }

    @Override
    public Optional<ReplicaSide.Ack> ack() {
        return NONE.ack();
    }

    @Override
    public boolean acksEagerly() {
        return NONE.acksEagerly();
    }

    @Override
    public void applied(long endOffset) {
        NONE.applied(endOffset);
    }

    @Override
    public boolean mayContinueWith(String markerText) {
        return NONE.mayContinueWith(markerText);
    }

    @Override
    public boolean mustKeepData() {
        return NONE.mustKeepData();
    }

    @Override
    public void onFullSyncLoaded() {}

    @Override
    public void onDataDiscarded() {
        NONE.onDataDiscarded();
    }

    @Override
    public void commandRefused() {
        NONE.commandRefused();
    }

    @Override
    public boolean markerApplied(String text, long endOffset) {
        return NONE.markerApplied(text, endOffset);
    }

    @Override
    public boolean mayReplaceDataBy(Optional<String> marker, long offset) {
        return NONE.mayReplaceDataBy(marker, offset);
    }

    @Override
    public Optional<String> markerText() {
        return NONE.markerText();
    }

    @Override
    public void linkChanged() {
        NONE.linkChanged();
    }
}
