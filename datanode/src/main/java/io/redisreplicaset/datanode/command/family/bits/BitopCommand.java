package io.redisreplicaset.datanode.command.family.bits;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.ChunkedStringBuilder;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.keyspace.StoredString;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// BITOP: bitwise AND, OR, XOR and NOT of strings.
final class BitopCommand {
    /// Longer results are computed in chunks of this size, so that they are never entirely on the heap.
    private static final int PART_BYTES = ChunkedStringBuilder.MIN_BYTES - 1;

    /// Combining this many bytes takes about as long as looking up one element.
    private static final int BYTES_PER_STEP = 256;

    private BitopCommand() {}

    private enum Operation {
        AND,
        OR,
        XOR,
        NOT
    }

    static void register(CommandTable table) {
        table.add(
                define(CommandGroup.BITMAP, "bitop", -4, "2.6.0", "Stores the bitwise AND, OR, XOR or NOT of strings.")
                        .arguments("operation destkey:key key:key1...")
                        .complexity("O(N)")
                        .flags(WRITE, DENYOOM)
                        .key(2, KeyUse.OVERWRITES)
                        .keys(3, -1, KeyUse.READS)
                        .runs(BitopCommand::combine));
    }

    private static Operation operation(Invocation in) {
        Operation operation = switch (Ascii.lowerCase(in.text(1))) {
            case "and" -> Operation.AND;
            case "or" -> Operation.OR;
            case "xor" -> Operation.XOR;
            case "not" -> Operation.NOT;
            default -> throw ErrorReply.syntax();
        };
        if (operation == Operation.NOT && in.count() != 4) {
            throw new ErrorReply("ERR BITOP NOT must be called with a single source key.");
        }
        return operation;
    }

    private static void combine(Invocation in) {
        Operation operation = operation(in);
        List<StoredString> sources = new ArrayList<>();
        int length = 0;
        boolean isAnyMissing = false;
        for (int i = 3; i < in.count(); i++) {
            StoredString source = Invocation.string(in.lookupRead(i));
            if (source == null) {
                isAnyMissing = true;
            } else {
                sources.add(source);
                length = Math.max(length, source.length());
            }
        }
        if (length == 0) {
            removeResult(in);
        } else {
            Mixer mixer = new Mixer(operation, sources, isAnyMissing, Math.min(length, PART_BYTES));
            store(in, mixer, length);
            in.event(KeyspaceEvents.STRING, "set", 2);
            in.changed();
        }
        in.reply().integer(length);
    }

    private static void removeResult(Invocation in) {
        StoredKey before = in.lookupWrite(2);
        if (before != null) {
            in.delete(2, before);
        }
    }

    private static void store(Invocation in, Mixer mixer, int length) {
        if (length < ChunkedStringBuilder.MIN_BYTES) {
            mixer.mix(in, 0, length);
            in.lookupWrite(2);
            in.setEdited(2, mixer.result, length, StoredKey.NO_EXPIRY);
            return;
        }
        ChunkedStringBuilder result = in.database().strings().beginChunked(length);
        try {
            for (int from = 0; from < length; ) {
                int count = Math.min(PART_BYTES, length - from);
                mixer.mix(in, from, count);
                result.add(mixer.result, 0, count);
                from += count;
            }
            in.lookupWrite(2);
            in.set(2, result);
        } catch (MemoryRefusedException | ErrorReply refused) {
            result.discard();
            throw refused;
        }
    }

    /// Combines the sources chunk by chunk. Short and missing sources are padded with zeros.
    private static final class Mixer {
        private final Operation operation;
        private final List<StoredString> sources;
        private final boolean isAnyMissing;
        private final byte[] result;
        private final byte[] next;

        Mixer(Operation operation, List<StoredString> sources, boolean isAnyMissing, int partBytes) {
            this.operation = operation;
            this.sources = sources;
            this.isAnyMissing = isAnyMissing;
            this.result = new byte[partBytes];
            this.next = new byte[partBytes];
        }

        void mix(Invocation in, int from, int count) {
            read(sources.getFirst(), from, count, result);
            for (int i = 1; i < sources.size(); i++) {
                in.spend(count / BYTES_PER_STEP);
                read(sources.get(i), from, count, next);
                combineNext(count);
            }
            if (operation == Operation.NOT || (operation == Operation.AND && isAnyMissing)) {
                Arrays.fill(next, 0, count, (byte) 0);
                combineNext(count);
            }
        }

        private void combineNext(int count) {
            // A separate loop for each operation, so that it can be vectorized.
            switch (operation) {
                case AND -> {
                    for (int i = 0; i < count; i++) {
                        result[i] &= next[i];
                    }
                }
                case OR -> {
                    for (int i = 0; i < count; i++) {
                        result[i] |= next[i];
                    }
                }
                case XOR -> {
                    for (int i = 0; i < count; i++) {
                        result[i] ^= next[i];
                    }
                }
                case NOT -> {
                    for (int i = 0; i < count; i++) {
                        result[i] = (byte) ~result[i];
                    }
                }
            }
        }

        private static void read(StoredString source, int from, int count, byte[] into) {
            int there = Math.clamp((long) source.length() - from, 0, count);
            if (there > 0) {
                source.copyOut(from, into, 0, there);
            }
            Arrays.fill(into, there, count, (byte) 0);
        }
    }
}
