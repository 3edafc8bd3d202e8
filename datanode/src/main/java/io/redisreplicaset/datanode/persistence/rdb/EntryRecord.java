package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Parses a key and its value. The caller first sets the database and expiry time, which precede the key in the RDB.
final class EntryRecord implements RdbRecord {
    /// Key names in error messages are truncated to this length.
    private static final int MAX_SHOWN_CHARACTERS = 128;

    private final RdbVisitor visitor;
    private RdbType type = RdbType.STRING;
    private long typeOffset;
    private int database;
    private long expireAtMillis = RdbVisitor.NEVER;
    private final Map<RdbType, ValueDecoder> decoders = new EnumMap<>(RdbType.class);
    private final RdbString key = new RdbString();
    private byte[] keyBuffer = new byte[64];
    private @Nullable ValueDecoder decoder;

    EntryRecord(RdbVisitor visitor) {
        this.visitor = visitor;
    }

    void database(int index) {
        database = index;
    }

    /// Sets the expiry time of the next entry only.
    void expireAt(long unixMillis) {
        expireAtMillis = unixMillis;
    }

    /// @param offset the position of the type byte in the snapshot
    void type(RdbType itsType, long offset) {
        type = itsType;
        typeOffset = offset;
    }

    @Override
    public Token begin() {
        decoder = null;
        return Token.STRING;
    }

    @Override
    public Token take(RdbInput in) throws RdbFormatException {
        ValueDecoder present = decoder;
        if (present != null) {
            return present.take(in);
        }
        keyBuffer = key.copyOf(in.string(), keyBuffer);
        present = decoderOfType();
        present.key(database, key, expireAtMillis);
        expireAtMillis = RdbVisitor.NEVER;
        decoder = present;
        return present.begin();
    }

    private ValueDecoder decoderOfType() throws RdbFormatException {
        ValueDecoder found = decoders.get(type);
        if (found == null) {
            found = ValueFormats.decoderOf(type, visitor);
            if (found == null) {
                throw new RdbFormatException(
                        typeOffset,
                        "a supported value type (" + ValueFormats.SUPPORTED_TYPES + ")",
                        "key '" + shownKey() + "' of database " + database + ", a " + type.typeName() + " (type "
                                + type.number() + ")");
            }
            decoders.put(type, found);
        }
        return found;
    }

    private String shownKey() {
        String text = key.text();
        return text.length() <= MAX_SHOWN_CHARACTERS ? text : text.substring(0, MAX_SHOWN_CHARACTERS) + "…";
    }
}
