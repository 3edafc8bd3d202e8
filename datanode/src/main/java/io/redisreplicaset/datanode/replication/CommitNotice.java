package io.redisreplicaset.datanode.replication;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;

/// The message `REPLCONF replicaset-commit <offset>`, which tells a replica the offset that a quorum has acknowledged.
///
/// It is sent between replicated commands, but does not advance the replication offset or enter the backlog. So only
/// replicas that declared [#CAPABILITY] may receive it.
///
/// A replica gets one before the first command, and asks for more with [#REQUEST] only if it has subscribers to notify.
public final class CommitNotice {
    public static final String CAPABILITY = "replicaset-commit";

    /// A replica sends `REPLCONF replicaset-await <offset>` to get progress updates until a quorum has acknowledged
    /// that offset.
    private static final String REQUEST = "replicaset-await";

    /// Means that the master does not track which offset a quorum has acknowledged. It is sent as -1.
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
