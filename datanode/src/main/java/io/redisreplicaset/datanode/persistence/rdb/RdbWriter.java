package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.keyspace.AccessClock;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Writes an RDB snapshot into a buffer, which the caller may drain at any time.
///
/// ```
///   begin, aux…, library…, ( database, entry, rest… )…, end         drained between any two calls
/// ```
/// Writes RDB version 10 with plain encodings, which Redis 7.0 and later can load. If any hash has field TTLs it writes
/// version 12, which Redis before 7.4 rejects.
public final class RdbWriter implements KeyWriter {
    /// The default RDB version, readable by Redis 7.0 and later.
    public static final int VERSION = 10;

    /// The first RDB version that supports hash field TTLs.
    static final int VERSION_WITH_FIELD_TTLS = 12;

    private static final int NO_DATABASE = -1;

    private final RdbOutput out;
    private final @Nullable Crc64 checksum;
    private int version = VERSION;
    private int database = NO_DATABASE;
    private @Nullable ValueContinuation rest;
    private @Nullable AccessClock uses;

    /// Bytes of the buffer before this index are included in the checksum.
    private int summedTo;

    /// @param compressesStrings whether to compress strings if that saves space: `rdbcompression`
    /// @param hasChecksum whether to end with a checksum instead of zeros: `rdbchecksum`
    public RdbWriter(boolean compressesStrings, boolean hasChecksum) {
        this.out = new RdbOutput(compressesStrings);
        this.checksum = hasChecksum ? new Crc64() : null;
    }

    /// The output buffer. Its first [#size] bytes have not been drained yet.
    @Override
    public byte[] buffer() {
        return out.buffer();
    }

    @Override
    public int size() {
        return out.size();
    }

    /// Empties the buffer after the caller has consumed its content.
    @Override
    public void drained() {
        sum();
        out.clear();
        summedTo = 0;
    }

    public void begin() {
        begin(false);
    }

    /// Writes the RDB header, whose version depends on whether field TTLs are used.
    ///
    /// @param hasFieldTimes whether any hash has field TTLs
    public void begin(boolean hasFieldTimes) {
        version = versionOf(hasFieldTimes);
        byte[] magic = String.format("REDIS%04d", version).getBytes(StandardCharsets.US_ASCII);
        out.raw(magic, 0, magic.length);
    }

    static int versionOf(boolean hasFieldTimes) {
        return hasFieldTimes ? VERSION_WITH_FIELD_TTLS : VERSION;
    }

    /// Enables writing each key's LRU idle time or LFU counter, so that eviction state survives a reload.
    public void includeAccessInfo(AccessClock clock) {
        uses = clock;
    }

    /// Writes an aux field.
    public void aux(String name, String value) {
        aux(name, value.getBytes(StandardCharsets.UTF_8));
    }

    /// An aux field whose value need not be text.
    public void aux(String name, byte[] value) {
        AuxRecord.write(out, name, value);
    }

    /// Writes a function library.
    @Override
    public void library(byte[] source) {
        LibraryRecord.write(out, source);
    }

    /// Selects the database of the next entry. The entries of a database must be consecutive.
    @Override
    public void database(int index, long keys, long expiring) {
        if (index == database) {
            return;
        }
        database = index;
        out.oneByte(RdbOpcode.DATABASE);
        out.length(index);
        out.oneByte(RdbOpcode.DATABASE_SIZES);
        out.length(keys);
        out.length(expiring);
    }

    /// Writes a key and its value. A large value is only started, and [#hasRest] then returns true.
    ///
    /// @param key the live key or its snapshot version; must not change until the value is completely written
    @Override
    public void entry(StoredKey key) {
        if (rest != null || database == NO_DATABASE) {
            throw new IllegalStateException(
                    rest == null ? "no database is selected" : "the previous entry is incomplete");
        }
        if (versionOf(key.hasFieldTtls()) > version) {
            throw new IllegalStateException("hash field TTLs cannot be written in RDB version " + version);
        }
        if (key.hasExpiry()) {
            out.oneByte(RdbOpcode.EXPIRE_MILLIS);
            out.fixed8(key.expireAtMillis());
        }
        if (uses != null) {
            writeAccessInfo(uses, key.accessClock());
        }
        out.oneByte(ValueFormats.typeOf(key).number());
        int length = key.length();
        byte[] name = out.scratch(length);
        key.copyOut(name, 0);
        out.string(name, 0, length);
        rest = ValueFormats.write(key, out);
    }

    private void writeAccessInfo(AccessClock clock, int noted) {
        if (clock.isLfu()) {
            out.oneByte(RdbOpcode.FREQUENCY);
            out.oneByte(clock.frequency(noted));
        } else {
            out.oneByte(RdbOpcode.IDLE);
            out.length(clock.idleSeconds(noted));
        }
    }

    /// Whether the last entry is incomplete. It must be finished before anything else is written.
    @Override
    public boolean hasRest() {
        return rest != null;
    }

    /// Writes roughly `maxBytes` more of the last entry.
    @Override
    public void writeRest(int maxBytes) {
        if (rest != null && rest.write(out, maxBytes)) {
            rest = null;
        }
    }

    @Override
    public void end() {
        if (rest != null) {
            throw new IllegalStateException("the last entry is incomplete");
        }
        out.oneByte(RdbOpcode.END);
        sum();
        out.fixed8(checksum == null ? 0 : checksum.value());
        summedTo = out.size();
    }

    private void sum() {
        if (checksum != null) {
            checksum.update(out.buffer(), summedTo, out.size() - summedTo);
        }
        summedTo = out.size();
    }
}
