package io.redisreplicaset.datanode.command.family.strings;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.ExpireTime;
import io.redisreplicaset.datanode.command.family.shared.KeyDeletion;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalFraction;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// INCREX: changes a counter within bounds and sets its TTL, as a rate limiter does. It is propagated as SET.
final class IncrexCommand {

    private IncrexCommand() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.STRING, "increx", -2, "8.8.0", "Adds to a number within bounds, and sets a TTL.")
                .arguments("""
                        key [increment(BYFLOAT=float:double|BYINT=integer:integer)] [SATURATE]
                        [LBOUND=lowerbound] [UBOUND=upperbound]
                        [expiration(EX=seconds:integer|PX=milliseconds:integer|EXAT=unix-time-seconds:unix-time|
                        PXAT=unix-time-milliseconds:unix-time|PERSIST)] [ENX]
                        """)
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .key(KeyUse.READS_AND_UPDATES)
                .runs(IncrexCommand::run));
    }

    private static void run(Invocation in) {
        IncrexOptions options = new IncrexOptions(in);
        CounterType type = options.type();
        StoredKey key = in.lookupWrite(1);
        BigDecimal before = type.read(Invocation.string(key));
        BigDecimal after = options.apply(before);
        if (after == null) {
            reply(in, type, before, BigDecimal.ZERO);
            return;
        }
        BigDecimal applied = type.sum(after, before.negate());
        if (!type.holds(after) || !type.holds(applied)) {
            throw new ErrorReply(
                    "ERR applied increment would " + (type == CounterType.INTEGER ? "overflow" : "be Infinity"));
        }
        reply(in, type, after, applied);
        long expireAt = options.expireAt(key != null && key.hasExpiry());
        if (expireAt < 0 || !ExpireTime.isPast(in, expireAt)) {
            store(in, type, after, expireAt);
        } else if (key != null) {
            KeyDeletion.run(in, key, Directives.LAZY_EXPIRE);
        }
    }

    private static void reply(Invocation in, CounterType type, BigDecimal value, BigDecimal applied) {
        in.reply().array(2);
        type.reply(in.reply(), value);
        type.reply(in.reply(), applied);
    }

    private static void store(Invocation in, CounterType type, BigDecimal value, long expireAt) {
        if (expireAt >= 0) {
            in.database().reserveExpiries(1);
        }
        byte[] text = DecimalFraction.render(value);
        if (type == CounterType.INTEGER) {
            in.set(1, value.longValueExact());
            in.event(KeyspaceEvents.STRING, "incrby", 1);
        } else {
            in.setText(1, text);
            in.event(KeyspaceEvents.STRING, "incrbyfloat", 1);
        }
        in.changed();
        byte[] name = in.bytes(1);
        StoredKey key = Objects.requireNonNull(in.database().find(name));
        if (expireAt >= 0) {
            in.database().expireAt(key, expireAt);
            in.event(KeyspaceEvents.GENERIC, "expire", 1);
        } else if (expireAt == StoredKey.NO_EXPIRY && in.database().persist(key)) {
            in.event(KeyspaceEvents.GENERIC, "persist", 1);
        }
        List<byte[]> words = new ArrayList<>(List.of(Ascii.bytes("SET"), name, text));
        words.addAll(List.of(SetOptions.expiryOption(expireAt)));
        in.propagateInstead(words.toArray(byte[][]::new));
    }
}
