package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.client.http.WebSocket;
import java.nio.ByteBuffer;

/// A WebSocket whose [#send] waits until the previous message is written. Only one thread may send.
///
/// The JDK's WebSocket refuses a message while another is pending, and fabric8's port-forward ignores that refusal.
/// An upload that is faster than the network or the data node would therefore lose bytes from its middle.
record FlowControlledWebSocket(WebSocket real) implements WebSocket {
    /// A message is pending only while the socket's buffer is full, so this delay leaves the network busy.
    private static final long POLL_MILLIS = 1;

    /// The port-forward interrupts its sending thread when it closes.
    @Override
    public boolean send(ByteBuffer message) {
        try {
            while (real.queueSize() > 0) {
                Thread.sleep(POLL_MILLIS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
        return real.send(message);
    }

    @Override
    public boolean sendClose(int code, String reason) {
        return real.sendClose(code, reason);
    }

    @Override
    public long queueSize() {
        return real.queueSize();
    }

    @Override
    public void request() {
        real.request();
    }

    /// Gives a listener the flow-controlled socket when the connection opens.
    record Opener(Listener listener) implements Listener {
        @Override
        public void onOpen(WebSocket socket) {
            listener.onOpen(new FlowControlledWebSocket(socket));
        }

        @Override
        public void onMessage(WebSocket socket, String text) {
            listener.onMessage(socket, text);
        }

        @Override
        public void onMessage(WebSocket socket, ByteBuffer bytes) {
            listener.onMessage(socket, bytes);
        }

        @Override
        public void onClose(WebSocket socket, int code, String reason) {
            listener.onClose(socket, code, reason);
        }

        @Override
        public void onError(WebSocket socket, Throwable error) {
            listener.onError(socket, error);
        }
    }
}
