package io.redisreplicaset.datanode.command.client;

/// The connection of an internal client without a socket. Discards all output.
///
/// @param address the placeholder address shown in client lists and logs
public record NullConnection(String address) implements Connection {
    @Override
    public String remoteAddress() {
        return address;
    }

    @Override
    public String localAddress() {
        return address;
    }

    @Override
    public boolean isLoopback() {
        return true;
    }

    @Override
    public int descriptor() {
        return -1;
    }

    @Override
    public void send(byte[] bytes, int offset, int length) {}

    @Override
    public long pendingBytes() {
        return 0;
    }

    @Override
    public void resume() {}

    @Override
    public void readMore(boolean enabled, StopReason why) {}

    @Override
    public void closeAfterFlush() {}

    @Override
    public void close() {}
}
