package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.keyspace.StringBatchInserter;
import io.redisreplicaset.datanode.persistence.aof.CommandWriter;
import io.redisreplicaset.datanode.persistence.rdb.DumpPayload;
import io.redisreplicaset.datanode.persistence.rdb.KeyWriter;
import io.redisreplicaset.datanode.resp.RespOverflowException;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.slots.SlotSet;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.value.Encoding;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/// Writes the keys of some slots as commands, on the snapshot thread. Small strings share an MSET, and large values
/// take many commands, so that none of them stalls the target.
final class SlotKeyWriter implements KeyWriter {
    private static final byte[] MSET = Ascii.bytes("MSET");
    private static final byte[] SET = Ascii.bytes("SET");
    private static final byte[] PXAT = Ascii.bytes("PXAT");
    private static final int PIECE_BYTES = 32 * 1024;

    /// Streams up to this size use RESTORE, which also keeps the idle times of their consumers.
    private static final int MAX_PAYLOAD_BYTES = 512 * 1024;

    private final BitSet slots;
    private final RespWriter out = new RespWriter();
    private final CommandWriter commands = new CommandWriter(out, true);
    private final RespWriter batch = new RespWriter();
    private int batchKeys;
    private int database = -1;
    private long writtenKeys;
    private @Nullable StoredKey largeString;
    private int unwrittenBytes;

    SlotKeyWriter(SlotSet slots) {
        this.slots = slots.toBitSet();
    }

    long writtenKeys() {
        return writtenKeys;
    }

    void command(byte[]... arguments) {
        out.request(arguments);
    }

    @Override
    public void library(byte[] source) {
        commands.library(source);
    }

    @Override
    public void database(int index, long keys, long expiring) {
        if (index != database) {
            database = index;
            endBatch();
            commands.database(index, keys, expiring);
        }
    }

    @Override
    public void entry(StoredKey key) {
        if (!slots.get(key.hashSlot())) {
            return;
        }
        writtenKeys++;
        if (!key.isCollection()) {
            writeString(key);
        } else if (key.encoding() != Encoding.STREAM || !tryRestore(key)) {
            commands.entry(key);
        }
    }

    private void writeString(StoredKey key) {
        if (key.string().length() > PIECE_BYTES) {
            largeString = key;
            unwrittenBytes = key.string().length();
        } else if (key.hasExpiry()) {
            out.array(5);
            out.bulk(SET);
            writeKeyAndValue(key, out);
            out.bulk(PXAT);
            out.bulk(expiryOf(key));
        } else {
            writeKeyAndValue(key, batch);
            if (++batchKeys == StringBatchInserter.MAX_BATCH || batch.length() >= PIECE_BYTES) {
                endBatch();
            }
        }
    }

    private static void writeKeyAndValue(StoredKey key, RespWriter to) {
        int keyAt = to.bulkFrame(key.length());
        key.copyOut(to.buffer(), keyAt);
        int length = key.string().length();
        int valueAt = to.bulkFrame(length);
        key.string().copyOut(0, to.buffer(), valueAt, length);
    }

    /// The expiry time as SET and RESTORE accept it; 0 for none.
    private static long expiryOf(StoredKey key) {
        return key.hasExpiry() ? Math.max(1, key.expireAtMillis()) : 0;
    }

    private void endBatch() {
        if (batchKeys > 0) {
            out.array(1 + 2 * batchKeys);
            out.bulk(MSET);
            out.raw(batch.buffer(), 0, batch.length());
            batch.truncate(0);
            batchKeys = 0;
        }
    }

    private boolean tryRestore(StoredKey key) {
        RespWriter payload = new RespWriter(256, MAX_PAYLOAD_BYTES);
        try {
            DumpPayload.write(key, false, payload::raw);
        } catch (RespOverflowException _) {
            return false;
        }
        CommandWriter.write(out, "RESTORE", key.bytes(), expiryOf(key), payload.toBytes(), "ABSTTL");
        return true;
    }

    @Override
    public boolean hasRest() {
        return largeString != null || commands.hasRest();
    }

    @Override
    public void writeRest(int maxBytes) {
        if (largeString == null) {
            commands.writeRest(maxBytes);
        } else {
            writePiece(largeString);
        }
    }

    /// Writes a string from its end, so that the target allocates it only once.
    private void writePiece(StoredKey key) {
        byte[] piece = new byte[Math.min(PIECE_BYTES, unwrittenBytes)];
        unwrittenBytes -= piece.length;
        key.string().copyOut(unwrittenBytes, piece, 0, piece.length);
        CommandWriter.write(out, "SETRANGE", key.bytes(), unwrittenBytes, piece);
        if (unwrittenBytes == 0) {
            largeString = null;
            if (key.hasExpiry()) {
                CommandWriter.write(out, "PEXPIREAT", key.bytes(), expiryOf(key));
            }
        }
    }

    @Override
    public void end() {
        endBatch();
    }

    @Override
    public byte[] buffer() {
        return out.buffer();
    }

    @Override
    public int size() {
        return out.length();
    }

    @Override
    public void drained() {
        out.truncate(0);
    }
}
