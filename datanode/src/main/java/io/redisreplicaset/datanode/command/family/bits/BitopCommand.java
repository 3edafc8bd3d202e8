package io.redisreplicaset.datanode.command.family.bits;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.HeapBudget;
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
import org.jspecify.annotations.Nullable;

/// BITOP: combines strings bit by bit.
final class BitopCommand {
    /// Longer results are computed in chunks of this size, so that they are never entirely on the heap.
    private static final int PART_BYTES = ChunkedStringBuilder.MIN_BYTES - 1;

    /// BITOP counts this many bytes as one step of work towards the command time limit. They take about as long as
    /// one element lookup.
    private static final int BYTES_PER_STEP = 256;

    private BitopCommand() {}

    private enum Operation {
        AND,
        OR,
        XOR,
        NOT,
        /// The bits that are set in the first source and in no other.
        DIFF,
        /// The bits that are set in any other source, but not in the first.
        DIFF1,
        /// The bits that are set in the first source and in any other.
        ANDOR,
        /// The bits that are set in exactly one source.
        ONE;

        boolean comparesFirstWithOthers() {
            return this == DIFF || this == DIFF1 || this == ANDOR;
        }

        boolean isInRedis7() {
            return this != ONE && !comparesFirstWithOthers();
        }
    }

    static void register(CommandTable table) {
        table.add(define(CommandGroup.BITMAP, "bitop", -4, "2.6.0", "Stores a bitwise combination of strings.")
                .arguments("""
                        operation(AND|OR|XOR|NOT|DIFF@8.2.0|DIFF1@8.2.0|ANDOR@8.2.0|ONE@8.2.0)
                        destkey:key key:key1...
                        """)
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
            case "diff" -> Operation.DIFF;
            case "diff1" -> Operation.DIFF1;
            case "andor" -> Operation.ANDOR;
            case "one" -> Operation.ONE;
            default -> throw ErrorReply.syntax();
        };
        if (operation == Operation.NOT && in.count() != 4) {
            throw new ErrorReply("ERR BITOP NOT must be called with a single source key.");
        }
        if (operation.comparesFirstWithOthers() && in.count() < 5) {
            throw new ErrorReply("ERR BITOP " + operation + " must be called with at least two source keys.");
        }
        return operation;
    }

    private static void combine(Invocation in) {
        Operation operation = operation(in);
        List<@Nullable StoredString> sources = new ArrayList<>();
        int length = 0;
        boolean isAnyMissing = false;
        for (int i = 3; i < in.count(); i++) {
            StoredString source = Invocation.string(in.lookupRead(i));
            if (source != null) {
                sources.add(source);
                length = Math.max(length, source.length());
            } else if (!isAnyMissing) {
                sources.add(null); // further missing keys cannot change the result
                isAnyMissing = true;
            }
        }
        // A command from a master is left as it is, because no heap budget limits its result.
        boolean propagatesResult = !operation.isInRedis7() && !in.client().isUpstream();
        if (propagatesResult) {
            new HeapBudget(in).takeChanges(1, 2L * length);
        }
        if (length == 0) {
            removeResult(in);
        } else {
            store(in, new Mixer(operation, sources, Math.min(length, PART_BYTES)), length);
            in.event(KeyspaceEvents.STRING, "set", 2);
            in.changed();
        }
        if (propagatesResult && in.dirty() > 0) {
            propagateResult(in);
        }
        in.reply().integer(length);
    }

    private static void propagateResult(Invocation in) {
        StoredString result = Invocation.string(in.lookupNoStats(2));
        if (result == null) {
            in.propagateInstead(Ascii.bytes("DEL"), in.bytes(2));
        } else {
            byte[] copy = new byte[result.length()]; // reserved before the write, so it must not be refused now
            result.copyOut(0, copy, 0, copy.length);
            in.propagateInstead(Ascii.bytes("SET"), in.bytes(2), copy);
        }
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
        private final List<@Nullable StoredString> sources;
        private final byte[] result;
        private final byte[] next;

        /// For ONE: the bits that are set in several of the sources so far.
        private final byte[] repeated;

        Mixer(Operation operation, List<@Nullable StoredString> sources, int partBytes) {
            this.operation = operation;
            this.sources = sources;
            this.result = new byte[partBytes];
            this.next = new byte[partBytes];
            this.repeated = new byte[operation == Operation.ONE ? partBytes : 0];
        }

        /// Goes from the last source to the first, so that the first can be compared with the union of the others.
        void mix(Invocation in, int from, int count) {
            Arrays.fill(repeated, (byte) 0);
            read(sources.getLast(), from, count, result);
            for (int i = sources.size() - 2; i >= 0; i--) {
                in.spend(count / BYTES_PER_STEP);
                read(sources.get(i), from, count, next);
                combineNext(i > 0 && operation.comparesFirstWithOthers() ? Operation.OR : operation, count);
            }
            if (operation == Operation.NOT) {
                combineNext(operation, count);
            }
        }

        private void combineNext(Operation step, int count) {
            // A separate loop for each operation, so that it can be vectorized.
            switch (step) {
                case AND, ANDOR -> {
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
                case DIFF -> {
                    for (int i = 0; i < count; i++) {
                        result[i] = (byte) (next[i] & ~result[i]);
                    }
                }
                case DIFF1 -> {
                    for (int i = 0; i < count; i++) {
                        result[i] = (byte) (result[i] & ~next[i]);
                    }
                }
                case ONE -> {
                    for (int i = 0; i < count; i++) {
                        repeated[i] |= (byte) (result[i] & next[i]);
                        result[i] = (byte) ((result[i] | next[i]) & ~repeated[i]);
                    }
                }
                case NOT -> {
                    for (int i = 0; i < count; i++) {
                        result[i] = (byte) ~result[i];
                    }
                }
            }
        }

        private static void read(@Nullable StoredString source, int from, int count, byte[] into) {
            int there = source == null ? 0 : Math.clamp((long) source.length() - from, 0, count);
            if (source != null && there > 0) {
                source.copyOut(from, into, 0, there);
            }
            Arrays.fill(into, there, count, (byte) 0);
        }
    }
}
