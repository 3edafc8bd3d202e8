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
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.keyspace.StoredString;
import io.redisreplicaset.datanode.keyspace.Strings;
import org.jspecify.annotations.Nullable;

/// GETBIT and SETBIT, and code shared by the bitmap commands.
public final class BitCommands {
    private static final byte[] NOTHING = {};

    private BitCommands() {}

    public static void register(CommandTable table) {
        table.add(define(CommandGroup.BITMAP, "getbit", 3, "2.2.0", "Returns one bit of a string.")
                .arguments("key offset:integer")
                .complexity("O(1)")
                .flags(READONLY, FAST)
                .key(KeyUse.READS)
                .runs(BitCommands::getBit));
        table.add(define(
                        CommandGroup.BITMAP,
                        "setbit",
                        4,
                        "2.2.0",
                        "Sets or clears one bit of a string, which grows as needed.")
                .arguments("key offset:integer value:integer")
                .complexity("O(1)")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.READS_AND_UPDATES)
                .runs(BitCommands::setBit));
        BitSearch.register(table);
        BitopCommand.register(table);
        BitFieldCommands.register(table);
    }

    static ErrorReply badOffset() {
        return new ErrorReply("ERR bit offset is not an integer or out of range");
    }

    /// Checks that a bit offset is within the maximum string length.
    ///
    /// `proto-max-bulk-len` applies only to clients, because a replica must accept everything that its master
    /// stored.
    static long checkedOffset(Invocation in, long offset) {
        long maxBytes = in.client().isUpstream()
                ? Strings.MAX_BYTES
                : in.node().settings().getLong(Directives.PROTO_MAX_BULK_BYTES);
        if (offset < 0 || offset / 8 >= maxBytes) {
            throw badOffset();
        }
        return offset;
    }

    private static long offset(Invocation in) {
        if (!in.request().isLong(2)) {
            throw badOffset();
        }
        return checkedOffset(in, in.request().asLong(2));
    }

    /// Pads a string with zero bytes until it contains the bit offset `bit`, and makes it editable in place.
    ///
    /// @param key the command's key; null if it does not exist yet, in which case it is created
    static StoredKey withBit(Invocation in, @Nullable StoredKey key, long bit) {
        long bytes = bit / 8 + 1;
        if (bytes > Strings.MAX_BYTES) {
            throw badOffset();
        }
        StoredKey editable = key;
        if ((key == null || key.string().length() == 0) && !in.node().keyspace().prepare(bytes, 1)) {
            throw ErrorReply.memoryRefused();
        }
        if (editable == null) {
            editable = in.setEdited(1, NOTHING, 0, StoredKey.NO_EXPIRY);
        }
        int length = (int) Math.max(bytes, editable.string().length());
        in.database().strings().write(editable, length, NOTHING, 0, 0);
        return editable;
    }

    private static void getBit(Invocation in) {
        long offset = offset(in);
        StoredString value = Invocation.string(in.lookupRead(1));
        int at = (int) (offset / 8);
        boolean isSet = false;
        if (value != null && at < value.length()) {
            byte[] one = new byte[1];
            value.copyOut(at, one, 0, 1);
            isSet = (one[0] & 0x80 >> (offset & 7)) != 0;
        }
        in.reply().integer(isSet ? 1 : 0);
    }

    private static void setBit(Invocation in) {
        long offset = offset(in);
        boolean isSet = in.longArgument(3, 0, 1, "ERR bit is not an integer or out of range") == 1;
        StoredKey key = in.lookupWrite(1);
        StoredString before = Invocation.string(key);
        int lengthBefore = before == null ? 0 : before.length();
        StoredKey editable = withBit(in, key, offset);

        int at = (int) (offset / 8);
        int mask = 0x80 >> (offset & 7);
        byte[] one = new byte[1];
        editable.string().copyOut(at, one, 0, 1);
        boolean wasSet = (one[0] & mask) != 0;
        if (at >= lengthBefore || isSet != wasSet) {
            one[0] = (byte) (isSet ? one[0] | mask : one[0] & ~mask);
            in.database().strings().write(editable, at, one, 0, 1);
            in.touched(1);
            in.event(KeyspaceEvents.STRING, "setbit", 1);
            in.changed();
        }
        in.reply().integer(wasSet ? 1 : 0);
    }
}
