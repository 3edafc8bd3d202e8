package io.redisreplicaset.datanode.command.family.hashes;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.family.shared.ElementRemoval;
import io.redisreplicaset.datanode.command.family.shared.ElementScan;
import io.redisreplicaset.datanode.command.family.shared.RandomElements;
import io.redisreplicaset.datanode.command.family.shared.RandomElements.Drawn;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.value.HashValue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The basic hash commands, such as HSET, HGET and HDEL.
public final class HashCommands {
    static final byte[] HSET = Ascii.bytes("HSET");

    private HashCommands() {}

    public static void register(CommandTable table) {
        table.add(define(CommandGroup.HASH, "hset", -4, "2.0.0", "Sets one or more hash fields.")
                .arguments("key data(field value)...")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .readsArgumentsInPlace()
                .key(KeyUse.UPDATES)
                .prefetchesElement(2)
                .runs(in -> in.reply().integer(setAll(in))));
        table.add(define(CommandGroup.HASH, "hmset", -4, "2.0.0", "Sets one or more hash fields; superseded by HSET.")
                .arguments("key data(field value)...")
                .complexity("O(N)")
                .deprecated("4.0.0", "HSET")
                .flags(WRITE, DENYOOM, FAST)
                .readsArgumentsInPlace()
                .key(KeyUse.UPDATES)
                .prefetchesElement(2)
                .runs(in -> {
                    long _ = setAll(in);
                    in.reply().ok();
                }));
        table.add(define(CommandGroup.HASH, "hsetnx", 4, "2.0.0", "Sets a hash field unless it exists.")
                .arguments("key field value")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .key(KeyUse.ADDS)
                .prefetchesElement(2)
                .runs(HashCommands::setIfNone));
        table.add(define(CommandGroup.HASH, "hget", 3, "2.0.0", "Reads one hash field.")
                .arguments("key field")
                .complexity("O(1)")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .prefetchesElement(2)
                .runs(in -> in.reply().bulkOrNil(get(in, in.hash(in.lookupRead(1)), 2))));
        table.add(define(CommandGroup.HASH, "hmget", -3, "2.0.0", "Reads several hash fields.")
                .arguments("key field...")
                .complexity("O(N)")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .prefetchesElement(2)
                .readsArgumentsInPlace()
                .runs(HashCommands::getSome));
        table.add(define(CommandGroup.HASH, "hdel", -3, "2.0.0", "Deletes fields.")
                .arguments("key field...")
                .complexity("O(N)")
                .flags(WRITE, FAST, FREES_MEMORY)
                .key(KeyUse.REMOVES)
                .prefetchesElement(2)
                .readsArgumentsInPlace()
                .runs(HashCommands::delete));
        table.add(define(CommandGroup.HASH, "hlen", 2, "2.0.0", "Counts the fields of a hash.")
                .arguments("key")
                .complexity("O(1)")
                .flags(READONLY, FAST)
                .key(KeyUse.INSPECTS)
                .runs(in -> {
                    HashValue hash = in.hash(in.lookupRead(1));
                    in.reply().integer(hash == null ? 0 : hash.liveCount());
                }));
        table.add(define(CommandGroup.HASH, "hstrlen", 3, "3.2.0", "Returns the size of a hash field's value in bytes.")
                .arguments("key field")
                .complexity("O(1)")
                .flags(READONLY, FAST)
                .key(KeyUse.INSPECTS)
                .prefetchesElement(2)
                .runs(in -> {
                    byte[] value = get(in, in.hash(in.lookupRead(1)), 2);
                    in.reply().integer(value == null ? 0 : value.length);
                }));
        table.add(define(CommandGroup.HASH, "hexists", 3, "2.0.0", "Checks whether a hash has a field.")
                .arguments("key field")
                .complexity("O(1)")
                .flags(READONLY, FAST)
                .key(KeyUse.INSPECTS)
                .prefetchesElement(2)
                .runs(in -> in.reply().integer(get(in, in.hash(in.lookupRead(1)), 2) == null ? 0 : 1)));
        table.add(define(CommandGroup.HASH, "hkeys", 2, "2.0.0", "Lists the field names of a hash.")
                .arguments("key")
                .complexity("O(N)")
                .hints("nondeterministic_output_order")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(in -> all(in, true, false)));
        table.add(define(CommandGroup.HASH, "hvals", 2, "2.0.0", "Lists the values of a hash.")
                .arguments("key")
                .complexity("O(N)")
                .hints("nondeterministic_output_order")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(in -> all(in, false, true)));
        table.add(define(CommandGroup.HASH, "hgetall", 2, "2.0.0", "Lists the fields of a hash with their values.")
                .arguments("key")
                .complexity("O(N)")
                .hints("nondeterministic_output_order")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(in -> all(in, true, true)));
        table.add(define(CommandGroup.HASH, "hscan", -3, "2.8.0", "Returns the next batch of hash fields for a cursor.")
                .arguments("key cursor:integer [MATCH=pattern:pattern] [COUNT=count:integer] [NOVALUES@7.4.0]")
                .complexity("O(1)")
                .hints("nondeterministic_output")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(HashCommands::scan));
        table.add(define(CommandGroup.HASH, "hrandfield", -2, "6.2.0", "Picks hash fields at random.")
                .arguments("key [options(count:integer [WITHVALUES])]")
                .complexity("O(N)")
                .hints("nondeterministic_output")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(HashCommands::random));
        HashNumberCommands.register(table);
        FieldExpiryCommands.register(table);
        FieldValueCommands.register(table);
    }

    static byte @Nullable [] get(Invocation in, @Nullable HashValue hash, int index) {
        Request request = in.request();
        return hash == null ? null : hash.get(request.buffer(), request.offset(index), request.length(index));
    }

    private static void getSome(Invocation in) {
        HashValue hash = in.hash(in.lookupRead(1));
        in.reply().array(in.count() - 2);
        for (int i = 2; i < in.count(); i++) {
            in.reply().bulkOrNil(get(in, hash, i));
        }
    }

    /// Modifies the key's hash, creating it if the key does not exist.
    static void change(Invocation in, Consumer<HashValue> change) {
        HashValue present = in.hash(in.lookupWrite(1));
        if (present != null) {
            change.accept(present);
            in.touched(1);
        } else {
            HashValue made = HashValue.create(in.node().keyspace().values());
            change.accept(made);
            in.put(1, made, StoredKey.NO_EXPIRY);
        }
    }

    /// Stores the field and value at argument `index`, and returns whether the field is new.
    private static boolean put(Invocation in, HashValue hash, int index) {
        Request request = in.request();
        return hash.put(
                request.buffer(),
                request.offset(index),
                request.length(index),
                request.buffer(),
                request.offset(index + 1),
                request.length(index + 1));
    }

    private static long setAll(Invocation in) {
        if (in.count() % 2 != 0) {
            throw ErrorReply.wrongArity(in.spec().name());
        }
        long[] added = {0};
        change(in, hash -> {
            for (int i = 2; i < in.count(); i += 2) {
                added[0] += put(in, hash, i) ? 1 : 0;
            }
        });
        in.changed((in.count() - 2) / 2);
        in.event(KeyspaceEvents.HASH, "hset", 1);
        return added[0];
    }

    private static void setIfNone(Invocation in) {
        HashValue present = in.hash(in.lookupWrite(1));
        if (get(in, present, 2) != null) {
            in.reply().integer(0);
            return;
        }
        boolean replacesExpired = replacesExpired(in, present, 2);
        change(in, hash -> put(in, hash, 2));
        in.changed();
        in.event(KeyspaceEvents.HASH, "hset", 1);
        in.reply().integer(1);
        if (replacesExpired) {
            in.propagateInstead(HSET, in.bytes(1), in.bytes(2), in.bytes(3));
        }
    }

    /// Whether the hash field being written has expired but is not yet deleted.
    ///
    /// A replica still sees such a field's old value, so a command like HINCRBY would give a different result
    /// there. The caller therefore replicates an HSET of the final value.
    static boolean replacesExpired(Invocation in, @Nullable HashValue hash, int index) {
        Request request = in.request();
        return hash != null && hash.isExpired(request.buffer(), request.offset(index), request.length(index));
    }

    private static void delete(Invocation in) {
        StoredKey key = in.lookupWrite(1);
        HashValue hash = in.hash(key);
        if (key == null || hash == null) {
            in.reply().integer(0);
            return;
        }
        in.reply().integer(ElementRemoval.run(in, key, hash, hash::remove, KeyspaceEvents.HASH, "hdel"));
    }

    private static void all(Invocation in, boolean showsFields, boolean showsValues) {
        HashValue hash = in.hash(in.lookupRead(1));
        int size = hash == null ? 0 : (int) hash.liveCount();
        if (showsFields && showsValues) {
            in.reply().map(size);
        } else {
            in.reply().array(size);
        }
        if (hash != null) {
            hash.forEach((field, value) -> {
                if (showsFields) {
                    in.reply().bulk(field);
                }
                if (showsValues) {
                    in.reply().bulk(value);
                }
            });
        }
    }

    private static void scan(Invocation in) {
        ElementScan.<HashValue>reply(
                in, () -> in.hash(in.lookupRead(1)), (hash, cursor, found) -> hash.scan(cursor, found::element));
    }

    private static void random(Invocation in) {
        boolean showsValues = in.count() == 4 && in.is(3, "withvalues");
        if (in.count() > 3 && !showsValues) {
            throw ErrorReply.syntax();
        }
        long count = in.count() == 2 ? 1 : RandomElements.count(in, 2);
        if (showsValues && Math.abs(count) > Long.MAX_VALUE / 2) {
            throw new ErrorReply("ERR value is out of range");
        }
        HashValue hash = in.hash(in.lookupRead(1));
        ThreadLocalRandom random = ThreadLocalRandom.current();
        if (in.count() == 2) {
            if (hash == null) {
                in.reply().nil();
            } else {
                hash.sampler(random).accept((field, _) -> in.reply().bulk(field));
            }
            return;
        }
        boolean hasPairs = showsValues && in.reply().protocol() == 3;
        long size = hash == null ? 0 : hash.liveCount();
        long drawn = hash == null ? 0 : count < 0 ? -count : Math.min(count, size);
        in.reply().array((int) Math.min(Integer.MAX_VALUE, showsValues && !hasPairs ? drawn * 2 : drawn));
        if (hash == null) {
            return;
        }
        HashValue.Visitor reply = (field, value) -> {
            if (hasPairs) {
                in.reply().array(2);
            }
            in.reply().bulk(field);
            if (showsValues) {
                in.reply().bulk(value);
            }
        };
        Consumer<HashValue.Visitor> draws = hash.sampler(random);
        if (count < 0) {
            for (long i = 0; i < drawn; i++) {
                draws.accept(reply);
            }
            return;
        }
        RandomElements.distinct(
                in,
                count,
                size,
                () -> draw(draws),
                each -> hash.forEach((field, value) -> each.accept(new Drawn<>(new KeyBytes(field), value))),
                field -> reply.field(field.element().bytes(), field.with()));
    }

    private static Drawn<byte[]> draw(Consumer<HashValue.Visitor> draws) {
        List<Drawn<byte[]>> one = new ArrayList<>(1);
        draws.accept((field, value) -> one.add(new Drawn<>(new KeyBytes(field), value)));
        return one.getFirst();
    }
}
