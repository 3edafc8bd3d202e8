package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.resp.Request;

/// The three logs of COMMANDLOG. SLOWLOG shows the first.
public record CommandLogs(CommandLog slow, CommandLog largeRequests, CommandLog largeReplies) {
    /// Creates logs that may take 1/16, 1/64 and 1/64 of a heap of this size.
    public static CommandLogs forHeap(long heapBytes) {
        return new CommandLogs(
                new CommandLog(heapBytes / 16), new CommandLog(heapBytes / 64), new CommandLog(heapBytes / 64));
    }

    /// Adds a finished command to each log whose threshold it reaches.
    ///
    /// @param caller the client that sent the command, or that started the script which called it
    public void offer(Invocation in, Client caller, long nanos, long replyBytes) {
        slow.offer(in, caller, nanos / 1000);
        largeRequests.offer(in, caller, size(in.request()));
        largeReplies.offer(in, caller, replyBytes);
    }

    /// A request that was queued, or comes from a script, has no RESP framing to count.
    private static long size(Request request) {
        if (request.rawLength() == 0) {
            return request.argumentBytes();
        }
        return request.hasOffHeap() ? request.wireLength() : request.rawLength();
    }
}
