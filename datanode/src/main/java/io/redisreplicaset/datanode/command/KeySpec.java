package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Where some of a command's keys are among its arguments, and what becomes of them.
///
/// ACL rules rest on this, so a spec has to read options just as its command does: a name that looks like an option is
/// none, and of an option that comes twice the same one counts.
public sealed interface KeySpec {
    /// Tells the position of each.
    void find(Request request, IntConsumer found);

    KeyUse use();

    /// Where clients look for keys that know of fixed places only; null where these have none.
    default @Nullable Range fixed() {
        return null;
    }

    /// From one position to another, with others between them.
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

    /// After an argument that says how many there are. Where it says more than there are arguments, none is a key.
    record Counted(int countAt, KeyUse use) implements KeySpec {
        @Override
        public void find(Request request, IntConsumer found) {
            if (countAt < request.count() && request.isLong(countAt)) {
                long keys = request.asLong(countAt);
                boolean areThere = keys < request.count() - countAt;
                for (int i = countAt + 1; areThere && i <= countAt + keys; i++) {
                    found.accept(i);
                }
            }
        }
    }

    /// In the first half of what follows an option: `STREAMS key … id …`.
    ///
    /// @param toldFrom where clients are told to begin their search; the option may stand before that
    /// @param others how many arguments other options take; those are no options themselves
    record HalfAfterOption(String word, int toldFrom, Map<String, Integer> others, KeyUse use) implements KeySpec {
        @Override
        public void find(Request request, IntConsumer found) {
            int option = firstOption(request, word, 1, others);
            int keys = (request.count() - option - 1) / 2;
            for (int key = option + 1; key <= option + keys; key++) {
                found.accept(key);
            }
        }
    }

    /// The one after an option, the last where the option comes twice: `SORT … STORE key`.
    ///
    /// @param from where the options begin
    /// @param others how many arguments other options take; those are no options themselves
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

    /// One at a fixed place, or all after an option, and then nothing may stand at that place:
    /// `MIGRATE … "" … KEYS key …`.
    ///
    /// @param from where the options begin
    /// @param others how many arguments other options take; those are no options themselves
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

    /// Keys that no argument names: `SORT … BY weight_*`. The command itself asks whether its user may read all keys.
    record ByPattern(KeyUse use) implements KeySpec {
        @Override
        public void find(Request request, IntConsumer found) {}
    }

    /// Keys that clients are not told how to find: they have to ask COMMAND GETKEYS.
    record Untold(KeySpec spec) implements KeySpec {
        @Override
        public KeyUse use() {
            return spec.use();
        }

        @Override
        public void find(Request request, IntConsumer found) {
            spec.find(request, found);
        }
    }

    /// Where a word first stands as an option; the number of arguments where it never does.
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
