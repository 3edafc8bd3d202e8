package io.redisreplicaset.datanode.command.family.keys;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ASKING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITES_EXTENDED_TYPE;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.ExpireTime;
import io.redisreplicaset.datanode.command.family.shared.KeyDeletion;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.persistence.rdb.DumpPayload;
import io.redisreplicaset.datanode.persistence.rdb.RdbFormatException;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// DUMP and RESTORE: serialize a value in a format that the same or any later Redis release accepts.
///
/// RESTORE also takes the payloads of later releases. It propagates them in the oldest RDB version that holds
/// the value, so that Redis 7.0 replicas keep working.
final class DumpCommands {
    private static final int PAYLOAD = 3;
    private static final int MAX_FREQUENCY = 255;

    private DumpCommands() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.GENERIC, "dump", 2, "2.6.0", "Serializes a key's value for RESTORE.")
                .arguments("key")
                .complexity("O(N*M)")
                .hints("nondeterministic_output")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(DumpCommands::dump));
        table.add(define(CommandGroup.GENERIC, "restore", -4, "2.6.0", "Sets a key from a DUMP payload.")
                .arguments("""
                        key ttl:integer serialized-value [REPLACE@3.0.0] [ABSTTL@5.0.0]
                        [IDLETIME=seconds:integer@5.0.0] [FREQ=frequency:integer@5.0.0]
                        """)
                .complexity("O(N*M*log(N))")
                .flags(WRITE, DENYOOM, WRITES_EXTENDED_TYPE)
                .categories(Category.KEYSPACE, Category.DANGEROUS)
                .key(KeyUse.OVERWRITES)
                .largeValue(PAYLOAD)
                .runs(DumpCommands::restore));
        table.add(define(
                        CommandGroup.SERVER,
                        "restore-asking",
                        -4,
                        "3.0.0",
                        "The variant of RESTORE that Redis Cluster nodes send.")
                .arguments("""
                        key ttl:integer serialized-value [REPLACE@3.0.0] [ABSTTL@5.0.0]
                        [IDLETIME=seconds:integer@5.0.0] [FREQ=frequency:integer@5.0.0]
                        """)
                .complexity("O(N*M*log(N))")
                .internal()
                .flags(WRITE, DENYOOM, ASKING, WRITES_EXTENDED_TYPE)
                .categories(Category.KEYSPACE, Category.DANGEROUS)
                .key(KeyUse.OVERWRITES)
                .largeValue(PAYLOAD)
                .runs(DumpCommands::restore));
    }

    private static void dump(Invocation in) {
        StoredKey key = in.lookupRead(1);
        if (key == null) {
            in.reply().nil();
            return;
        }

        boolean packsStrings = in.node().settings().isOn(Directives.RDB_COMPRESSION);
        int mark = in.reply().length();
        DumpPayload.write(key, packsStrings, in.reply()::raw);
        in.reply().bulkAt(mark);
    }

    /// The RESTORE options after the payload.
    ///
    /// @param idleSeconds the IDLETIME option; negative if absent
    /// @param frequency the FREQ option; negative if absent
    private record Options(boolean replaces, boolean isAbsolute, long idleSeconds, long frequency) {
        static Options parse(Invocation in) {
            boolean replaces = false;
            boolean isAbsolute = false;
            long idleSeconds = -1;
            long frequency = -1;
            for (int i = PAYLOAD + 1; i < in.count(); i++) {
                boolean hasNext = i + 1 < in.count();
                if (in.is(i, "replace")) {
                    replaces = true;
                } else if (in.is(i, "absttl")) {
                    isAbsolute = true;
                } else if (in.is(i, "idletime") && hasNext && frequency < 0) {
                    idleSeconds = in.longArgument(++i);
                    if (idleSeconds < 0) {
                        throw new ErrorReply("ERR Invalid IDLETIME value, must be >= 0");
                    }
                } else if (in.is(i, "freq") && hasNext && idleSeconds < 0) {
                    frequency = in.longArgument(++i);
                    if (frequency < 0 || frequency > MAX_FREQUENCY) {
                        throw new ErrorReply("ERR Invalid FREQ value, must be >= 0 and <= 255");
                    }
                } else {
                    throw ErrorReply.syntax();
                }
            }
            return new Options(replaces, isAbsolute, idleSeconds, frequency);
        }
    }

    private static void restore(Invocation in) {
        Options options = Options.parse(in);
        StoredKey before = in.lookupWrite(1);
        if (before != null && !options.replaces) {
            throw new ErrorReply("BUSYKEY Target key name already exists.");
        }
        long given = in.longArgument(2);
        if (given < 0) {
            throw new ErrorReply("ERR Invalid TTL value, must be >= 0");
        }
        RestoredValue value = read(in);
        long end = options.isAbsolute ? given : given + in.nowMillis();
        if (given > 0 && ExpireTime.isPast(in, end)) {
            value.discard();
            if (before != null) {
                KeyDeletion.run(in, before, Directives.LAZY_SERVER_DELETE);
            }
            in.reply().ok();
            return;
        }
        boolean reencodes = !in.client().isUpstream()
                && !DumpPayload.hasPortableEncoding(in.request().view(PAYLOAD), value.hasFieldTtls());
        put(in, value, given == 0 ? StoredKey.NO_EXPIRY : Math.max(0, end), reencodes);
        if (before != null) {
            in.event(KeyspaceEvents.NEW_KEY, "new", 1); // RESTORE REPLACE sends "new" although the key existed
        }
        // Look up the restored key without checking expiry. A normal lookup would delete any expired hash fields.
        // Replicas would then receive those deletions too early, before the RESTORE itself.
        StoredKey stored = Objects.requireNonNull(in.database().find(in.bytes(1)));
        in.database().restoreAccessStats(stored, options.idleSeconds, (int) options.frequency);
        in.event(KeyspaceEvents.GENERIC, "restore", 1);
        in.changed();
        boolean isRelative = given > 0 && !options.isAbsolute;
        propagate(in, isRelative ? end : given, isRelative, reencodes ? encode(stored) : null);
        in.reply().ok();
    }

    private static RestoredValue read(Invocation in) {
        ByteBuffer payload = in.request().view(PAYLOAD);
        if (!hasValidFooter(in, payload)) {
            throw new ErrorReply("ERR DUMP payload version or checksum are wrong");
        }
        in.node().stats().payloadsChecked++;
        RestoredValue value = new RestoredValue(in);
        boolean isGood = false;
        String fault = "the collection is empty or has a duplicate element";
        try {
            DumpPayload.read(payload, maxElementBytes(in), value);
            isGood = value.isValid();
        } catch (RdbFormatException broken) {
            fault = String.valueOf(broken.getMessage());
        } finally {
            if (!isGood) {
                value.discard();
            }
        }
        if (!isGood) {
            // Log why the payload is invalid. The client gets only a generic error, as it cannot use the details.
            in.node().control().logVerbose("RESTORE: integrity check failed: " + fault);
            throw new ErrorReply("ERR Bad data format");
        }
        return value;
    }

    private static boolean hasValidFooter(Invocation in, ByteBuffer payload) {
        boolean isRelaxed =
                in.node().settings().get(Directives.RDB_VERSION_CHECK).equals("relaxed");
        return (isRelaxed || DumpPayload.isOfKnownVersion(payload))
                && (in.node().control().skipsChecksums() || DumpPayload.hasValidChecksum(payload));
    }

    /// Limits restored elements to `proto-max-bulk-len`, as in other commands. The replication stream is exempt.
    private static long maxElementBytes(Invocation in) {
        return in.client().isUpstream()
                ? Long.MAX_VALUE
                : in.node().settings().getLong(Directives.PROTO_MAX_BULK_BYTES);
    }

    /// Stores the restored value, or discards the value if storing is refused.
    ///
    /// @param reencodes whether the heap must have space for a new payload of the value
    private static void put(Invocation in, RestoredValue value, long expireAt, boolean reencodes) {
        try {
            if (reencodes) {
                new HeapBudget(in).takeChanges(1, 2 * value.maxPayloadBytes());
            }
            value.put(expireAt);
        } catch (MemoryRefusedException | ErrorReply refused) {
            value.discard();
            throw refused;
        }
    }

    /// Measures the payload first, because a growing array would need up to three times its size.
    private static byte[] encode(StoredKey key) {
        ByteBuffer payload = ByteBuffer.allocate(Math.toIntExact(DumpPayload.size(key, true)));
        DumpPayload.write(key, true, payload::put);
        return payload.array();
    }

    /// Propagates RESTORE, with any TTL as an absolute time.
    ///
    /// @param addsAbsTtl true if the request has a relative TTL, which would start later on a replica
    /// @param reencoded the payload to send in place of the request's, or null
    private static void propagate(Invocation in, long expireAt, boolean addsAbsTtl, byte @Nullable [] reencoded) {
        byte[][] head = {in.bytes(0), in.bytes(1), DecimalText.bytes(expireAt)};
        List<byte[]> options = in.bytes(PAYLOAD + 1, in.count());
        if (addsAbsTtl) {
            options.add(Ascii.bytes("ABSTTL"));
        }
        if (reencoded != null) {
            List<byte[]> words = new ArrayList<>(List.of(head));
            words.add(reencoded);
            words.addAll(options);
            in.propagateInstead(words.toArray(byte[][]::new));
            return;
        }
        if (!in.client().isUpstream()) {
            DumpPayload.lowerVersion(in.request().view(PAYLOAD));
        }
        if (addsAbsTtl) {
            in.propagateAround(head, PAYLOAD, options.toArray(byte[][]::new));
        }
    }
}
