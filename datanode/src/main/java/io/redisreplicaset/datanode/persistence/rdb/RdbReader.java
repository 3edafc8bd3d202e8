package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import java.nio.charset.StandardCharsets;

/// An incremental RDB parser. Accepts chunks of any size from a file or socket and reads one record at a time.
///
/// ```
///   MAGIC -> RECORDS -> CHECKSUM -> OVER
///                '------------------^      versions before 5 have no checksum
/// ```
/// Reads the RDB versions of Redis (1 to 14) and Valkey (1 to 11, and 80). An unsupported record is rejected with an
/// error that names it; records that no key depends on are skipped.
///
/// @see <a href="https://rdb.fnordig.de/file_format.html">Redis RDB file format</a>
public final class RdbReader {
    /// The result of one parsing step.
    public enum Progress {
        /// A record was read; the buffered input may contain more.
        RECORD,
        /// The parser needs more input.
        NEEDS_INPUT,
        /// The snapshot is complete. Any further input is left unread.
        OVER
    }

    /// Highest version of the format that Redis writes.
    public static final int MAX_REDIS_VERSION = 14;

    static final int VALKEY_VERSION = 80;

    private static final String REDIS_MAGIC = "REDIS";
    private static final String VALKEY_MAGIC = "VALKEY";
    private static final int MAGIC_LENGTH = 9;
    private static final int FIRST_VERSION_WITH_CHECKSUM = 5;
    private static final int FIRST_VERSION_WITH_KEY_METADATA = 13;
    private static final int MAX_DATABASES = 1 << 20;
    private static final int MILLIS_PER_SECOND = 1000;

    private enum Phase {
        MAGIC,
        RECORDS,
        CHECKSUM,
        OVER
    }

    private final RdbInput in;
    private final RdbVisitor visitor;
    private final boolean checksChecksum;
    private final EntryRecord entry;
    private final AuxRecord aux;
    private final LibraryRecord library;
    private final ModuleAuxRecord moduleAux;
    private final KeyMetadataRecord keyMetadata;
    private final NumbersRecord database = new NumbersRecord(Token.LENGTH, 1, this::select);
    private final NumbersRecord sizes;
    private final NumbersRecord expireSeconds;
    private final NumbersRecord expireMillis;
    private final NumbersRecord idle;
    private final NumbersRecord frequency;
    private final NumbersRecord slotInfo = new NumbersRecord(Token.LENGTH, 3, RdbReader::drop);

    private Phase phase = Phase.MAGIC;
    private RdbRecord record;

    /// The token that the current record needs next; [Token#END] between records.
    private Token expected = Token.END;

    private int version;
    private long expectedChecksum;

    /// @param checksChecksum whether to verify the checksum, if present: `rdbchecksum`
    public RdbReader(RdbVisitor visitor, boolean checksChecksum) {
        this.in = new RdbInput(visitor::reserveHeap);
        this.visitor = visitor;
        this.checksChecksum = checksChecksum;
        this.entry = new EntryRecord(visitor);
        this.aux = new AuxRecord(visitor);
        this.moduleAux = new ModuleAuxRecord(visitor);
        this.keyMetadata = new KeyMetadataRecord(visitor);
        this.library = new LibraryRecord(visitor::library);
        this.sizes = new NumbersRecord(Token.LENGTH, 2, numbers -> visitor.sizes(numbers[0], numbers[1]));
        this.expireSeconds =
                new NumbersRecord(Token.FIXED_4, 1, numbers -> entry.expireAt(numbers[0] * MILLIS_PER_SECOND));
        this.expireMillis = new NumbersRecord(Token.FIXED_8, 1, numbers -> entry.expireAt(numbers[0]));
        this.idle = new NumbersRecord(Token.LENGTH, 1, numbers -> visitor.idle(numbers[0]));
        this.frequency = new NumbersRecord(Token.BYTE, 1, numbers -> visitor.frequency((int) numbers[0]));
        this.record = entry;
    }

    /// Supplies more input after [#advance] has asked for it. The bytes are copied, so the caller may reuse the array.
    public void feed(byte[] bytes, int offset, int length) {
        in.feed(bytes, offset, length);
    }

    /// Reads one record, or as much of it as has arrived.
    ///
    /// @throws RdbFormatException if the data is corrupt or unsupported; the caller must stop reading
    public Progress advance() throws RdbFormatException {
        boolean isComplete = switch (phase) {
            case MAGIC -> readMagic();
            case RECORDS -> readRecord();
            case CHECKSUM -> readChecksum();
            case OVER -> true;
        };
        if (phase == Phase.OVER) {
            return Progress.OVER;
        }
        return isComplete ? Progress.RECORD : Progress.NEEDS_INPUT;
    }

    /// Feeds these bytes and parses as far as possible.
    ///
    /// @return [Progress#NEEDS_INPUT] or [Progress#OVER]
    public Progress readAll(byte[] bytes, int offset, int length) throws RdbFormatException {
        feed(bytes, offset, length);
        Progress progress = advance();
        while (progress == Progress.RECORD) {
            progress = advance();
        }
        return progress;
    }

    /// The number of bytes parsed so far.
    public long offset() {
        return in.offset();
    }

    /// Signals the end of the input.
    ///
    /// @throws RdbFormatException if the snapshot is truncated
    public void endOfBytes() throws RdbFormatException {
        if (phase != Phase.OVER) {
            throw new RdbFormatException(in.offset(), "more bytes (" + missing() + ")", "the end");
        }
    }

    private String missing() {
        return switch (phase) {
            case MAGIC -> "a snapshot begins with REDIS or VALKEY and a version";
            case RECORDS -> expected == Token.END ? "the next record, or the end record" : "the rest of a record";
            case CHECKSUM -> "the checksum of 8 bytes";
            case OVER -> "nothing";
        };
    }

    private boolean readMagic() throws RdbFormatException {
        byte[] magic = in.readRaw(MAGIC_LENGTH);
        if (magic.length == 0) {
            return false;
        }
        String text = new String(magic, StandardCharsets.ISO_8859_1);
        version = versionOf(text);
        phase = Phase.RECORDS;
        return true;
    }

    private static int versionOf(String magic) throws RdbFormatException {
        boolean isValkey = magic.startsWith(VALKEY_MAGIC);
        if (!isValkey && !magic.startsWith(REDIS_MAGIC)) {
            throw new RdbFormatException(
                    0, "a snapshot, which begins with REDIS or VALKEY", "'" + printable(magic) + "'");
        }
        String digits = magic.substring(isValkey ? VALKEY_MAGIC.length() : REDIS_MAGIC.length());
        int version = digits.chars().allMatch(Character::isDigit) ? Integer.parseInt(digits) : 0;
        boolean isKnown = isValkey ? version == VALKEY_VERSION : version >= 1 && version <= MAX_REDIS_VERSION;
        if (!isKnown) {
            throw new RdbFormatException(
                    0, "version 1 to " + MAX_REDIS_VERSION + " of Redis or 80 of Valkey", "'" + printable(magic) + "'");
        }
        return version;
    }

    private static String printable(String text) {
        return text.replaceAll("[^\\x20-\\x7e]", ".");
    }

    private boolean readRecord() throws RdbFormatException {
        if (expected == Token.END) {
            long opcodeOffset = in.offset();
            if (!in.read(Token.BYTE)) {
                return false;
            }
            int opcode = (int) in.number();
            if (opcode == RdbOpcode.END) {
                endOfRecords();
                return true;
            }
            record = recordOf(opcode, opcodeOffset);
            expected = record.begin();
        }
        while (expected != Token.END) {
            if (!in.read(expected)) {
                return false;
            }
            expected = record.take(in);
        }
        return true;
    }

    private RdbRecord recordOf(int opcode, long offset) throws RdbFormatException {
        return switch (opcode) {
            case RdbOpcode.AUX -> aux;
            case RdbOpcode.DATABASE -> database;
            case RdbOpcode.DATABASE_SIZES -> sizes;
            case RdbOpcode.EXPIRE_SECONDS -> expireSeconds;
            case RdbOpcode.EXPIRE_MILLIS -> expireMillis;
            case RdbOpcode.IDLE -> idle;
            case RdbOpcode.FREQUENCY -> frequency;
            case RdbOpcode.SLOT_INFO -> slotInfo;
            case RdbOpcode.MODULE_AUX -> moduleAux;
            case RdbOpcode.LIBRARY -> library;
            case RdbOpcode.FUNCTION_PRE_RELEASE ->
                throw unsupported("a function of a pre-release of Redis 7.0", offset);
            case RdbOpcode.KEY_METADATA -> {
                if (version < FIRST_VERSION_WITH_KEY_METADATA || version == VALKEY_VERSION) {
                    throw unsupported("the state of a cluster's slot import", offset);
                }
                yield keyMetadata;
            }
            default -> {
                if (opcode > RdbOpcode.MAX_TYPE) {
                    throw unsupported(RdbInput.hex(opcode), offset);
                }
                entry.type(opcode, version, offset);
                yield entry;
            }
        };
    }

    private static RdbFormatException unsupported(String record, long offset) {
        return new RdbFormatException(offset, "a supported opcode or value type", record);
    }

    private void select(long[] numbers) throws RdbFormatException {
        long index = numbers[0];
        if (index < 0 || index > MAX_DATABASES) {
            throw new RdbFormatException(
                    in.offset(), "a database from 0 to " + MAX_DATABASES, Long.toUnsignedString(index));
        }
        entry.database((int) index);
        visitor.database((int) index);
    }

    private static void drop(long[] numbers) {
        // Slot information sizes per-slot hash tables, which this server lacks.
    }

    private void endOfRecords() {
        expectedChecksum = in.checksum();
        phase = version < FIRST_VERSION_WITH_CHECKSUM ? Phase.OVER : Phase.CHECKSUM;
    }

    private boolean readChecksum() throws RdbFormatException {
        long checksumOffset = in.offset();
        if (!in.read(Token.FIXED_8)) {
            return false;
        }
        // A checksum of zero means that the writer did not compute one.
        if (in.number() != 0 && in.number() != expectedChecksum && checksChecksum) {
            throw new RdbFormatException(
                    checksumOffset,
                    "checksum " + Long.toHexString(expectedChecksum),
                    Long.toHexString(in.number()) + ": CRC error, the bytes before it are damaged");
        }
        in.string().clear();
        phase = Phase.OVER;
        return true;
    }
}
