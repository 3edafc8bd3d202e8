package io.redisreplicaset.datanode.sentinel;

import io.redisreplicaset.datanode.resp.ReplyParser;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Parses the replies on all of a Sentinel's outgoing connections, under one shared memory limit. The limit is needed
/// because a malicious client can pose as hundreds of replicas, and the Sentinel connects to each.
public final class ArrivingReplies {
    private static final int MAX_REPLY_BYTES = 4 * 1024 * 1024;

    /// The maximum number of values in a reply to a Sentinel. It bounds CPU use, because an incomplete reply is
    /// parsed again on each read. The longest real reply is EXEC's, with five values.
    private static final int MAX_VALUES = 16;

    /// Every connection may buffer a reply of this size. Only a few connections at a time may buffer more. An INFO
    /// reply is about 5 kB.
    private static final int SMALL_BYTES = 64 * 1024;

    static final int MAX_LARGE_REPLIES = 4;

    private final Map<Long, ReplyParser> unfinished = new HashMap<>();
    private final Set<Long> large = new HashSet<>();

    /// Parses the bytes just received on one connection.
    ///
    /// @return the replies that these bytes complete
    /// @throws RespProtocolException if the connection must be closed; its buffered input is already discarded
    public List<RespValue> read(long connection, byte[] bytes) {
        ReplyParser parser = unfinished.computeIfAbsent(connection, _ -> new ReplyParser(MAX_REPLY_BYTES, MAX_VALUES));
        forget(connection);
        parser.feed(bytes, 0, bytes.length);
        List<RespValue> replies = new ArrayList<>();
        for (RespValue reply = parser.next(); reply != null; reply = parser.next()) {
            replies.add(reply);
        }
        if (parser.heldBytes() > SMALL_BYTES) {
            if (large.size() == MAX_LARGE_REPLIES) {
                throw new RespProtocolException("more than " + MAX_LARGE_REPLIES + " large replies at once");
            }
            large.add(connection);
        }
        if (parser.heldBytes() > 0) {
            unfinished.put(connection, parser);
        }
        return replies;
    }

    public void forget(long connection) {
        unfinished.remove(connection);
        large.remove(connection);
    }
}
