package io.redisreplicaset.operator.sim.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/// A connection that sends a few short commands, and keeps all that it receives until the caller consumes it.
final class RawConnection {
    private static final String OK = "+OK\r\n";

    private final Timeline time;
    private final SimSocket socket;
    private final Queue<List<String>> unsent;

    /// One character for each byte.
    private final StringBuilder received = new StringBuilder();

    private long heardAt;

    /// @param commands each is sent once the one before it has got `+OK`. Only the last one's reply is kept
    RawConnection(World world, InetAddress from, InetSocketAddress to, List<List<String>> commands) {
        time = world.time();
        socket = world.network().connect(from, to);
        heardAt = time.now();
        unsent = new ArrayDeque<>(commands);
        socket.onEvent(() -> {
            socket.onEvent(this::read);
            send(unsent.remove());
        });
    }

    private void read() {
        if (socket.hasInput()) {
            received.append(new String(socket.read(Integer.MAX_VALUE), ISO_8859_1));
            heardAt = time.now();
        }
        if (!unsent.isEmpty() && OK.contentEquals(received)) {
            consume(OK.length());
            send(unsent.remove());
        }
    }

    void send(List<String> command) {
        byte[] request = RespConnection.encode(List.of(command));
        if (socket.isEstablished() && request.length <= socket.writableBytes()) {
            socket.write(request);
        }
    }

    String received() {
        return received.toString();
    }

    void consume(int bytes) {
        received.delete(0, bytes);
    }

    /// Whether the data node has closed the connection, or has sent nothing for this long.
    boolean isBroken(long silenceNanos) {
        return socket.isReset() || socket.isAtEof() || time.now() - heardAt > silenceNanos;
    }

    void close() {
        socket.close();
    }
}
