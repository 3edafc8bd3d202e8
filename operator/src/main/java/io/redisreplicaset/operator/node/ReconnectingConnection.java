package io.redisreplicaset.operator.node;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import org.jspecify.annotations.Nullable;

/// A [NodeConnection] that is opened on first use, and again after a failure. Not thread-safe, except for [#close],
/// which wakes a caller that waits for a reply.
public final class ReconnectingConnection implements AutoCloseable {
    /// Connects and logs in.
    public interface Opener {
        NodeConnection open() throws IOException;
    }

    /// Sends a command and reads its reply.
    public interface Request {
        RespReply send(NodeConnection connection) throws IOException;
    }

    private final Opener opener;
    private volatile @Nullable NodeConnection connection;
    private volatile boolean isClosed;

    public ReconnectingConnection(Opener opener) {
        this.opener = opener;
    }

    /// Sends a request at most once.
    public RespReply call(Request request) throws IOException {
        try {
            return request.send(get());
        } catch (IOException failed) {
            closeSocket();
            connection = null;
            throw failed;
        }
    }

    /// Like [#call], but retries once if a reused connection fails: the data node may have closed it, or restarted.
    public RespReply callIdempotent(Request request) throws IOException {
        if (connection != null) {
            try {
                return call(request);
            } catch (IOException _) {
                // The retry reports the failure if it persists.
            }
        }
        return call(request);
    }

    private NodeConnection get() throws IOException {
        NodeConnection open = connection;
        if (open == null && !isClosed) {
            open = opener.open();
            connection = open;
        }
        if (open == null || isClosed) {
            throw new ClosedChannelException();
        }
        return open;
    }

    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public void close() {
        isClosed = true;
        closeSocket();
    }

    private void closeSocket() {
        NodeConnection open = connection;
        if (open != null) {
            open.close();
        }
    }
}
