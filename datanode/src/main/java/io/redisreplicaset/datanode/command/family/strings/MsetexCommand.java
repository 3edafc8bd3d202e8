package io.redisreplicaset.datanode.command.family.strings;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeySpec;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.text.Ascii;

/// MSETEX: sets all keys or none, with one TTL. It is propagated as one SET per key.
final class MsetexCommand {
    private static final int FIRST_KEY = 2;
    private static final byte[] SET = Ascii.bytes("SET");

    /// The size of a propagated SET, excluding its key and value.
    private static final int SET_BYTES = 64;

    private MsetexCommand() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.STRING, "msetex", -4, "8.4.0", "Stores strings in several keys with one TTL.")
                .arguments("""
                        numkeys:integer data(key value)... [condition(NX|XX)]
                        [expiration(EX=seconds:integer|PX=milliseconds:integer|EXAT=unix-time-seconds:unix-time|
                        PXAT=unix-time-milliseconds:unix-time|KEEPTTL)]
                        """)
                .complexity("O(N)")
                .hints("request_policy:multi_shard", "response_policy:all_succeeded")
                .flags(WRITE, DENYOOM)
                .keys(new KeySpec.Counted(1, 2, KeyUse.OVERWRITES))
                .largeValues(index -> index > FIRST_KEY && index % 2 == 1)
                .runs(MsetexCommand::run));
    }

    private static void run(Invocation in) {
        int keys = (int) in.longArgument(1, 1, Integer.MAX_VALUE, "ERR invalid numkeys value");
        if (keys > (in.count() - FIRST_KEY) / 2) {
            throw new ErrorReply("ERR wrong number of key-value pairs");
        }
        int end = FIRST_KEY + 2 * keys;
        SetOptions options = SetOptions.parse(in, end);
        if (options.readsOld()) {
            throw ErrorReply.syntax();
        }
        long expireAt = options.expireAt(in);
        for (int i = FIRST_KEY; i < end; i += 2) {
            if (!options.allow(in, in.lookupWrite(i))) {
                in.reply().integer(0);
                return;
            }
        }
        new HeapBudget(in)
                .takeChanges(keys, (long) keys * SET_BYTES + in.request().heapBytes());
        if (expireAt >= 0) {
            in.database().reserveExpiries(keys);
        }
        byte[][] expiry = SetOptions.expiryOption(expireAt);
        for (int i = FIRST_KEY; i < end; i += 2) {
            SetCommand.store(in, i, i + 1, expireAt);
            in.propagateAround(new byte[][] {SET, in.bytes(i)}, i + 1, expiry);
        }
        in.reply().integer(1);
    }
}
