package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.engine.port.ReplicationPosition;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.persistence.digest.Digest;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.resp.ServerVersion;
import io.redisreplicaset.datanode.text.DecimalText;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Writes and parses RDB aux fields. They match Redis's fields and order, followed by one extra field for the master's
/// epoch.
public final class SnapshotAux {
    private static final String RELEASE = "redis-ver";
    private static final String VALKEY_RELEASE = "valkey-ver";
    private static final String BITS = "redis-bits";
    private static final String CREATED = "ctime";
    private static final String MEMORY = "used-mem";
    private static final String STREAM_DATABASE = "repl-stream-db";
    private static final String REPLICATION_ID = "repl-id";
    private static final String OFFSET = "repl-offset";
    private static final String IS_AOF_BASE = "aof-base";

    private final Map<String, String> values = new HashMap<>();

    /// Writes a snapshot's aux fields, including any replication position.
    ///
    /// @param usedBytes memory used by the data set
    public static void write(RdbWriter writer, RdbMetadataSource metadata, long nowMillis, long usedBytes) {
        writer.aux(RELEASE, ServerVersion.REDIS_COMPATIBLE);
        writer.aux(BITS, "64");
        writer.aux(CREATED, Long.toString(nowMillis / 1000));
        writer.aux(MEMORY, Long.toString(usedBytes));
        metadata.position().ifPresent(position -> {
            writer.aux(STREAM_DATABASE, Integer.toString(position.streamDatabase()));
            writer.aux(REPLICATION_ID, position.replicationId().hex());
            writer.aux(OFFSET, Long.toString(position.offset()));
        });
        writer.aux(IS_AOF_BASE, "0");
        metadata.marker().ifPresent(marker -> writer.aux(HistoryMarker.SNAPSHOT_FIELD, marker));
    }

    /// Records an aux field read from the RDB.
    public void add(String name, String value) {
        values.put(name, value);
    }

    /// The RDB metadata read so far.
    public RdbMetadata metadata() {
        return new RdbMetadata(
                position(), marker(), release(), values.containsKey(VALKEY_RELEASE), createdSeconds(), memoryBytes());
    }

    /// The digest that ends a backup.
    Optional<Digest> digest() {
        return Digest.parse(values.getOrDefault(Digest.FIELD, ""));
    }

    /// The RDB's replication position. Empty unless both ID and offset are present and valid: a full sync is safer than
    /// resuming from an uncertain offset.
    private Optional<ReplicationPosition> position() {
        String id = values.getOrDefault(REPLICATION_ID, "");
        long offset = longValue(OFFSET);
        if (!ReplicationId.isWellFormed(id) || offset < 0) {
            return Optional.empty();
        }
        long database = Math.clamp(longValue(STREAM_DATABASE), 0, Integer.MAX_VALUE);
        return Optional.of(new ReplicationPosition(new ReplicationId(id), offset, (int) database));
    }

    private Optional<String> marker() {
        return Optional.ofNullable(values.get(HistoryMarker.SNAPSHOT_FIELD));
    }

    /// The server version that wrote the RDB; `unknown` if the field is absent.
    private String release() {
        return values.getOrDefault(RELEASE, values.getOrDefault(VALKEY_RELEASE, "unknown"));
    }

    /// The RDB's creation time in Unix seconds; -1 if the field is absent.
    private long createdSeconds() {
        return longValue(CREATED);
    }

    /// Used memory of the server that wrote the RDB, in bytes; -1 if the field is absent.
    private long memoryBytes() {
        return longValue(MEMORY);
    }

    private long longValue(String name) {
        byte[] text = values.getOrDefault(name, "").getBytes(StandardCharsets.UTF_8);
        return DecimalText.isLong(text, 0, text.length) ? DecimalText.parse(text, 0, text.length) : -1;
    }
}
