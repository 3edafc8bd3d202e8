package io.redisreplicaset.datanode.command.family.strings;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.keyspace.StoredString;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalFraction;
import io.redisreplicaset.datanode.text.DecimalText;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/// INCR, DECR, INCRBY, DECRBY and INCRBYFLOAT.
final class NumberCommands {
    private static final byte[] SET = Ascii.bytes("SET");
    private static final byte[] KEEP_TTL = Ascii.bytes("KEEPTTL");

    private NumberCommands() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.STRING, "incr", 2, "1.0.0", "Adds 1 to a key's integer value.")
                .arguments("key")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .key(KeyUse.READS_AND_UPDATES)
                .runs(in -> add(in, 1)));
        table.add(define(CommandGroup.STRING, "decr", 2, "1.0.0", "Subtracts 1 from a key's integer value.")
                .arguments("key")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .key(KeyUse.READS_AND_UPDATES)
                .runs(in -> add(in, -1)));
        table.add(define(CommandGroup.STRING, "incrby", 3, "1.0.0", "Adds an amount to a key's integer value.")
                .arguments("key increment:integer")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .key(KeyUse.READS_AND_UPDATES)
                .runs(in -> add(in, in.longArgument(2))));
        table.add(define(CommandGroup.STRING, "decrby", 3, "1.0.0", "Subtracts an amount from a key's integer value.")
                .arguments("key decrement:integer")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .key(KeyUse.READS_AND_UPDATES)
                .runs(NumberCommands::decrBy));
        table.add(
                define(CommandGroup.STRING, "incrbyfloat", 3, "2.6.0", "Adds a floating-point number to a key's value.")
                        .arguments("key increment:double")
                        .complexity("O(1)")
                        .flags(WRITE, DENYOOM, FAST)
                        .key(KeyUse.READS_AND_UPDATES)
                        .runs(NumberCommands::incrByFloat));
    }

    private static void decrBy(Invocation in) {
        long amount = in.longArgument(2);
        if (amount == Long.MIN_VALUE) {
            throw new ErrorReply("ERR decrement would overflow");
        }
        add(in, -amount);
    }

    private static void add(Invocation in, long amount) {
        StoredKey key = in.lookupWrite(1);
        long before = number(Invocation.string(key));
        long after = before + amount;
        if (((before ^ after) & (amount ^ after)) < 0) {
            throw new ErrorReply("ERR increment or decrement would overflow");
        }
        if (key != null && in.database().strings().replaceNumber(key, after)) {
            in.touched(1);
        } else {
            in.set(1, after);
        }
        in.changed();
        in.event(KeyspaceEvents.STRING, "incrby", 1);
        in.reply().integer(after);
    }

    static long number(@Nullable StoredString value) {
        if (value == null) {
            return 0;
        }
        if (value.isNumber()) {
            return value.number();
        }
        // A string changed by APPEND or SETRANGE is stored as raw bytes but may still be a number, so parse it.
        byte[] text = value.length() > DecimalText.MAX_LENGTH ? new byte[0] : value.bytes();
        if (!DecimalText.isLong(text, 0, text.length)) {
            throw ErrorReply.notAnInteger();
        }
        return DecimalText.parse(text, 0, text.length);
    }

    private static void incrByFloat(Invocation in) {
        StoredString value = Invocation.string(in.lookupWrite(1));
        BigDecimal before = value == null ? BigDecimal.ZERO : finite(value.bytes(), value.length());
        BigDecimal amount = finite(in.bytes(2), in.request().length(2));
        // Check for infinity only after parsing both operands, so that "not a valid float" takes precedence.
        if (before == null || amount == null || !DecimalFraction.isInRange(DecimalFraction.sum(before, amount))) {
            throw new ErrorReply("ERR increment would produce NaN or Infinity");
        }
        byte[] after = DecimalFraction.render(DecimalFraction.sum(before, amount));
        in.reply().bulk(after);
        in.setText(1, after);
        in.changed();
        in.event(KeyspaceEvents.STRING, "incrbyfloat", 1);
        // Propagate the result, not the increment, so that replicas cannot round differently.
        in.propagateInstead(SET, in.bytes(1), after, KEEP_TTL);
    }

    /// Parses an operand of INCRBYFLOAT.
    ///
    /// @return null for infinity, which the caller rejects with a different error than invalid text
    static @Nullable BigDecimal finite(byte[] bytes, int length) {
        BigDecimal number = DecimalFraction.parse(bytes, length);
        if (number == null && !DecimalFraction.isInfinite(bytes, length)) {
            throw ErrorReply.notAFloat();
        }
        return number;
    }
}
