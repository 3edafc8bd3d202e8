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

/// The replies that arrive on all links of a Sentinel. Whoever may replicate from a master can have hundreds of links
/// opened to itself, so their memory has a common bound.
public final class ArrivingReplies {
    private static final int MAX_REPLY_BYTES = 4 * 1024 * 1024;

    /// The longest honest reply is that of EXEC, with five values. An unfinished reply is parsed again at each read.
    private static final int MAX_VALUES = 16;

    /// INFO has some 5 kB. Every link may hold this much, whatever the others do.
    private static final int SMALL_BYTES = 64 * 1024;

    static final int MAX_LARGE_REPLIES = 4;

    private final Map<Long, ReplyParser> unfinished = new HashMap<>();
    private final Set<Long> large = new HashSet<>();

    /// @return the replies that are whole with these bytes
    /// @throws RespProtocolException the connection is to be closed; nothing of it is kept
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
