package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.client.Connection;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Set;

/// A connection that records its output.
public final class FakeConnection implements Connection {
    private final String remoteAddress;
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
    private final Set<StopReason> stopped = EnumSet.noneOf(StopReason.class);
    public boolean isLoopback = true;
    public boolean isClosed;
    public boolean closesAfterFlush;
    public boolean asksForMaster;
    public int resumed;

    /// The client state that a switchover handed off to the new master; empty until then.
    public byte[] carriedState = {};

    /// The output bytes that the peer has not read yet.
    public long pendingBytes;

    /// Whether the output buffer stays allocated after `close()`, as it does for a while on an I/O thread.
    public boolean freesLater;

    public boolean hasInputEnded;
    public boolean mayHideClose;
    public int inputBytes;
    public long sharedOutputBytes;
    public long spilledOutputBytes;

    public FakeConnection(String remoteAddress) {
        this.remoteAddress = remoteAddress;
    }

    /// Returns and clears the output sent since the last call.
    public byte[] takeSent() {
        byte[] bytes = sent.toByteArray();
        sent.reset();
        return bytes;
    }

    @Override
    public String remoteAddress() {
        return remoteAddress;
    }

    @Override
    public String localAddress() {
        return "10.0.0.9:6379";
    }

    @Override
    public boolean isLoopback() {
        return isLoopback;
    }

    @Override
    public int descriptor() {
        return 8;
    }

    @Override
    public void send(byte[] bytes, int offset, int length) {
        sent.write(bytes, offset, length);
    }

    @Override
    public long pendingBytes() {
        return pendingBytes;
    }

    @Override
    public int inputBytes() {
        return inputBytes;
    }

    @Override
    public long spilledOutputBytes() {
        return spilledOutputBytes;
    }

    @Override
    public long sharedOutputBytes() {
        return sharedOutputBytes;
    }

    @Override
    public boolean asksForMaster() {
        return asksForMaster;
    }

    @Override
    public boolean handOff(byte[] state, ByteBuffer waitingRequest) {
        if (asksForMaster) {
            carriedState = state;
        }
        return asksForMaster;
    }

    @Override
    public void resume() {
        resumed++;
    }

    @Override
    public void readMore(boolean enabled, StopReason why) {
        if (enabled) {
            stopped.remove(why);
        } else {
            stopped.add(why);
        }
    }

    public boolean isRead() {
        return stopped.isEmpty();
    }

    @Override
    public void closeAfterFlush() {
        closesAfterFlush = true;
    }

    @Override
    public void close() {
        pendingBytes = freesLater ? pendingBytes : 0;
        isClosed = true;
    }

    @Override
    public boolean mayHideClose() {
        return mayHideClose;
    }

    @Override
    public boolean hasInputEnded() {
        return hasInputEnded;
    }
}
