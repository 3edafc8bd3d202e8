package io.redisreplicaset.datanode.command.spec;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// A key spec: describes which arguments of a command are keys, and how the command accesses them.
///
/// ACL checks rely on it to find the keys, so it must parse options exactly as the command does. That includes repeated
/// options, and values that look like option names.
public sealed interface KeySpec {
    /// Calls `found` with the argument index of each key.
    void find(Request request, IntConsumer found);

    KeyUse use();

    /// The key positions as "first key, last key, step", for clients that do not understand key specs. Null if the
    /// positions are not fixed.
    default @Nullable Range fixed() {
        return null;
    }

    /// Keys at every `step`-th index from `first` to `last`.
    ///
    /// @param last negative counts from the end
    record Range(int first, int last, int step, KeyUse use) implements KeySpec {
        @Override
        public Range fixed() {
            return this;
        }

        @Override
        public void find(Request request, IntConsumer found) {
            int end = last < 0 ? request.count() + last : Math.min(last, request.count() - 1);
            for (int i = first; i <= end; i += step) {
                found.accept(i);
            }
        }
    }

    /// Keys that follow a `numkeys` argument. If that exceeds the remaining arguments, no keys are found.
    ///
    /// @param step the number of arguments per key
    record Counted(int countAt, int step, KeyUse use) implements KeySpec {
        public Counted(int countAt, KeyUse use) {
            this(countAt, 1, use);
        }

        @Override
        public void find(Request request, IntConsumer found) {
            if (countAt < request.count() && request.isLong(countAt)) {
                long keys = request.asLong(countAt);
                boolean areThere = keys <= (request.count() - countAt - 1) / step;
                for (int i = 0; areThere && i < keys; i++) {
                    found.accept(countAt + 1 + i * step);
                }
            }
        }
    }

    /// Finds the keys in a syntax like XREAD's `STREAMS key1 key2 id1 id2`: the first half of the arguments after a
    /// keyword.
    ///
    /// @param reportedFrom the index at which COMMAND INFO tells clients to start looking for the keyword. The
    ///     server also finds it earlier
    /// @param others how many values each other option takes, so that no value is mistaken for the keyword
    record HalfAfterOption(String word, int reportedFrom, Map<String, Integer> others, KeyUse use) implements KeySpec {
        @Override
        public void find(Request request, IntConsumer found) {
            int option = firstOption(request, word, 1, others);
            int keys = (request.count() - option - 1) / 2;
            for (int key = option + 1; key <= option + keys; key++) {
                found.accept(key);
            }
        }
    }

    /// Finds the key that follows a keyword, as in `SORT … STORE key`. If the keyword is repeated, the last one
    /// wins.
    ///
    /// @param from the argument index at which the options start
    /// @param others how many values each other option takes, so that no value is mistaken for the keyword
    record AfterOption(String word, int from, Map<String, Integer> others, KeyUse use) implements KeySpec {
        @Override
        public void find(Request request, IntConsumer found) {
            int key = 0;
            for (int option = firstOption(request, word, from, others);
                    option + 1 < request.count();
                    option = firstOption(request, word, key + 1, others)) {
                key = option + 1;
            }
            if (key > 0) {
                found.accept(key);
            }
        }
    }

    /// Finds the keys of MIGRATE. Normally it has one key at a fixed position. If that argument is an empty string,
    /// all arguments after the KEYS keyword are keys.
    ///
    /// @param from the argument index at which the options start
    /// @param others how many values each other option takes, so that no value is mistaken for the keyword
    record FixedOrAfterOption(Range fixed, String word, int from, Map<String, Integer> others) implements KeySpec {
        @Override
        public KeyUse use() {
            return fixed.use();
        }

        @Override
        public void find(Request request, IntConsumer found) {
            int option = firstOption(request, word, from, others);
            if (option == request.count()) {
                fixed.find(request, found);
            } else if (request.length(fixed.first()) == 0) {
                for (int key = option + 1; key < request.count(); key++) {
                    found.accept(key);
                }
            }
        }
    }

    /// Stands for keys that are named by a pattern, as in `SORT … BY weight_*`. They are not known in advance, so
    /// the command itself checks that the ACL user may read all keys.
    record ByPattern(KeyUse use) implements KeySpec {
        @Override
        public void find(Request request, IntConsumer found) {}
    }

    /// Wraps a key spec that COMMAND INFO reports as `unknown`. Clients must use COMMAND GETKEYS to find these keys.
    record Unreported(KeySpec spec) implements KeySpec {
        @Override
        public KeyUse use() {
            return spec.use();
        }

        @Override
        public void find(Request request, IntConsumer found) {
            spec.find(request, found);
        }
    }

    /// The index at which `word` first occurs as an option, or the argument count if it does not.
    private static int firstOption(Request request, String word, int from, Map<String, Integer> others) {
        for (int i = from; i < request.count(); i++) {
            if (request.is(i, word)) {
                return i;
            }
            i += others.getOrDefault(Ascii.lowerCase(request.text(i)), 0);
        }
        return request.count();
    }
}
