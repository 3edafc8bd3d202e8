package io.redisreplicaset.datanode.replication;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;

/// `REPLCONF replicaset-commit <offset>`: an upstream reports how far the replication stream is committed.
///
/// A notice is sent on the replication link between two commands, but is not part of the stream: it does not advance
/// the offset or enter the backlog. It may therefore be sent only to a replica that declared [#CAPABILITY]. The replica
/// gets one before the first command and more on [#REQUEST], so notices cost nothing unless replicas have subscribers.
public final class CommitNotice {
    public static final String CAPABILITY = "replicaset-commit";

    /// The REPLCONF option with which a replica asks to be sent the master's commit offset until it reaches a given
    /// value.
    private static final String REQUEST = "replicaset-await";

    /// The commit offset of an upstream that has none to report; -1 on the wire.
    public static final long UNTRACKED = Long.MAX_VALUE;

    private static final String OPTION = "replicaset-commit";

    private CommitNotice() {}

    public static byte[] encode(long commitOffset) {
        return replconf(OPTION, commitOffset == UNTRACKED ? -1 : commitOffset);
    }

    public static byte[] encodeRequest(long awaitedOffset) {
        return replconf(REQUEST, awaitedOffset);
    }

    private static byte[] replconf(String option, long offset) {
        RespWriter out = new RespWriter(128);
        out.array(3);
        out.bulk("REPLCONF");
        out.bulk(option);
        out.bulk(offset);
        return out.toBytes();
    }

    public static boolean is(Request request) {
        return request.count() == 3 && request.is(0, "replconf") && request.is(1, OPTION) && request.isLong(2);
    }

    public static long offsetOf(Request notice) {
        long offset = notice.asLong(2);
        return offset < 0 ? UNTRACKED : offset;
    }
}
