package io.redisreplicaset.datanode.command.family.hyperloglog;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ADMIN;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.MAY_REPLICATE;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.keyspace.StoredString;
import io.redisreplicaset.datanode.keyspace.Strings;
import io.redisreplicaset.datanode.text.Ascii;
import org.jspecify.annotations.Nullable;

/// The HyperLogLog commands, such as PFADD and PFCOUNT. Each works on a copy of the key's value in a reusable buffer
/// ([#scratch]), and then writes any changes back to the key.
public final class HyperLogLogCommands {
    private final HyperLogLog scratch = new HyperLogLog();

    private HyperLogLogCommands() {}

    public static void register(CommandTable table) {
        HyperLogLogCommands commands = new HyperLogLogCommands();
        table.add(define(CommandGroup.HYPERLOGLOG, "pfadd", -2, "2.8.9", "Records elements in a HyperLogLog.")
                .arguments("key [element...]")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM, FAST)
                .key(KeyUse.ADDS)
                .runs(commands::add));
        table.add(define(
                        CommandGroup.HYPERLOGLOG,
                        "pfcount",
                        -2,
                        "2.8.9",
                        "Estimates the number of distinct elements in one or more HyperLogLogs.")
                .arguments("key...")
                .complexity("O(1)")
                .flags(READONLY, MAY_REPLICATE)
                .keys(1, -1, KeyUse.READS_AND_RECODES)
                .runs(commands::count));
        table.add(define(CommandGroup.HYPERLOGLOG, "pfmerge", -2, "2.8.9", "Stores the union of HyperLogLogs in a key.")
                .arguments("destkey:key [sourcekey:key1...]")
                .complexity("O(N)")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.READS_AND_ADDS)
                .keys(2, -1, KeyUse.READS)
                .runs(commands::merge));
        table.add(define(
                        CommandGroup.HYPERLOGLOG,
                        "pfdebug",
                        3,
                        "2.8.9",
                        "Inspects the encoding of a HyperLogLog, for tests.")
                .arguments("subcommand key")
                .internal()
                .flags(WRITE, DENYOOM, ADMIN)
                .key(2, KeyUse.READS_AND_RECODES)
                .runs(commands::debug));
        table.add(define(
                        CommandGroup.HYPERLOGLOG,
                        "pfselftest",
                        1,
                        "2.8.9",
                        "Checks the accuracy of the HyperLogLog implementation, for tests.")
                .internal()
                .flags(ADMIN)
                .runs(SelfTest::run));
    }

    // ---- Copying a HyperLogLog from and to its string key

    /// Copies a key's string into the HyperLogLog buffer.
    ///
    /// @throws ErrorReply if it is not a valid HyperLogLog
    private void read(StoredKey key) {
        if (key.isCollection()) {
            throw ErrorReply.wrongType();
        }
        StoredString value = key.string();
        int length = value.length();
        value.copyOut(0, scratch.bytes(), 0, Math.min(length, HyperLogLog.HEADER_BYTES));
        if (!HyperLogLog.hasValidHeader(scratch.bytes(), length)) {
            throw new ErrorReply("WRONGTYPE Key is not a valid HyperLogLog string value.");
        }
        if (length > HyperLogLog.MAX_BYTES) {
            throw HyperLogLog.corrupt();
        }
        value.copyOut(0, scratch.bytes(), 0, length);
        scratch.fill(length);
    }

    /// Loads a key's HyperLogLog into the buffer, or an empty one if the key is missing.
    ///
    /// @return whether it is dense
    private boolean loadOrClear(@Nullable StoredKey key) {
        if (key == null) {
            scratch.clear();
        } else {
            read(key);
        }
        return scratch.isDense();
    }

    /// Stores the modified working copy of a HyperLogLog back in its key.
    private void write(Invocation in, int keyIndex, @Nullable StoredKey key, boolean wasDense) {
        if (key == null || key.string().length() != scratch.length() || wasDense != scratch.isDense()) {
            in.setEdited(keyIndex, scratch.bytes(), scratch.length(), StoredKey.SAME_EXPIRY);
            return;
        }
        Strings strings = in.database().strings();
        int from = scratch.changedFrom();
        int estimateAt = HyperLogLog.ESTIMATE_AT;
        strings.write(key, estimateAt, scratch.bytes(), estimateAt, Long.BYTES);
        if (from < scratch.changedTo()) {
            strings.write(key, from, scratch.bytes(), from, scratch.changedTo() - from);
        }
        in.touched(keyIndex);
    }

    private static long maxSparseBytes(Invocation in) {
        return in.node().settings().getLong(Directives.HLL_SPARSE_BYTES);
    }

    // ---- Running PFADD, PFCOUNT, PFMERGE and PFDEBUG

    private void add(Invocation in) {
        StoredKey key = in.lookupWrite(1);
        boolean wasDense = loadOrClear(key);
        long maxSparseBytes = maxSparseBytes(in);
        int updates = key == null ? 1 : 0;
        for (int i = 2; i < in.count(); i++) {
            boolean isUpdated = scratch.add(
                    in.request().buffer(), in.request().offset(i), in.request().length(i), maxSparseBytes);
            updates += isUpdated ? 1 : 0;
        }
        if (updates > 0) {
            scratch.invalidateEstimate();
            write(in, 1, key, wasDense);
            in.event(KeyspaceEvents.STRING, "pfadd", 1);
            in.changed(updates);
        }
        in.reply().integer(updates > 0 ? 1 : 0);
    }

    private void count(Invocation in) {
        if (in.count() > 2) {
            byte[] values = new byte[HyperLogLog.REGISTERS];
            mergeAllInto(in, values);
            in.reply().integer(HyperLogLog.estimateOf(values));
            return;
        }
        StoredKey key = in.lookupRead(1);
        if (key == null) {
            in.reply().integer(0);
            return;
        }
        read(key);
        if (!scratch.hasEstimate()) {
            scratch.recomputeEstimate();
            // Caching the estimate modifies the value, so PFCOUNT is propagated and replicas compute the same bytes.
            if (mayCacheEstimate(in)) {
                write(in, 1, key, scratch.isDense());
                in.changed();
            }
        }
        in.reply().integer(scratch.estimate());
    }

    /// Whether PFCOUNT may store its estimate in the HyperLogLog's header. Storing it changes the value. So in a
    /// replica set, a replica or a read-only master does this only when it replays a PFCOUNT.
    private static boolean mayCacheEstimate(Invocation in) {
        return !in.node().membership().isMember()
                || in.client().isUpstream()
                || (in.node().replication().producesStream()
                        && in.node().runtimeState().replicatesChanges());
    }

    /// Merges the registers of all the request's keys into `values`.
    ///
    /// @return whether any of the keys uses the dense encoding
    private boolean mergeAllInto(Invocation in, byte[] values) {
        boolean isAnyDense = false;
        for (int i = 1; i < in.count(); i++) {
            StoredKey key = in.lookupRead(i);
            if (key != null) {
                read(key);
                scratch.mergeInto(values);
                isAnyDense |= scratch.isDense();
            }
        }
        return isAnyDense;
    }

    private void merge(Invocation in) {
        byte[] values = new byte[HyperLogLog.REGISTERS];
        boolean becomesDense = mergeAllInto(in, values);
        StoredKey key = in.lookupWrite(1);
        boolean wasDense = loadOrClear(key);
        if (becomesDense) {
            scratch.makeDense();
        }
        long maxSparseBytes = maxSparseBytes(in);
        for (int register = 0; register < values.length; register++) {
            if (values[register] > 0) {
                boolean _ = scratch.raise(register, values[register], maxSparseBytes);
            }
        }
        scratch.invalidateEstimate();
        write(in, 1, key, wasDense);
        in.event(KeyspaceEvents.STRING, "pfadd", 1);
        in.changed();
        in.reply().ok();
    }

    private void debug(Invocation in) {
        StoredKey key = in.lookupWrite(2);
        if (key == null) {
            throw new ErrorReply("ERR The specified key does not exist");
        }
        read(key);
        switch (Ascii.lowerCase(in.text(1))) {
            case "getreg" -> {
                byte[] values = new byte[HyperLogLog.REGISTERS];
                scratch.mergeInto(values);
                in.reply().array(values.length);
                for (byte value : values) {
                    in.reply().integer(value);
                }
                boolean _ = makeDense(in, key);
            }
            case "decode" -> {
                if (scratch.isDense()) {
                    throw new ErrorReply("ERR HLL encoding is not sparse");
                }
                in.reply().bulk(scratch.runs());
            }
            case "encoding" -> in.reply().simple(scratch.isDense() ? "dense" : "sparse");
            case "todense" -> in.reply().integer(makeDense(in, key) ? 1 : 0);
            default -> throw new ErrorReply("ERR Unknown PFDEBUG subcommand '" + in.text(1) + "'");
        }
    }

    /// Converts the key's HyperLogLog to the dense encoding.
    ///
    /// @return false if it was already dense
    private boolean makeDense(Invocation in, StoredKey key) {
        if (scratch.isDense()) {
            return false;
        }
        scratch.makeDense();
        write(in, 2, key, false);
        in.changed();
        return true;
    }
}
