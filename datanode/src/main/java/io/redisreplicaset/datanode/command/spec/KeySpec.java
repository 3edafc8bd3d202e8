package io.redisreplicaset.datanode.command.spec;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// A key specification: the positions of some of a command's key arguments, and how they are accessed.
///
/// ACL checks depend on this, so a spec must parse options exactly as its command does, including values that look like
/// options and options that are repeated.
public sealed interface KeySpec {
    /// Calls `found` with the argument index of each key.
    void find(Request request, IntConsumer found);

    KeyUse use();

    /// The range for clients that know only first key, last key and step; null if the keys have no fixed positions.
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

    /// Keys in the first half of the arguments after a keyword: `STREAMS key … id …`.
    ///
    /// @param reportedFrom the search start index that is reported to clients; the keyword may come earlier
    /// @param others the argument count of each other option, so that its arguments are skipped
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

    /// The key after a keyword, as in `SORT … STORE key`. If the keyword is repeated, the last one wins.
    ///
    /// @param from the index of the first option
    /// @param others the argument count of each other option, so that its arguments are skipped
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

    /// Either one key at a fixed index, or, if that argument is empty, all keys after a keyword: `MIGRATE … "" … KEYS
    /// key …`.
    ///
    /// @param from the index of the first option
    /// @param others the argument count of each other option, so that its arguments are skipped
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

    /// Keys derived from a pattern: `SORT … BY weight_*`. The command itself checks that the user may read all keys.
    record ByPattern(KeyUse use) implements KeySpec {
        @Override
        public void find(Request request, IntConsumer found) {}
    }

    /// Keys whose positions are not reported to clients, which must use COMMAND GETKEYS.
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
