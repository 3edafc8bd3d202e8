package io.redisreplicaset.operator.sim.engine;

import io.redisreplicaset.datanode.resp.ReplyParser;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A RESP connection to a data node, with one pipeline of commands in flight. After a failure it stays closed.
final class RespConnection {
    private static final int MAX_REPLY_BYTES = 16 << 20;

    private record Call(int commands, Consumer<List<RespValue>> onReplies, Consumer<String> onFailure) {}

    private final Timeline time;
    private final SimSocket socket;
    private final ReplyParser parser = new ReplyParser(MAX_REPLY_BYTES);
    private final List<RespValue> replies = new ArrayList<>();
    private ByteBuffer unsent = ByteBuffer.allocate(0);
    private @Nullable Call call;
    private long calls;
    private boolean isClosed;

    RespConnection(World world, InetAddress from, InetSocketAddress to) {
        time = world.time();
        socket = world.network().connect(from, to);
        socket.onEvent(this::poll);
    }

    boolean isClosed() {
        return isClosed;
    }

    /// Sends the commands together, and calls exactly one of the callbacks in a later event.
    void call(
            List<List<String>> commands,
            Duration timeout,
            Consumer<List<RespValue>> onReplies,
            Consumer<String> onFailure) {
        unsent = ByteBuffer.wrap(encode(commands));
        call = new Call(commands.size(), onReplies, onFailure);
        long number = ++calls;
        time.after(timeout.toNanos(), () -> {
            if (call != null && calls == number) {
                fail("no reply within " + timeout.toMillis() + " ms");
            }
        });
        write();
    }

    static byte[] encode(List<List<String>> commands) {
        RespWriter request = new RespWriter(256);
        for (List<String> command : commands) {
            request.array(command.size());
            command.forEach(word -> request.bulk(word.getBytes(StandardCharsets.UTF_8)));
        }
        return Arrays.copyOf(request.buffer(), request.length());
    }

    private void write() {
        int count = Math.min(unsent.remaining(), socket.writableBytes());
        if (socket.isEstablished() && count > 0) {
            byte[] bytes = new byte[count];
            unsent.get(bytes);
            socket.write(bytes);
        }
    }

    private void poll() {
        write();
        byte[] bytes = socket.read(MAX_REPLY_BYTES);
        parser.feed(bytes, 0, bytes.length);
        for (RespValue reply = parser.next(); reply != null; reply = parser.next()) {
            replies.add(reply);
        }
        Call answered = call;
        if (answered != null && replies.size() >= answered.commands()) {
            List<RespValue> all = List.copyOf(replies);
            replies.clear();
            call = null;
            answered.onReplies().accept(all);
        }
        // A reply without a request is the error with which a data node closes a connection.
        if (socket.isReset() || socket.isAtEof() || (call == null && !replies.isEmpty())) {
            fail("the connection was closed");
        }
    }

    private void fail(String why) {
        Call failed = call;
        close();
        if (failed != null) {
            failed.onFailure().accept(why);
        }
    }

    /// Closes the connection without a callback.
    void close() {
        isClosed = true;
        call = null;
        socket.close();
    }
}
