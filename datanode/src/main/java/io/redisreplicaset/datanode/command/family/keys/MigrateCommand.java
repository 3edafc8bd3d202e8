package io.redisreplicaset.datanode.command.family.keys;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.client.KeyMigration;
import io.redisreplicaset.datanode.command.client.KeyMigration.Failure;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeySpec;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.persistence.rdb.DumpPayload;
import io.redisreplicaset.datanode.resp.RespLimits;
import io.redisreplicaset.datanode.resp.RespOverflowException;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// MIGRATE: sends keys to another server, and deletes those that it accepted.
///
/// Redis blocks entirely until the target replies. Here only the calling client blocks, so a key can change in transit.
/// Such writes are not delayed, because the target may be slow or down, and transactions and scripts cannot wait.
/// Instead, a key is deleted only if it is unchanged since it was read. Otherwise it stays and the client gets an
/// error: both servers then have the key, this one with all writes, and MIGRATE with REPLACE completes the move. Keys
/// also stay if the client disconnects or this node stops before the target replies.
///
/// The handler runs twice: for the client's request, and again when the transfer has finished.
final class MigrateCommand {
    private static final int HOST = 1;
    private static final int PORT = 2;
    private static final int KEY = 3;
    private static final int DATABASE = 4;
    private static final int TIMEOUT = 5;
    private static final int FIRST_OPTION = 6;

    private static final long DEFAULT_TIMEOUT_MILLIS = 1000;
    private static final int LAST_PORT = 65_535;
    private static final String NOT_CONNECTED = "IOERR error or timeout connecting to the client";

    private MigrateCommand() {}

    static void register(CommandTable table) {
        KeySpec keys = new KeySpec.FixedOrAfterOption(
                new KeySpec.Range(KEY, KEY, 1, KeyUse.READS_AND_REMOVES),
                "keys",
                FIRST_OPTION,
                Map.of("auth", 1, "auth2", 2));
        table.add(define(CommandGroup.GENERIC, "migrate", -6, "2.6.0", "Moves keys to another server.")
                .arguments("""
                        host port:integer key-selector(key|''=empty-string:token) destination-db:integer
                        timeout:integer [COPY@3.0.0] [REPLACE@3.0.0] [authentication(AUTH=auth/password@4.0.7|
                        AUTH2=auth2(username password)@6.0.0)] [KEYS=keys/key:key1@3.0.6...]
                        """)
                .complexity("O(N)")
                .hints("nondeterministic_output")
                .flags(WRITE, FREES_MEMORY)
                .categories(Category.KEYSPACE, Category.DANGEROUS)
                .keys(keys)
                .runs(MigrateCommand::migrate));
    }

    /// The parsed options of MIGRATE.
    ///
    /// @param login the AUTH arguments; empty for no AUTH
    /// @param firstKey the argument index of the first key
    private record Options(boolean copies, boolean replaces, List<KeyBytes> login, int firstKey, int lastKey) {
        static Options parse(Invocation in) {
            boolean copies = false;
            boolean replaces = false;
            List<KeyBytes> login = List.of();
            for (int i = FIRST_OPTION; i < in.count(); i++) {
                if (in.is(i, "copy")) {
                    copies = true;
                } else if (in.is(i, "replace")) {
                    replaces = true;
                } else if (in.is(i, "auth") && i + 1 < in.count()) {
                    login = secrets(in, i + 1, i + 1);
                    i++;
                } else if (in.is(i, "auth2") && i + 2 < in.count()) {
                    login = secrets(in, i + 1, i + 2);
                    i += 2;
                } else if (in.is(i, "keys")) {
                    if (in.request().length(KEY) != 0) {
                        throw new ErrorReply("ERR When using MIGRATE KEYS option, the key argument must be set to the"
                                + " empty string");
                    }
                    return new Options(copies, replaces, login, i + 1, in.count() - 1);
                } else {
                    throw ErrorReply.syntax();
                }
            }
            return new Options(copies, replaces, login, KEY, KEY);
        }

        private static List<KeyBytes> secrets(Invocation in, int first, int last) {
            List<KeyBytes> words = new ArrayList<>();
            for (int i = first; i <= last; i++) {
                in.secret(i);
                words.add(new KeyBytes(in.bytes(i)));
            }
            return words;
        }
    }

    private static void migrate(Invocation in) {
        Options options = Options.parse(in);
        KeyMigration transfer = in.client().transferred();
        if (transfer == null) {
            begin(in, options);
        } else {
            finish(in, options, transfer);
        }
    }

    // ---- Sending the keys to the target server

    private static void begin(Invocation in, Options options) {
        long timeout = in.longArgument(TIMEOUT);
        long database = in.longArgument(DATABASE);
        List<Integer> present = new ArrayList<>();
        for (int i = options.firstKey; i <= options.lastKey; i++) {
            if (in.lookupRead(i) != null) {
                present.add(i);
            }
        }
        if (present.isEmpty()) {
            in.reply().simple("NOKEY");
            return;
        }
        if (in.isInTransaction() || in.client().isUpstream()) {
            throw new ErrorReply(
                    "ERR MIGRATE has to wait for another server, which a transaction or a script can't do");
        }
        KeyMigration.Target target = new KeyMigration.Target(
                in.text(HOST), port(in), database, options.login, timeout <= 0 ? DEFAULT_TIMEOUT_MILLIS : timeout);
        send(in, new KeyMigration(target, in.node().watches()), present, options);
    }

    private static int port(Invocation in) {
        return (int) in.longArgument(PORT, 1, LAST_PORT, NOT_CONNECTED);
    }

    private static void send(Invocation in, KeyMigration transfer, List<Integer> present, Options options) {
        QueryBufferBudget budget = in.node().clients().queryBufferBudget();
        RespWriter requests =
                new RespWriter(512, RespLimits.MAX_OUTPUT_BYTES, in.node().memory());
        boolean isUnderWay = false;
        try {
            for (int keyIndex : present) {
                StoredKey key = in.lookupNoStats(keyIndex);
                if (key != null) {
                    long end = key.expireAtMillis();
                    restore(in, keyIndex, key, options.replaces, requests);
                    transfer.add(in.database(), in.bytes(keyIndex), keyIndex, end, requests.length(), in.nowMillis());
                }
            }
            requests.writeTo(transfer.requests());
            in.client().block(new BlockReason.ForTransfer(budget.keep(in.request()), budget, transfer));
            isUnderWay = true;
        } catch (RespOverflowException _) {
            throw ErrorReply.noMemory("the serialized keys of MIGRATE");
        } finally {
            requests.clear();
            if (!isUnderWay) {
                transfer.end();
            }
        }
        in.node().migration().send(transfer);
    }

    /// Encodes the RESTORE request that sends one key to the target.
    private static void restore(Invocation in, int keyIndex, StoredKey key, boolean replaces, RespWriter request) {
        request.array(replaces ? 5 : 4);
        request.bulk("RESTORE");
        request.bulk(
                in.request().buffer(),
                in.request().offset(keyIndex),
                in.request().length(keyIndex));
        request.bulk(key.hasExpiry() ? Math.max(1, key.expireAtMillis() - in.nowMillis()) : 0);
        int mark = request.length();
        DumpPayload.write(key, in.node().settings().isOn(Directives.RDB_COMPRESSION), request::raw);
        request.bulkAt(mark);
        if (replaces) {
            request.bulk("REPLACE");
        }
    }

    // ---- Deleting the keys that the target accepted, and replying

    private static void finish(Invocation in, Options options, KeyMigration transfer) {
        transfer.stopWatching();
        int changed = options.copies ? 0 : deleteAccepted(in, transfer);
        String refusal = transfer.refusal();
        if (refusal != null) {
            throw new ErrorReply("ERR Target instance replied with error: " + refusal);
        }
        Failure failure = transfer.failure();
        if (failure != null) {
            throw new ErrorReply(
                    switch (failure) {
                        case CONNECTING -> NOT_CONNECTED;
                        case WRITING -> "IOERR error or timeout writing to target instance";
                        case READING -> "IOERR error or timeout reading to target instance";
                    });
        }
        if (changed > 0) {
            throw new ErrorReply(
                    "ERR " + changed + " of the keys were changed or deleted here during the transfer. The changes are "
                            + "kept here, and the target has the old values. Run MIGRATE with REPLACE to move "
                            + "the current values");
        }
        in.reply().ok();
    }

    /// Deletes the keys that the target server accepted, except those modified here during the transfer.
    ///
    /// @return the number of such modified keys
    private static int deleteAccepted(Invocation in, KeyMigration transfer) {
        int changed = 0;
        List<byte[]> deletion = new ArrayList<>();
        deletion.add(Ascii.bytes("DEL"));
        for (int i = 0; i < transfer.size(); i++) {
            int keyIndex = transfer.keyIndex(i);
            if (!transfer.isAccepted(i)) {
                continue;
            }
            StoredKey key = in.lookupWrite(keyIndex);
            if (transfer.wasChanged(i)) {
                // Do not report a key as modified if it only expired during MIGRATE. Its copy on the target expires
                // too.
                boolean isExpired = key == null && transfer.isExpired(i, in.nowMillis());
                changed += isExpired ? 0 : 1;
            } else if (key != null) {
                in.delete(keyIndex, key);
                deletion.add(in.bytes(keyIndex));
            }
        }
        if (deletion.size() > 1) {
            in.propagateInstead(deletion.toArray(new byte[0][]));
        }
        return changed;
    }
}
