package io.redisreplicaset.datanode.type.json.command;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.type.json.path.ConcretePath;
import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.LocationLog;
import java.util.Arrays;
import java.util.List;

/// One command for replicas and the AOF: `command key path [words] [borrowed arguments] [options]`. Its path names one
/// value by member names and non-negative indexes.
///
/// @param words numbers or booleans, separated by spaces
/// @param from the first of the request's arguments that it repeats, without copying them
/// @param to the end of those arguments, exclusive
@SuppressWarnings("ArrayRecordComponent") // the effects that are compared share one empty array
record Effect(
        Effect.Name name, int keyIndex, JsonLocation location, byte[] words, int from, int to, List<byte[]> options) {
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
    static Effect of(Name name, JsonLocation location) {
        return of(name, location, LocationLog.NO_DETAIL);
    }

    static Effect of(Name name, JsonLocation location, byte[] words) {
        return new Effect(name, 1, location, words, 0, 0, List.of());
    }

    /// Adds it to a log, which keeps the rest of it once for a run of effects that differ in location and words.
    void addTo(LocationLog<Effect> log) {
        log.add(at(JsonLocation.ROOT, LocationLog.NO_DETAIL), location, words);
    }

    Effect at(JsonLocation place, byte[] itsWords) {
        return new Effect(name, keyIndex, place, itsWords, from, to, options);
    }

    private int countWords() {
        int count = words.length == 0 ? 0 : 1;
        for (byte each : words) {
            count += each == ' ' ? 1 : 0;
        }
        return count;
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
        long bytes = name.command.length + request.length(keyIndex) + ConcretePath.length(location);
        for (int i = from; i < to; i++) {
            bytes += request.offHeap(i) == null ? request.length(i) : 0;
        }
        for (byte[] option : options) {
            bytes += option.length;
        }
        return RespWriter.maxRequestBytes(3 + countWords() + to - from + options.size(), bytes + words.length);
    }

    void propagate(Invocation in) {
        byte[][] head = new byte[3 + countWords()][];
        head[0] = name.command;
        head[1] = in.bytes(keyIndex);
        head[2] = ConcretePath.of(location);
        for (int next = 3, start = 0, end = 1; end <= words.length; end++) {
            if (end == words.length || words[end] == ' ') {
                head[next++] = Arrays.copyOfRange(words, start, end);
                start = end + 1;
            }
        }
        in.propagateInBatches(head, from, to, options.toArray(byte[][]::new));
    }
}
