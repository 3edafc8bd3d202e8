package io.redisreplicaset.datanode.command.keys;

import static io.redisreplicaset.datanode.command.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.CommandFlag.WRITE;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.ErrorReply;
import io.redisreplicaset.datanode.command.Group;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.KeyBytes;
import io.redisreplicaset.datanode.command.KeySpec;
import io.redisreplicaset.datanode.command.KeyTransfer;
import io.redisreplicaset.datanode.command.KeyTransfer.Failure;
import io.redisreplicaset.datanode.command.KeyUse;
import io.redisreplicaset.datanode.command.Parking;
import io.redisreplicaset.datanode.command.RequestRoom;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.persistence.rdb.ValuePayload;
import io.redisreplicaset.datanode.resp.RespOverflowException;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// MIGRATE: gives keys to another server, and deletes here what that has taken.
///
/// Redis stands still until the other server has answered. This node goes on, and only the client that asked waits. So
/// a key can change while it is under way. Such a write is not held back: it would have to wait for a server that may
/// be slow or gone, and within a transaction or a script it can't wait. Instead a key is deleted only if nothing has
/// changed it since it was read. One that was changed stays, and the client hears an error. Then both servers have the
/// key, and this one has all that was written to it: nothing is lost, and MIGRATE with REPLACE completes the move. For
/// the same reason a key stays where the client or this node goes away before the answer.
///
/// It runs twice: when the client asks, and when all is known that the other server says.
final class MigrateCommand {
    private static final int HOST = 1;
    private static final int PORT = 2;
    private static final int KEY = 3;
    private static final int DATABASE = 4;
    private static final int TIMEOUT = 5;
    private static final int FIRST_OPTION = 6;

    private static final long USUAL_TIMEOUT_MILLIS = 1000;
    private static final int LAST_PORT = 65_535;
    private static final String NOT_CONNECTED = "IOERR error or timeout connecting to the client";

    private MigrateCommand() {}

    static void register(CommandTable table) {
        KeySpec keys = new KeySpec.FixedOrAfterOption(
                new KeySpec.Range(KEY, KEY, 1, KeyUse.READS_AND_REMOVES),
                "keys",
                FIRST_OPTION,
                Map.of("auth", 1, "auth2", 2));
        table.add(Group.GENERIC
                .command("migrate", -6, "2.6.0", "Moves keys to another server.")
                .arguments("""
                        host port:integer key_or_empty_string(key|'""'=empty_string:token) destination-db:integer
                        timeout:integer [COPY@3.0.0] [REPLACE@3.0.0]
                        [authentication([AUTH=password@4.0.7]|[AUTH2=username_password(username password)@6.0.0])]
                        [KEYS=key:key1@3.0.6...]
                        """)
                .complexity("O(N)")
                .hints("nondeterministic_output")
                .flags(WRITE, FREES_MEMORY)
                .categories(Category.KEYSPACE, Category.DANGEROUS)
                .keys(keys)
                .runs(MigrateCommand::migrate));
    }

    /// @param login what AUTH is given; empty for no AUTH
    /// @param firstKey where the keys stand in the request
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
        KeyTransfer transfer = in.client().transferred();
        if (transfer == null) {
            begin(in, options);
        } else {
            finish(in, options, transfer);
        }
    }

    // ------------------------------------------------------------------ the client asks

    private static void begin(Invocation in, Options options) {
        long timeout = in.whole(TIMEOUT);
        long database = in.whole(DATABASE);
        List<Integer> present = new ArrayList<>();
        for (int i = options.firstKey; i <= options.lastKey; i++) {
            if (in.read(i) != null) {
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
        KeyTransfer.Target target = new KeyTransfer.Target(
                in.text(HOST), port(in), database, options.login, timeout <= 0 ? USUAL_TIMEOUT_MILLIS : timeout);
        send(
                in,
                new KeyTransfer(target, in.node().watches(), in.node().clients().requestRoom()),
                present,
                options);
    }

    private static int port(Invocation in) {
        return (int) in.whole(PORT, 1, LAST_PORT, NOT_CONNECTED);
    }

    private static void send(Invocation in, KeyTransfer transfer, List<Integer> present, Options options) {
        RequestRoom room = in.node().clients().requestRoom();
        boolean isUnderWay = false;
        try {
            for (int keyIndex : present) {
                add(in, transfer, keyIndex, options.replaces);
            }
            in.client().park(new Parking.ForTransfer(room.keep(in.request()), room, transfer));
            isUnderWay = true;
        } finally {
            if (!isUnderWay) {
                transfer.end();
            }
        }
        in.node().migration().send(transfer);
    }

    private static void add(Invocation in, KeyTransfer transfer, int keyIndex, boolean replaces) {
        StoredKey key = in.peek(keyIndex);
        if (key != null) {
            long end = key.expireAtMillis();
            byte[] request = restore(in, keyIndex, key, replaces);
            transfer.add(in.database(), in.bytes(keyIndex), keyIndex, end, request, in.nowMillis());
        }
    }

    /// The request by which the other server gets a key.
    private static byte[] restore(Invocation in, int keyIndex, StoredKey key, boolean replaces) {
        // While a buffer grows there are two.
        long most = in.node().clients().requestRoom().freeBytes() / 2;
        RespWriter request = new RespWriter(512, Math.clamp(most, 512, Integer.MAX_VALUE - 8));
        try {
            request.array(replaces ? 5 : 4);
            request.bulk("RESTORE");
            request.bulk(
                    in.request().buffer(),
                    in.request().offset(keyIndex),
                    in.request().length(keyIndex));
            request.bulk(key.hasExpiry() ? Math.max(1, key.expireAtMillis() - in.nowMillis()) : 0);
            int mark = request.length();
            ValuePayload.write(key, in.node().settings().isOn(Directives.RDB_COMPRESSION), request::raw);
            request.bulkBehind(mark);
            if (replaces) {
                request.bulk("REPLACE");
            }
        } catch (RespOverflowException _) {
            throw new ErrorReply("OOM there is no room to send so much at once to another server");
        }
        return request.toBytes();
    }

    // ------------------------------------------------------------------ the other server has spoken

    private static void finish(Invocation in, Options options, KeyTransfer transfer) {
        transfer.stopWatching();
        int changed = options.copies ? 0 : deleteTaken(in, transfer);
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
                    "ERR " + changed + " of the keys were changed or deleted here while they moved, and are"
                            + " left so: the target has them as they were. MIGRATE with REPLACE moves what is here");
        }
        in.reply().ok();
    }

    /// @return how many keys stay since they are not what the other server has
    private static int deleteTaken(Invocation in, KeyTransfer transfer) {
        int changed = 0;
        List<byte[]> deletion = new ArrayList<>();
        deletion.add(Ascii.bytes("DEL"));
        for (int i = 0; i < transfer.size(); i++) {
            int keyIndex = transfer.keyIndex(i);
            if (!transfer.isTaken(i)) {
                continue;
            }
            StoredKey key = in.write(keyIndex);
            if (transfer.wasChanged(i)) {
                // Gone on both sides, if it is only that its time is over.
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
