package io.redisreplicaset.datanode.persistence.rdb;

/// The constants of the RDB format: opcodes, and the tags of length encodings. Those added after RDB version 7 are
/// taken from what released servers write.
///
/// @see <a href="https://rdb.fnordig.de/file_format.html">Redis RDB file format</a>, which covers versions up to 7
final class RdbOpcode {
    /// Types count up from 0 and opcodes down from 255, so an unknown byte up to this one is taken for a type.
    static final int MAX_TYPE = 127;

    /// Key metadata in Redis; the state of a slot import in Valkey.
    static final int KEY_METADATA = 243;

    static final int SLOT_INFO = 244;
    static final int LIBRARY = 245;
    static final int FUNCTION_PRE_RELEASE = 246;
    static final int MODULE_AUX = 247;
    static final int IDLE = 248;
    static final int FREQUENCY = 249;
    static final int AUX = 250;
    static final int DATABASE_SIZES = 251;
    static final int EXPIRE_MILLIS = 252;
    static final int EXPIRE_SECONDS = 253;
    static final int DATABASE = 254;
    static final int END = 255;

    /// The top two bits of an RDB length select its encoding. This value means that the length is in the byte's
    /// other six bits.
    static final int LENGTH_6_BITS = 0;

    static final int LENGTH_14_BITS = 1;
    static final int LENGTH_ENCODED = 3;

    /// The prefix byte that announces a 32-bit length in an RDB.
    static final int LENGTH_32_BITS = 0x80;

    static final int LENGTH_64_BITS = 0x81;

    /// Marks an RDB string that is stored as an 8-bit integer. The tag is in the low six bits of the string's first
    /// byte.
    static final int STRING_INT_8 = 0;

    static final int STRING_INT_16 = 1;
    static final int STRING_INT_32 = 2;
    static final int STRING_LZF = 3;

    private RdbOpcode() {}
}
