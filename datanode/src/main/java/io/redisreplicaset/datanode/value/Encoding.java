package io.redisreplicaset.datanode.value;

/// The internal encodings of values, with the names that TYPE and OBJECT ENCODING report.
public enum Encoding {
    /// A string in canonical 64-bit integer form, stored as an integer.
    INT(0, "string", "int"),
    /// A string of up to [#MAX_EMBEDDED_BYTES] that has not been edited in place.
    EMBSTR(1, "string", "embstr"),
    /// A string that is too long for `embstr`, or was edited in place, as by APPEND.
    RAW(2, "string", "raw"),
    /// A list in a single listpack.
    SHORT_LIST(3, "list", "listpack"),
    /// A list in a tree of listpacks.
    LIST(4, "list", "quicklist"),
    /// A set of integers, stored as an intset.
    NUMBER_SET(5, "set", "intset"),
    SHORT_SET(6, "set", "listpack"),
    SET(7, "set", "hashtable"),
    SHORT_HASH(8, "hash", "listpack"),
    HASH(9, "hash", "hashtable"),
    SHORT_SORTED_SET(10, "zset", "listpack"),
    SORTED_SET(11, "zset", "skiplist"),
    STREAM(12, "stream", "stream"),
    /// A listpack hash with field TTLs.
    SHORT_EXPIRING_HASH(13, "hash", "listpackex"),
    /// A large hash with field TTLs.
    EXPIRING_HASH(14, "hash", "hashtable"),
    /// A value of any [ExtendedType], which has its own name for TYPE. This takes the last of the 16 codes.
    EXTENDED(15, "module", "raw");

    /// Redis embeds strings up to this length in their object; here it only decides what OBJECT ENCODING says.
    private static final int MAX_EMBEDDED_BYTES = 44;

    private static final Encoding[] ALL = values();

    private final int code;
    private final String type;
    private final String text;

    /// @param code the 4-bit number that is stored with each key to identify its encoding; must equal the enum ordinal
    Encoding(int code, String type, String text) {
        this.code = code;
        this.type = type;
        this.text = text;
    }

    /// The encoding of a newly set, non-integer string of this length.
    public static Encoding ofBytes(int length) {
        return length > MAX_EMBEDDED_BYTES ? RAW : EMBSTR;
    }

    /// Returns the encoding for a numeric code.
    ///
    /// @param code the 4-bit value stored with each key
    public static Encoding of(int code) {
        return ALL[code];
    }

    public int code() {
        return code;
    }

    public boolean isString() {
        return code <= RAW.code;
    }

    /// Whether this encodes a hash with field TTLs.
    public boolean hasFieldTtls() {
        return this == SHORT_EXPIRING_HASH || this == EXPIRING_HASH;
    }

    /// The name that TYPE returns, except for [#EXTENDED].
    public String type() {
        return type;
    }

    /// The name that OBJECT ENCODING returns.
    public String text() {
        return text;
    }
}
