package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.zip.CRC32C;

/// Computes a checksum of a status while it is written. It leaves out the counters: the offsets, ages and sizes that
/// change constantly on a healthy node.
final class StatusDigest {
    private final CRC32C checksum = new CRC32C();
    private final RespWriter status;
    private int position;

    StatusDigest(RespWriter status) {
        this.status = status;
        this.position = status.length();
    }

    /// Writes a counter. A negative one stays in the checksum, because -1 stands for "never".
    void counter(long value) {
        update();
        status.integer(value);
        if (value >= 0) {
            position = status.length();
        }
    }

    void counter(MapWriter fields, String name, long value) {
        fields.field(name);
        counter(value);
    }

    long value() {
        update();
        return checksum.getValue();
    }

    private void update() {
        checksum.update(status.buffer(), position, status.length() - position);
        position = status.length();
    }
}
