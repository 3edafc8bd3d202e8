package io.redisreplicaset.datanode.value;

/// How a value is kept, in the words of TYPE and OBJECT ENCODING.
///
/// The words are those of Redis 7.0, and of 7.4 for what is newer. Some small values are packed here that are not
/// there: nobody is told.
public enum Encoding {
    /// A string that is the usual text of a whole number of 64 bits: kept as that.
    INT(0, "string", "int"),
    /// Bytes that were set whole, up to [#MOST_EMBEDDED_BYTES].
    EMBSTR(1, "string", "embstr"),
    /// Longer strings, and all that were edited in place.
    RAW(2, "string", "raw"),
    /// A list in one row.
    SHORT_LIST(3, "list", "quicklist"),
    /// A list in many rows.
    LIST(4, "list", "quicklist"),
    /// A set of whole numbers.
    NUMBER_SET(5, "set", "intset"),
    SHORT_SET(6, "set", "hashtable"),
    SET(7, "set", "hashtable"),
    SHORT_HASH(8, "hash", "listpack"),
    HASH(9, "hash", "hashtable"),
    SHORT_SORTED_SET(10, "zset", "listpack"),
    SORTED_SET(11, "zset", "skiplist"),
    STREAM(12, "stream", "stream"),
    /// A hash in a row, of which some fields expire.
    SHORT_EXPIRING_HASH(13, "hash", "listpackex"),
    /// A large hash of which some fields expire.
    EXPIRING_HASH(14, "hash", "hashtable");

    /// Redis embeds strings up to this length in their object; here it only decides what OBJECT ENCODING says.
    private static final int MOST_EMBEDDED_BYTES = 44;

    private static final Encoding[] ALL = values();

    private final int code;
    private final String type;
    private final String text;

    /// @param code what stands in a key's record: the place in this list, below 16
    Encoding(int code, String type, String text) {
        this.code = code;
        this.type = type;
        this.text = text;
    }

    /// Of a string that is set whole and is no number.
    public static Encoding ofBytes(int length) {
        return length > MOST_EMBEDDED_BYTES ? RAW : EMBSTR;
    }

    /// @param code what stands in a key's record
    public static Encoding of(int code) {
        return ALL[code];
    }

    public int code() {
        return code;
    }

    public boolean isString() {
        return code <= RAW.code;
    }

    /// Whether it is of a hash of which some fields expire.
    public boolean hasFieldTimes() {
        return this == SHORT_EXPIRING_HASH || this == EXPIRING_HASH;
    }

    /// What TYPE answers.
    public String type() {
        return type;
    }

    /// What OBJECT ENCODING answers.
    public String text() {
        return text;
    }
}
