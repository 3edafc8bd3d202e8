package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.modules.AbsentFeature;
import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Parses a key and its value. The caller first sets the database and expiry time, which precede the key in the RDB.
final class EntryRecord implements RdbRecord {
    /// Key names in error messages are truncated to this length.
    private static final int MAX_SHOWN_CHARACTERS = 128;

    private final RdbVisitor visitor;
    private @Nullable RdbType type;
    private int typeByte;
    private long typeOffset;
    private int database;
    private long expireAtMillis = RdbVisitor.NEVER;
    private final Map<RdbType, ValueDecoder> decoders = new EnumMap<>(RdbType.class);
    private final RdbString key = new RdbString();
    private byte[] keyBuffer = new byte[64];
    private @Nullable RdbRecord value;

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

    /// Sets the next value's type from its RDB type byte.
    ///
    /// @param offset the position of the type byte in the snapshot
    void type(int typeByte, int version, long offset) {
        type = RdbType.of(typeByte, version);
        this.typeByte = typeByte;
        typeOffset = offset;
    }

    @Override
    public Token begin() {
        value = null;
        return Token.STRING;
    }

    @Override
    public Token take(RdbInput in) throws RdbFormatException {
        RdbRecord present = value;
        if (present != null) {
            return present.take(in);
        }
        keyBuffer = key.copyOf(in.string(), keyBuffer);
        present = valueRecord();
        expireAtMillis = RdbVisitor.NEVER;
        value = present;
        return present.begin();
    }

    private RdbRecord valueRecord() throws RdbFormatException {
        RdbType known = type;
        if (known == null) {
            throw refusal("an unknown kind of value");
        }
        ValueDecoder decoder = decoders.get(known);
        if (decoder == null) {
            decoder = ValueFormats.decoderOf(known, visitor);
            if (decoder == null) {
                return skip(known);
            }
            decoders.put(known, decoder);
        }
        decoder.key(database, key, expireAtMillis);
        decoder.typeOffset = typeOffset;
        return decoder;
    }

    /// Returns the record that skips an unsupported value, if its end can be found and the visitor allows it.
    private RdbRecord skip(RdbType unsupported) throws RdbFormatException {
        if (unsupported == RdbType.ARRAY) {
            visitor.unsupported(refusal("an array, but " + AbsentFeature.ARRAYS.refusal()));
            return new ArrayRecord();
        }
        throw refusal("a " + unsupported.typeName());
    }

    private RdbFormatException refusal(String what) {
        return new RdbFormatException(typeOffset, ValueFormats.EXPECTED_TYPE, describe(database, key, what, typeByte));
    }

    /// Names a key and its value in a message.
    static String describe(int database, RdbString key, String what, int typeByte) {
        return describe(database, key) + ", " + what + " (type " + typeByte + ")";
    }

    /// Names a key in a message.
    static String describe(int database, RdbString key) {
        String text = key.text();
        String shown = text.length() <= MAX_SHOWN_CHARACTERS ? text : text.substring(0, MAX_SHOWN_CHARACTERS) + "…";
        return "key '" + shown + "' of database " + database;
    }
}
