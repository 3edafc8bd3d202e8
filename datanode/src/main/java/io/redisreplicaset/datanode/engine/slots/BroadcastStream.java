package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.membership.NodeMembership;

/// Gives [Broadcast] access to a data node's role and replication stream.
final class BroadcastStream implements Broadcast.LocalStream {
    private final ShardParts parts;
    private final ShardStream stream;

    BroadcastStream(ShardParts parts) {
        this.parts = parts;
        this.stream = new ShardStream(parts);
    }

    @Override
    public boolean isMaster() {
        return parts.member().membership().filter(NodeMembership::isOrWasMaster).isPresent();
    }

    @Override
    public boolean mayAppend() {
        return stream.mayAppend() && !parts.writePath().backPressure().isAtLimit();
    }

    @Override
    public void append(byte[]... command) {
        parts.replication().replicate(command);
    }

    @Override
    public long offset() {
        return stream.offset();
    }

    @Override
    public long announceableOffset() {
        return parts.member().membership().orElseThrow().announceableOffset();
    }
}
