package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.engine.replica.LinkReport;
import io.redisreplicaset.datanode.engine.state.BusyClock;
import io.redisreplicaset.datanode.membership.Ballot;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// A copy of the node's status that any thread can send. The main thread refreshes it on every change and before every
/// status reply, so clients never see the status go back in time.
final class StatusSnapshot {
    private final byte[] encodedFields;
    private final int fieldCount;
    private final String setId;
    private final HeartbeatAnswer heartbeat;
    private final LinkReport link;

    /// @param map the status map in RESP2; its values are the same in RESP3
    StatusSnapshot(RespWriter map, String setId, HeartbeatAnswer heartbeat, LinkReport link) {
        byte[] bytes = map.buffer();
        int headerEnd = 1;
        while (bytes[headerEnd] != '\r') {
            headerEnd++;
        }
        this.fieldCount = Integer.parseInt(new String(bytes, 1, headerEnd - 1, StandardCharsets.US_ASCII)) / 2;
        this.encodedFields = Arrays.copyOfRange(bytes, headerEnd + 2, map.length());
        this.setId = setId;
        this.heartbeat = heartbeat;
        this.link = link;
    }

    String setId() {
        return setId;
    }

    void writeStatus(RespWriter reply, BusyClock clock, long nowNanos) {
        MapWriter fields = new MapWriter(reply);
        fields.encoded(encodedFields, fieldCount);
        Activity.of(clock, link, nowNanos).write(fields);
        fields.end();
    }

    /// Writes a heartbeat reply from this saved status.
    ///
    /// @param streamOffset the current replication offset. An older value would be unsafe, because a replica that
    ///     has reached this offset assumes that it has every acknowledged write
    void writeHeartbeat(RespWriter reply, long streamOffset, BusyClock clock, long nowNanos) {
        long offset = heartbeat.isOfMaster() ? Math.max(heartbeat.offset(), streamOffset) : heartbeat.offset();
        writeHeartbeat(reply, heartbeat, offset, Activity.of(clock, link, nowNanos));
    }

    static void writeHeartbeat(RespWriter reply, HeartbeatAnswer answer, long offset, Activity activity) {
        reply.array(13);
        reply.bulk(answer.nodeId());
        reply.bulk(answer.name());
        reply.integer(answer.promisedEpoch());
        reply.bulk(answer.role());
        reply.integer(answer.epoch());
        reply.integer(offset);
        reply.integer(activity.busyMillis());
        reply.integer(activity.stalledMillis());
        reply.integer(answer.committedEpoch());
        reply.integer(answer.savedSlots());
        reply.bulk(answer.ballot().map(Ballot::text).orElse(""));
        reply.bulk(answer.ancestry().text());
        reply.bulk(answer.types().text());
    }
}
