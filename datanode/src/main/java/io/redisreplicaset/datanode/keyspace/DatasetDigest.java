package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.FloatText;
import io.redisreplicaset.datanode.value.ElementIterator;
import io.redisreplicaset.datanode.value.HashValue;
import io.redisreplicaset.datanode.value.StreamEntries;
import io.redisreplicaset.datanode.value.extended.FieldBytes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.function.Consumer;

/// DEBUG DIGEST: a hash of the data set that is independent of key order. It matches Redis 7.4 bit for bit, so
/// that this server can be compared with Redis. The exception is an extended value, whose content Redis ignores.
///
/// Each key's name, type and value are hashed, and the results are XORed. Only the presence of a TTL counts, not its
/// value.
public final class DatasetDigest {
    private static final int BYTES = 20;

    /// The chunk size for hashing a long string.
    private static final int CHUNK_BYTES = 64 * 1024;

    private static final byte[] HAS_EXPIRY = Ascii.bytes("!!expire!!");

    private static final byte[] FIELD_EXPIRES = Ascii.bytes("!!hexpire!!");

    private final MessageDigest sha1;

    private DatasetDigest() {
        try {
            sha1 = MessageDigest.getInstance("SHA-1");
        } catch (NoSuchAlgorithmException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }

    /// The digest of all databases as 40 hex digits; all zeros if there are no keys.
    public static String ofAll(KeyspaceReader keyspace) {
        DatasetDigest digest = new DatasetDigest();
        byte[] total = new byte[BYTES];
        for (int index = 0; index < keyspace.databases(); index++) {
            DatabaseReader database = keyspace.database(index);
            if (database.size() == 0) {
                continue;
            }
            digest.mixOrdered(total, intBytes(index));
            for (StoredKey key = database.next(); key != null; key = database.next()) {
                byte[] one = new byte[BYTES];
                digest.mixOrdered(one, key.bytes());
                digest.mixValue(one, key);
                digest.combine(total, one);
            }
        }
        return HexFormat.of().formatHex(total);
    }

    /// The digest of one value as 40 hex digits.
    public static String ofValue(StoredKey key) {
        byte[] one = new byte[BYTES];
        new DatasetDigest().mixValue(one, key);
        return HexFormat.of().formatHex(one);
    }

    private void mixValue(byte[] into, StoredKey key) {
        switch (key.encoding()) {
            case INT, EMBSTR, RAW -> {
                mixOrdered(into, intBytes(0));
                mixOrdered(into, key.string());
            }
            case SHORT_LIST, LIST -> {
                mixOrdered(into, intBytes(1));
                forEach(key, element -> mixOrdered(into, element.element()));
            }
            case NUMBER_SET, SHORT_SET, SET -> {
                mixOrdered(into, intBytes(2));
                forEach(key, member -> combine(into, member.element()));
            }
            case SHORT_SORTED_SET, SORTED_SET -> {
                mixOrdered(into, intBytes(3));
                forEach(
                        key,
                        member ->
                                combinePair(into, member.element(), Ascii.bytes(FloatText.shortForm(member.score()))));
            }
            case SHORT_HASH, HASH -> {
                mixOrdered(into, intBytes(4));
                forEach(key, field -> combinePair(into, field.element(), field.value()));
            }
            case SHORT_EXPIRING_HASH, EXPIRING_HASH -> {
                mixOrdered(into, intBytes(4));
                forEach(key, field -> combineField(into, field));
            }
            case STREAM -> {
                mixOrdered(into, intBytes(6));
                mixEntries(into, key.stream().entries());
            }
            case EXTENDED -> {
                mixOrdered(into, intBytes(5));
                mixOrdered(into, Ascii.bytes(key.typeName()));
                key.extendedFields().writeAll(new FieldBytes(sha1::update));
                mixOrdered(into, sha1.digest());
            }
        }
        if (key.hasExpiry()) {
            combine(into, HAS_EXPIRY);
        }
    }

    /// Hashes a stream's entries. Consumer groups are not part of the digest.
    private void mixEntries(byte[] into, StreamEntries entries) {
        while (entries.next()) {
            mixOrdered(into, Ascii.bytes(entries.id().toString().replace('-', '.')));
            entries.forEachField((field, value) -> {
                mixOrdered(into, field);
                mixOrdered(into, value);
            });
        }
    }

    private static void forEach(StoredKey key, Consumer<ElementIterator> visitor) {
        ElementIterator iterator = key.elements();
        while (iterator.next()) {
            visitor.accept(iterator);
        }
    }

    /// Adds an ordered pair to the digest. The order among pairs does not matter.
    private void combinePair(byte[] into, byte[] first, byte[] second) {
        combine(into, pair(first, second));
    }

    private byte[] pair(byte[] first, byte[] second) {
        byte[] pair = new byte[BYTES];
        mixOrdered(pair, first);
        mixOrdered(pair, second);
        return pair;
    }

    /// Adds a hash field to the digest. As in Redis 7.4, only the presence of a field TTL counts.
    private void combineField(byte[] into, ElementIterator field) {
        byte[] pair = pair(field.element(), field.value());
        if (field.time() != HashValue.NO_TTL) {
            combine(pair, FIELD_EXPIRES);
        }
        combine(into, pair);
    }

    private void mixOrdered(byte[] into, StoredString string) {
        byte[] piece = new byte[Math.min(string.length(), CHUNK_BYTES)];
        for (int at = 0; at < string.length(); at += piece.length) {
            int count = Math.min(piece.length, string.length() - at);
            string.copyOut(at, piece, 0, count);
            sha1.update(piece, 0, count);
        }
        mix(into, sha1.digest());
        System.arraycopy(sha1.digest(into), 0, into, 0, BYTES);
    }

    /// XORs the SHA-1 of the bytes into the digest, so the order of calls does not matter.
    private void combine(byte[] into, byte[] bytes) {
        mix(into, sha1.digest(bytes));
    }

    private static void mix(byte[] into, byte[] hash) {
        for (int i = 0; i < BYTES; i++) {
            into[i] ^= hash[i];
        }
    }

    /// Adds the bytes to the digest with [#combine], then hashes the digest again, so that the result depends on
    /// the order of calls.
    private void mixOrdered(byte[] into, byte[] bytes) {
        combine(into, bytes);
        System.arraycopy(sha1.digest(into), 0, into, 0, BYTES);
    }

    private static byte[] intBytes(int number) {
        return ByteBuffer.allocate(4).putInt(number).array();
    }
}
