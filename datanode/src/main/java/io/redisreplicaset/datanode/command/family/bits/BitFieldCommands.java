package io.redisreplicaset.datanode.command.family.bits;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.keyspace.StoredString;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// BITFIELD and BITFIELD_RO: integers of any width at any bit offset of a string.
final class BitFieldCommands {
    /// An unaligned 64-bit field spans nine bytes.
    private static final int WINDOW_BYTES = 9;

    /// The maximum size of an integer reply, including RESP framing.
    private static final int REPLIED_BYTES = DecimalText.MAX_LENGTH + 3;

    private BitFieldCommands() {}

    private enum Action {
        GET,
        SET,
        INCRBY
    }

    /// One GET, SET or INCRBY operation of a BITFIELD request.
    ///
    /// @param first the field's bit offset
    /// @param number the value to set, or the increment
    private record Step(Action action, BitField field, long first, long number, BitField.Overflow overflow) {
        long last() {
            return first + field.bits() - 1;
        }

        /// The field's new value; null on overflow in FAIL mode.
        @Nullable
        Long after(long before) {
            return action == Action.SET ? field.sum(number, 0, overflow) : field.sum(before, number, overflow);
        }
    }

    static void register(CommandTable table) {
        table.add(define(
                        CommandGroup.BITMAP,
                        "bitfield",
                        -2,
                        "3.2.0",
                        "Reads, sets and increments integers of any bit width in a string.")
                .arguments("""
                        key [operation(GET=get-block(encoding offset:integer)|
                        write([OVERFLOW=overflow-block(WRAP|SAT|FAIL)] write-operation(SET=set-block(encoding
                        offset:integer value:integer)|INCRBY=incrby-block(encoding offset:integer
                        increment:integer))))...]
                        """)
                .complexity("O(1)")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.READS_AND_UPDATES)
                .keyUseBy(BitFieldCommands::keyUse)
                .runs(in -> run(in, true)));
        table.add(define(
                        CommandGroup.BITMAP,
                        "bitfield_ro",
                        -2,
                        "6.0.0",
                        "Reads integers of any bit width from a string.")
                .arguments("key [GET=get-block(encoding offset:integer)...!]")
                .complexity("O(1)")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .runs(in -> run(in, false)));
    }

    // ---- Parsing BITFIELD operations

    private static List<Step> parse(Invocation in) {
        List<Step> steps = new ArrayList<>();
        BitField.Overflow overflow = BitField.Overflow.WRAP;
        int at = 2;
        while (at < in.count()) {
            int remaining = in.count() - at - 1;
            if (in.is(at, "overflow") && remaining >= 1) {
                overflow = overflow(in, at + 1);
                at += 2;
                continue;
            }
            Action action = action(in, at, remaining);
            BitField field = field(in, at + 1);
            long first = offset(in, at + 2, field);
            long number = action == Action.GET ? 0 : in.longArgument(at + 3);
            steps.add(new Step(action, field, first, number, overflow));
            at += action == Action.GET ? 3 : 4;
        }
        return steps;
    }

    private static BitField.Overflow overflow(Invocation in, int index) {
        return switch (Ascii.lowerCase(in.text(index))) {
            case "wrap" -> BitField.Overflow.WRAP;
            case "sat" -> BitField.Overflow.SAT;
            case "fail" -> BitField.Overflow.FAIL;
            default -> throw new ErrorReply("ERR Invalid OVERFLOW type specified");
        };
    }

    private static Action action(Invocation in, int index, int remaining) {
        if (in.is(index, "get") && remaining >= 2) {
            return Action.GET;
        }
        if (in.is(index, "set") && remaining >= 3) {
            return Action.SET;
        }
        if (in.is(index, "incrby") && remaining >= 3) {
            return Action.INCRBY;
        }
        throw ErrorReply.syntax();
    }

    private static BitField field(Invocation in, int index) {
        byte[] text = in.bytes(index);
        boolean isSigned = text.length > 0 && text[0] == 'i';
        boolean isKnown = isSigned || (text.length > 0 && text[0] == 'u');
        if (isKnown && DecimalText.isLong(text, 1, text.length - 1)) {
            long bits = DecimalText.parse(text, 1, text.length - 1);
            if (bits >= 1 && bits <= (isSigned ? 64 : 63)) {
                return new BitField(isSigned, (int) bits);
            }
        }
        throw new ErrorReply("ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but"
                + " i64 is.");
    }

    /// Parses a field's offset: either a bit offset, or `#n` for n times the field width.
    private static long offset(Invocation in, int index, BitField field) {
        byte[] text = in.bytes(index);
        int digitsAt = text.length > 0 && text[0] == '#' ? 1 : 0;
        if (!DecimalText.isLong(text, digitsAt, text.length - digitsAt)) {
            throw BitCommands.badOffset();
        }
        long offset = DecimalText.parse(text, digitsAt, text.length - digitsAt);
        if (digitsAt == 1) {
            if (offset > Long.MAX_VALUE / field.bits()) {
                throw BitCommands.badOffset();
            }
            offset *= field.bits();
        }
        return BitCommands.checkedOffset(in, offset);
    }

    // ---- Running BITFIELD operations on the string

    private static void run(Invocation in, boolean mayWrite) {
        List<Step> steps = parse(in);
        long lastWritten = -1;
        for (Step step : steps) {
            lastWritten = step.action == Action.GET ? lastWritten : Math.max(lastWritten, step.last());
        }
        if (lastWritten < 0) {
            StoredString value = Invocation.string(in.lookupRead(1));
            in.reply().array(steps.size());
            steps.forEach(step -> in.reply().integer(step.field.read(window(value, step), (int) step.first & 7)));
            return;
        }
        if (!mayWrite) {
            throw new ErrorReply("ERR BITFIELD_RO only supports the GET subcommand");
        }
        StoredKey before = in.lookupWrite(1);
        StoredString valueBefore = Invocation.string(before);
        boolean grows = valueBefore == null || lastWritten / 8 >= valueBefore.length();
        in.reply().reserve((steps.size() + 1L) * REPLIED_BYTES);
        StoredKey key = BitCommands.withBit(in, before, lastWritten);
        in.reply().array(steps.size());
        int changes = 0;
        for (Step step : steps) {
            changes += execute(in, key, step) ? 1 : 0;
        }
        // If BITFIELD grew the string, replicate the command even if no field changed. Redis does not do this when
        // every operation fails, so its replicas end up with a shorter string.
        if (changes > 0 || grows) {
            in.touched(1);
            in.event(KeyspaceEvents.STRING, "setbit", 1);
            in.changed(Math.max(1, changes));
        }
    }

    /// Runs one BITFIELD operation, writes its reply, and returns whether the string was modified.
    private static boolean execute(Invocation in, StoredKey key, Step step) {
        byte[] window = window(key.string(), step);
        int first = (int) step.first & 7;
        long before = step.field.read(window, first);
        if (step.action == Action.GET) {
            in.reply().integer(before);
            return false;
        }
        Long after = step.after(before);
        if (after == null) {
            in.reply().nil();
            return false;
        }
        in.reply().integer(step.action == Action.SET ? before : after);
        if (after == before) {
            return false;
        }
        step.field.write(window, first, after);
        int from = (int) (step.first / 8);
        int bytes = (int) (step.last() / 8) + 1 - from;
        in.database().strings().write(key, from, window, 0, bytes);
        return true;
    }

    /// Copies the bytes that contain a field, zero-padded past the end of the string.
    private static byte[] window(@Nullable StoredString value, Step step) {
        byte[] window = new byte[WINDOW_BYTES];
        long from = step.first / 8;
        int length = value == null ? 0 : value.length();
        if (value != null && from < length) {
            value.copyOut((int) from, window, 0, (int) Math.min(WINDOW_BYTES, length - from));
        }
        return window;
    }

    /// The key access that a BITFIELD request needs: read-only if it has only GET and OVERFLOW operations.
    private static KeyUse keyUse(Request request) {
        int i = 2;
        while (i < request.count()) {
            int left = request.count() - i - 1;
            if (request.is(i, "get") && left >= 2) {
                i += 3;
            } else if (request.is(i, "overflow") && left >= 1) {
                i += 2;
            } else {
                return KeyUse.READS_AND_UPDATES;
            }
        }
        return KeyUse.READS;
    }
}
