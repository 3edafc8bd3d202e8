package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Where some of a command's keys are among its arguments.
public sealed interface KeySpec {
    /// Tells the position of each.
    void find(Request request, IntConsumer found);

    /// Where clients look for keys that know of fixed places only; null where these have none.
    default @Nullable Range fixed() {
        return null;
    }

    /// From one position to another, with others between them.
    ///
    /// @param last negative counts from the end
    record Range(int first, int last, int step) implements KeySpec {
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

    /// Behind an argument that says how many there are. Where it says more than there are arguments, none is a key.
    record Counted(int countAt) implements KeySpec {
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

    /// Behind a word, in the first half of what follows: `STREAMS key … id …`.
    ///
    /// @param from where the word may be at the earliest
    record HalfBehind(String word, int from) implements KeySpec {
        @Override
        public void find(Request request, IntConsumer found) {
            for (int i = from; i < request.count(); i++) {
                if (request.is(i, word)) {
                    int keys = (request.count() - i - 1) / 2;
                    for (int key = i + 1; key <= i + keys; key++) {
                        found.accept(key);
                    }
                    return;
                }
            }
        }
    }

    /// The one behind a word, wherever that is: `STORE key`.
    record Behind(String word, int from) implements KeySpec {
        @Override
        public void find(Request request, IntConsumer found) {
            for (int i = from; i + 1 < request.count(); i++) {
                if (request.is(i, word)) {
                    found.accept(i + 1);
                    return;
                }
            }
        }
    }

    /// The one behind an option, the last where the option comes twice: `SORT … STORE key`.
    ///
    /// @param from where the options begin
    /// @param others how many arguments other options take; those are no options themselves
    record BehindOption(String word, int from, Map<String, Integer> others) implements KeySpec {
        @Override
        public void find(Request request, IntConsumer found) {
            int key = 0;
            for (int i = from; i + 1 < request.count(); i++) {
                if (request.is(i, word)) {
                    key = ++i;
                } else {
                    i += others.getOrDefault(Ascii.lowerCase(request.text(i)), 0);
                }
            }
            if (key > 0) {
                found.accept(key);
            }
        }
    }

    /// One at a fixed place, or all behind an option, and then nothing may stand at that place:
    /// `MIGRATE … "" … KEYS key …`.
    ///
    /// @param from where the options begin
    /// @param others how many arguments other options take; those are no options themselves
    record FixedOrBehindOption(Range fixed, String word, int from, Map<String, Integer> others) implements KeySpec {
        @Override
        public void find(Request request, IntConsumer found) {
            for (int i = from; i < request.count(); i++) {
                if (request.is(i, word)) {
                    boolean isFree = request.length(fixed.first()) == 0;
                    for (int key = i + 1; isFree && key < request.count(); key++) {
                        found.accept(key);
                    }
                    return;
                }
                i += others.getOrDefault(Ascii.lowerCase(request.text(i)), 0);
            }
            fixed.find(request, found);
        }
    }
}
