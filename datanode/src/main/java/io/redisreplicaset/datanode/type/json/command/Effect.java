package io.redisreplicaset.datanode.type.json.command;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.type.json.path.ConcretePath;
import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import java.util.List;
import java.util.stream.Stream;

/// One command for replicas and the AOF: `command key path [words] [borrowed arguments] [options]`. Its path names one
/// value by member names and non-negative indexes.
///
/// @param from the first of the request's arguments that it repeats, without copying them
/// @param to the end of those arguments, exclusive
record Effect(
        Effect.Name name,
        int keyIndex,
        JsonLocation location,
        List<byte[]> words,
        int from,
        int to,
        List<byte[]> options) {
    enum Name {
        SET,
        MERGE,
        DEL,
        CLEAR,
        STRAPPEND,
        ARRAPPEND,
        ARRINSERT,
        ARRPOP,
        ARRTRIM;

        @SuppressWarnings("ImmutableEnumChecker") // never modified
        private final byte[] command = Ascii.bytes("JSON." + name());
    }

    /// An effect on the request's first key.
    static Effect of(Name name, JsonLocation location, byte[]... words) {
        return new Effect(name, 1, location, List.of(words), 0, 0, List.of());
    }

    Effect onKey(int index) {
        return new Effect(name, index, location, words, from, to, options);
    }

    Effect borrowing(int first, int end) {
        return new Effect(name, keyIndex, location, words, first, end, options);
    }

    Effect withOptions(List<byte[]> all) {
        return new Effect(name, keyIndex, location, words, from, to, all);
    }

    /// The total length of the member names in its path.
    long nameBytes() {
        long bytes = 0;
        for (JsonLocation step = location; !step.isRoot(); step = step.parent()) {
            byte[] member = step.name();
            bytes += member == null ? 0 : member.length;
        }
        return bytes;
    }

    /// An upper bound for the buffer space that it takes. Off-heap arguments are shared, and take none.
    long bufferBytes(Request request) {
        long bytes = name.command.length + request.length(keyIndex) + (long) ConcretePath.of(location).length;
        for (int i = from; i < to; i++) {
            bytes += request.offHeap(i) == null ? request.length(i) : 0;
        }
        bytes += Stream.concat(words.stream(), options.stream())
                .mapToLong(word -> word.length)
                .sum();
        return RespWriter.maxRequestBytes(3 + words.size() + to - from + options.size(), bytes);
    }

    void propagate(Invocation in) {
        byte[][] head = new byte[3 + words.size()][];
        head[0] = name.command;
        head[1] = in.bytes(keyIndex);
        head[2] = ConcretePath.of(location);
        for (int i = 0; i < words.size(); i++) {
            head[3 + i] = words.get(i);
        }
        in.propagateInBatches(head, from, to, options.toArray(byte[][]::new));
    }
}
