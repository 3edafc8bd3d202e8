package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;

/// Writes the state record `replicaset-time` before a master's first write in each [#SLOT_MILLIS] of its clock. So
/// every write lies in the slot of the last record before it, which lets an archive be restored to a point in time.
public final class TimeRecords {
    static final long SLOT_MILLIS = 100;
    private static final long NO_SLOT = -1;

    private static final byte[] REPLCONF = Ascii.bytes("REPLCONF");
    private static final byte[] GETACK = Ascii.bytes("GETACK");
    private static final byte[] ANY = Ascii.bytes("*");
    private static final byte[] NAME = Ascii.bytes("replicaset-time");

    private final Clock clock;
    private final String setId;
    private final RespWriter scratch = new RespWriter(256);
    private long slot = NO_SLOT;

    /// @param setId tells these records from those that the set relays from a source
    public TimeRecords(Clock clock, String setId) {
        this.clock = clock;
        this.setId = setId;
    }

    void beforeWrite(ReplicationStream stream) {
        long nowMillis = clock.unixMillis();
        if (nowMillis / SLOT_MILLIS != slot) {
            slot = nowMillis / SLOT_MILLIS;
            scratch.clear();
            scratch.request(REPLCONF, GETACK, ANY, NAME, Ascii.bytes(nowMillis + " " + setId));
            stream.append(scratch.buffer(), 0, scratch.length());
        }
    }

    void repeat() {
        slot = NO_SLOT;
    }
}
