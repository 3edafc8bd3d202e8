package io.redisreplicaset.datanode.wire;

import io.redisreplicaset.datanode.resp.ReplyParser;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/// A raw RESP connection that gives tests access to the exact bytes and to individual replies.
public final class Wire implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_REPLY_BYTES = 256 * 1024 * 1024;
    private static final int LARGE_REPLY_BYTES = 512 * 1024;
    private static final int INPUT_GAP_MILLIS = 10;

    private final Socket socket;
    private final ReplyParser replies = new ReplyParser(MAX_REPLY_BYTES);
    private final byte[] buffer = new byte[64 * 1024];

    public Wire(int port) {
        this(new Socket(), port);
    }

    /// @param socket not connected yet
    Wire(Socket socket, int port) {
        this(socket, new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    Wire(Socket socket, InetSocketAddress node) {
        this.socket = socket;
        try {
            socket.setTcpNoDelay(true);
            socket.connect(node, (int) TIMEOUT.toMillis());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Sends a command and does not wait for its reply.
    public Wire send(String... words) {
        RespWriter writer = new RespWriter();
        writer.array(words.length);
        for (String word : words) {
            writer.bulk(word);
        }
        return sendBytes(writer.toBytes());
    }

    public Wire sendText(String text) {
        return sendBytes(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    public Wire sendBytes(byte[] bytes) {
        try {
            socket.getOutputStream().write(bytes);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Sends a command and waits for its reply.
    public RespValue call(String... words) {
        return send(words).read();
    }

    /// Sends a command and returns the reply as text. An error is prefixed with `-` to distinguish it.
    public String callText(String... words) {
        return shown(call(words));
    }

    public RespValue read() {
        return poll(TIMEOUT).orElseThrow(() -> new AssertionError("no reply within " + TIMEOUT));
    }

    public String readText() {
        return shown(read());
    }

    private static String shown(RespValue reply) {
        return (reply instanceof RespValue.Failure ? "-" : "") + reply.asText();
    }

    /// Returns the next reply, or empty on timeout.
    ///
    /// @throws AssertionError if the connection closes first
    public Optional<RespValue> poll(Duration maxWait) {
        long deadline = System.nanoTime() + maxWait.toNanos();
        long received = 0;
        RespValue reply = replies.next();
        while (reply == null) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                return Optional.empty();
            }
            int count = readSome(Math.max(1, left / 1_000_000));
            if (count < 0) {
                throw new AssertionError("the connection was closed while a reply was awaited");
            }
            replies.feed(buffer, 0, count);
            received += count;
            if (received >= LARGE_REPLY_BYTES) {
                received += feedUpTo(received);
            }
            reply = replies.next();
        }
        return Optional.of(reply);
    }

    /// Reads while input keeps coming. The parser starts an incomplete reply again each time, so a large reply must
    /// double between attempts, or parsing takes quadratic time.
    private long feedUpTo(long maxBytes) {
        long fed = 0;
        while (fed < maxBytes) {
            int count = readSome(INPUT_GAP_MILLIS);
            if (count <= 0) {
                break;
            }
            replies.feed(buffer, 0, count);
            fed += count;
        }
        return fed;
    }

    /// @return the number of bytes read: 0 on timeout, -1 if the connection is closed
    private int readSome(long millis) {
        try {
            socket.setSoTimeout((int) millis);
            return socket.getInputStream().read(buffer);
        } catch (SocketTimeoutException _) {
            return 0;
        } catch (IOException _) {
            return -1;
        }
    }

    /// Whether the server closes the connection before the timeout. Discards any data received.
    public boolean isClosedWithin(Duration maxWait) {
        long deadline = System.nanoTime() + maxWait.toNanos();
        long left = maxWait.toMillis();
        while (left > 0) {
            if (readSome(left) < 0) {
                return true;
            }
            left = (deadline - System.nanoTime()) / 1_000_000;
        }
        return false;
    }

    /// Reads until the connection closes or is idle for `silence`. Appends `(closed)` if it closed.
    public String everythingWithin(Duration silence) {
        StringBuilder all = new StringBuilder(new String(replies.drain(), StandardCharsets.ISO_8859_1));
        int count = readSome(silence.toMillis());
        while (count > 0) {
            all.append(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
            count = readSome(silence.toMillis());
        }
        return count < 0 ? all + "(closed)" : all.toString();
    }

    /// Reads exactly `count` raw bytes, for the data after a replication handshake, which is not made of replies.
    public byte[] readBytes(int count) {
        byte[] all = replies.drain();
        while (all.length < count) {
            int read = readSome(TIMEOUT.toMillis());
            if (read <= 0) {
                throw new AssertionError("expected " + count + " bytes, got " + all.length);
            }
            int before = all.length;
            all = Arrays.copyOf(all, before + read);
            System.arraycopy(buffer, 0, all, before, read);
        }
        replies.feed(all, count, all.length - count);
        return Arrays.copyOf(all, count);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
