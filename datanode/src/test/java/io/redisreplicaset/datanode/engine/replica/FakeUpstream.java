package io.redisreplicaset.datanode.engine.replica;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.FakeConnection;
import io.redisreplicaset.datanode.engine.RequestText;
import io.redisreplicaset.datanode.engine.snapshot.RdbMetadataSource;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotFixture;
import java.util.List;

/// A fake replication connection whose upstream side the test drives. Strings hold one byte per character.
public final class FakeUpstream implements UpstreamConnection {
    private final String address;
    private final Listener listener;
    private final Runnable runEventLoop;
    private final FakeConnection wire;
    private boolean isOver;

    FakeUpstream(String address, Listener listener, Runnable runEventLoop) {
        this.address = address;
        this.listener = listener;
        this.runEventLoop = runEventLoop;
        this.wire = new FakeConnection(address);
    }

    /// A snapshot with one key, whose value is `copied`.
    public static String snapshotWith(String key) {
        SnapshotFixture other = new SnapshotFixture();
        other.set(0, key, "copied");
        return new String(other.snapshot(RdbMetadataSource.NONE), ISO_8859_1);
    }

    // ------------------------------------------------------------------ actions of the upstream

    public void opens() {
        dispatch(listener::opened);
    }

    public void isUnreachable() {
        ends(() -> listener.failed("Connection refused"));
    }

    public void closes() {
        ends(listener::closed);
    }

    public void sends(String bytes) {
        // Pad both ends, because a real socket delivers a slice of a larger buffer.
        byte[] buffer = ("??" + bytes + "??").getBytes(ISO_8859_1);
        dispatch(() -> listener.received(buffer, 2, buffer.length - 2));
    }

    /// Delivers bytes in the middle of an event-loop iteration, without running the event loop afterwards.
    public void arrives(String bytes) {
        listener.received(bytes.getBytes(ISO_8859_1), 0, bytes.length());
    }

    public void sendsLines(String... lines) {
        sends(String.join("\r\n", lines) + "\r\n");
    }

    /// @return the number of bytes sent
    public long streams(String... commands) {
        String bytes = RequestText.wire(commands);
        sends(bytes);
        return bytes.length();
    }

    /// Opens the connection and accepts every handshake command up to the sync request.
    ///
    /// @return the sync request
    public String completesHandshake() {
        return completesHandshake("+OK");
    }

    /// Like [#completesHandshake()], with this reply to each REPLCONF.
    public String completesHandshake(String reply) {
        opens();
        assertThat(takeRequests()).containsExactly("PING");
        sendsLines("+PONG");
        takeRequests().forEach(_ -> sendsLines(reply));
        return String.join("\n", takeRequests());
    }

    /// Replies to PSYNC with a full sync whose snapshot has one key.
    public void sendsFullSync(String id, long offset, String key) {
        String snapshot = snapshotWith(key);
        sends("+FULLRESYNC " + id + " " + offset + "\r\n$" + snapshot.length() + "\r\n" + snapshot);
    }

    private void ends(Runnable event) {
        dispatch(() -> {
            isOver = true;
            event.run();
        });
    }

    private void dispatch(Runnable event) {
        assertThat(isOver).as("the connection to %s is over", address).isFalse();
        event.run();
        runEventLoop.run();
    }

    void noticeClosed() {
        if (!isOver && (wire.isClosed || wire.closesAfterFlush)) {
            isOver = true;
            listener.closed();
        }
    }

    // ------------------------------------------------------------------ observations of the node

    /// Returns the requests that the node has sent since the last call, formatted by [RequestText].
    public List<String> takeRequests() {
        return RequestText.lines(wire.takeSent());
    }

    /// Whether either side has closed the connection.
    public boolean isOver() {
        return isOver;
    }

    /// Whether the node has reading enabled on this connection.
    public boolean isRead() {
        return wire.isRead();
    }

    @Override
    public void abandon() {
        isOver = true;
    }

    @Override
    public String remoteAddress() {
        return address;
    }

    @Override
    public String localAddress() {
        return wire.localAddress();
    }

    @Override
    public boolean isLoopback() {
        return false;
    }

    @Override
    public int descriptor() {
        return wire.descriptor();
    }

    @Override
    public void send(byte[] bytes, int offset, int length) {
        if (!isOver) {
            wire.send(bytes, offset, length);
        }
    }

    @Override
    public long pendingBytes() {
        return 0;
    }

    @Override
    public void resume() {}

    @Override
    public void readMore(boolean enabled, StopReason why) {
        wire.readMore(enabled, why);
    }

    @Override
    public void closeAfterFlush() {
        wire.closeAfterFlush();
    }

    @Override
    public void close() {
        wire.close();
    }
}
