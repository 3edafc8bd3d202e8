package io.redisreplicaset.datanode.command.family.hashes;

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
import io.redisreplicaset.datanode.text.DecimalFraction;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.value.HashValue;
import java.math.BigDecimal;
import java.util.List;

/// HINCRBY and HINCRBYFLOAT. Both keep the field's TTL.
final class HashNumberCommands {
    private HashNumberCommands() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.HASH, "hincrby", 4, "2.0.0", "Adds an integer to a hash field.")
                .arguments("key field increment:integer")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .key(KeyUse.READS_AND_UPDATES)
                .prefetchesElement(2)
                .runs(HashNumberCommands::add));
        table.add(define(CommandGroup.HASH, "hincrbyfloat", 4, "2.6.0", "Adds a floating-point number to a hash field.")
                .arguments("key field increment:double")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .key(KeyUse.READS_AND_UPDATES)
                .prefetchesElement(2)
                .runs(HashNumberCommands::addFloat));
    }

    private static void add(Invocation in) {
        long amount = in.longArgument(3);
        HashValue present = in.hash(in.lookupWrite(1));
        byte[] value = HashCommands.get(in, present, 2);
        if (value != null && !DecimalText.isLong(value, 0, value.length)) {
            throw new ErrorReply("ERR hash value is not an integer");
        }
        long before = value == null ? 0 : DecimalText.parse(value, 0, value.length);
        long after = before + amount;
        if (((before ^ after) & (amount ^ after)) < 0) {
            throw new ErrorReply("ERR increment or decrement would overflow");
        }
        byte[] text = DecimalText.bytes(after);
        boolean wasExpired = HashCommands.replacesExpired(in, present, 2);
        put(in, text);
        in.changed();
        in.event(KeyspaceEvents.HASH, "hincrby", 1);
        in.reply().integer(after);
        if (wasExpired) {
            in.propagateInstead(HashCommands.HSET, in.bytes(1), in.bytes(2), text);
        }
    }

    private static void put(Invocation in, byte[] value) {
        byte[] field = in.bytes(2);
        HashCommands.change(in, hash -> hash.putKeepingTtl(field, 0, field.length, value, 0, value.length));
    }

    private static void addFloat(Invocation in) {
        byte[] amountText = in.bytes(3);
        if (DecimalFraction.isInfinite(amountText, amountText.length)) {
            throw new ErrorReply("ERR value is NaN or Infinity");
        }
        BigDecimal amount = DecimalFraction.parse(amountText, amountText.length);
        if (amount == null) {
            throw ErrorReply.notAFloat();
        }
        HashValue present = in.hash(in.lookupWrite(1));
        byte[] value = HashCommands.get(in, present, 2);
        BigDecimal before = value == null ? BigDecimal.ZERO : DecimalFraction.parse(value, value.length);
        if (before == null) {
            throw new ErrorReply("ERR hash value is not a float");
        }
        if (!DecimalFraction.isInRange(DecimalFraction.sum(before, amount))) {
            throw new ErrorReply("ERR increment would produce NaN or Infinity");
        }
        byte[] after = DecimalFraction.render(DecimalFraction.sum(before, amount));
        long time = present == null ? HashValue.NO_TTL : FieldTtls.of(in, present, 2);
        in.reply().bulk(after);
        put(in, after);
        in.changed();
        in.event(KeyspaceEvents.HASH, "hincrbyfloat", 1);
        // Propagate the result, not the increment, so that rounding cannot make replicas diverge.
        in.propagateInstead(HashCommands.HSET, in.bytes(1), in.bytes(2), after);
        if (time > HashValue.NO_TTL) {
            FieldTtls.propagate(in, time, List.of(in.bytes(2)));
        }
    }
}
