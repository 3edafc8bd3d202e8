package io.redisreplicaset.datanode.persistence.aof;

import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.keyspace.StoredString;
import io.redisreplicaset.datanode.persistence.rdb.KeyWriter;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.FloatText;
import io.redisreplicaset.datanode.value.ElementIterator;
import io.redisreplicaset.datanode.value.HashValue;
import io.redisreplicaset.datanode.value.StoredBytes;
import io.redisreplicaset.datanode.value.extended.CommandSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Writes the data set as commands: the AOF base file with `aof-use-rdb-preamble no`.
public final class CommandWriter implements KeyWriter {
    private static final int ELEMENTS_PER_COMMAND = 64;

    /// The size at which a command is split. Longer strings are written as SET followed by APPENDs.
    private static final int COMMAND_BYTES = 1024 * 1024;

    private final RespWriter out;
    private final PendingCommands pending;
    private final boolean keepsDeletedPending;
    private int database = -1;

    private byte[] name = {};
    private long expireAtMillis;
    private int stringBytesWritten;

    /// A large key is written as several commands. This callback writes the next one, and returns whether more may
    /// follow.
    private @Nullable BooleanSupplier rest;

    public CommandWriter() {
        this(new RespWriter(), false);
    }

    /// @param keepsDeletedPending whether a stream keeps the pending entries whose messages were deleted
    public CommandWriter(RespWriter out, boolean keepsDeletedPending) {
        this.out = out;
        this.pending = new PendingCommands(out);
        this.keepsDeletedPending = keepsDeletedPending;
    }

    /// The timestamp annotation that `redis-check-aof --truncate-to-timestamp` uses.
    public static byte[] timestamp(long unixSeconds) {
        return Ascii.bytes("#TS:" + unixSeconds + "\r\n");
    }

    public void annotate(long unixSeconds) {
        out.raw(timestamp(unixSeconds));
    }

    @Override
    public void library(byte[] source) {
        write(out, "FUNCTION", "LOAD", source);
    }

    @Override
    public void database(int index, long keys, long expiring) {
        if (index != database) {
            database = index;
            write(out, "SELECT", index);
        }
    }

    @Override
    public void entry(StoredKey key) {
        name = key.bytes();
        expireAtMillis = key.expireAtMillis();
        stringBytesWritten = 0;
        rest = switch (key.encoding()) {
            case INT, EMBSTR, RAW -> () -> writeChunk(key.string());
            case SHORT_LIST, LIST -> elements("RPUSH", key, iterator -> List.of(iterator.storedElement()));
            case NUMBER_SET, SHORT_SET, SET -> elements("SADD", key, iterator -> List.of(iterator.storedElement()));
            case SHORT_SORTED_SET, SORTED_SET ->
                elements(
                        "ZADD",
                        key,
                        iterator -> List.of(
                                new StoredBytes.OnHeap(FloatText.bytes(iterator.score())), iterator.storedElement()));
            case SHORT_HASH, HASH ->
                elements("HSET", key, iterator -> List.of(iterator.storedElement(), iterator.storedValue()));
            case SHORT_EXPIRING_HASH, EXPIRING_HASH -> expiringFields(key.elements());
            case STREAM -> new StreamRebuild(name, key.stream(), out, pending, keepsDeletedPending)::writeNext;
            case EXTENDED -> commands(key.extendedCommands());
        };
    }

    private boolean writeChunk(StoredString string) {
        byte[] piece = new byte[Math.min(COMMAND_BYTES, string.length() - stringBytesWritten)];
        string.copyOut(stringBytesWritten, piece, 0, piece.length);
        write(out, stringBytesWritten == 0 ? "SET" : "APPEND", name, piece);
        stringBytesWritten += piece.length;
        return stringBytesWritten < string.length();
    }

    private BooleanSupplier elements(
            String command, StoredKey key, Function<ElementIterator, List<StoredBytes>> wordsOf) {
        ElementIterator iterator = key.elements();
        return () -> {
            List<Object> words = new ArrayList<>(List.of(command, name));
            boolean isFull = false;
            long bytes = 0;
            for (int count = 1; !isFull && iterator.next(); count++) {
                for (StoredBytes word : wordsOf.apply(iterator)) {
                    words.add(word);
                    bytes += word.length();
                }
                isFull = count == ELEMENTS_PER_COMMAND || bytes >= COMMAND_BYTES;
            }
            if (words.size() > 2) {
                pending.add(words);
            }
            return isFull;
        };
    }

    private BooleanSupplier expiringFields(ElementIterator fields) {
        return () -> {
            if (!fields.next()) {
                return false;
            }
            StoredBytes field = fields.storedElement();
            pending.add(List.of("HSET", name, field, fields.storedValue()));
            if (fields.time() != HashValue.NO_TTL) {
                pending.add(List.of("HPEXPIREAT", name, fields.time(), "FIELDS", 1, field));
            }
            return true;
        };
    }

    private BooleanSupplier commands(CommandSource source) {
        return () -> {
            byte[][] command = source.next();
            if (command != null) {
                pending.add(Arrays.asList(command));
            }
            return command != null;
        };
    }

    @Override
    public boolean hasRest() {
        return rest != null || !pending.isEmpty();
    }

    @Override
    public void writeRest(int maxBytes) {
        if (pending.isEmpty() && rest != null && !rest.getAsBoolean()) {
            rest = null;
            if (expireAtMillis != StoredKey.NO_EXPIRY) {
                pending.add(List.of("PEXPIREAT", name, expireAtMillis));
            }
        }
        pending.write(maxBytes);
    }

    /// Writes one command as a RESP array.
    ///
    /// @param words the arguments: byte arrays are written unchanged, other objects as their `toString`
    public static void write(RespWriter to, Object... words) {
        to.array(words.length);
        for (Object word : words) {
            to.bulk(bytesOf(word));
        }
    }

    static byte[] bytesOf(Object word) {
        return word instanceof byte[] bytes ? bytes : Ascii.bytes(word.toString());
    }

    @Override
    public void end() {
        // The command format has no trailer.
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
        out.clear();
    }
}
