package io.redisreplicaset.datanode.command.family.admin;

import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.KeySpec;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// Formats a command's [KeySpec]s as the `begin_search` and `find_keys` steps of COMMAND INFO.
/// https://redis.io/docs/latest/develop/reference/key-specs/
final class KeySpecReplies {
    /// The `begin_search` or `find_keys` part of a key spec in COMMAND INFO.
    ///
    /// @param keyword the keyword that precedes the keys, such as STREAMS; empty if there is none
    private record Step(String type, String keyword, List<String> names, List<Integer> numbers) {
        static final Step UNKNOWN = new Step("unknown", "", List.of(), List.of());

        static Step index(int at) {
            return new Step("index", "", List.of("index"), List.of(at));
        }

        /// Returns the `begin_search` step for keys that follow a keyword.
        ///
        /// @param from the argument index at which the search for the keyword starts; negative to search
        ///     backwards
        static Step behind(String word, int from) {
            return new Step("keyword", word.toUpperCase(Locale.ROOT), List.of("startfrom"), List.of(from));
        }

        /// Builds a key spec's `find_keys` step of type `range`.
        ///
        /// @param last the last key's index relative to the first; negative counts from the end
        /// @param share the `limit` field: 2 if only half of the remaining arguments are keys, as in XREAD;
        ///     otherwise 0
        static Step range(int last, int step, int share) {
            return new Step("range", "", List.of("lastkey", "keystep", "limit"), List.of(last, step, share));
        }

        static Step counted(int step) {
            return new Step("keynum", "", List.of("keynumidx", "firstkey", "keystep"), List.of(0, 1, step));
        }
    }

    /// One key spec in the COMMAND INFO reply.
    ///
    /// @param mayMissKeys whether to report the `incomplete` flag, which means that the spec may not find all keys
    private record Search(KeyUse use, Step begin, Step find, boolean mayMissKeys) {}

    private KeySpecReplies() {}

    static void describe(RespWriter reply, CommandSpec command) {
        List<Search> searches =
                command.keys().stream().flatMap(KeySpecReplies::searches).toList();
        reply.set(searches.size());
        for (Search search : searches) {
            List<String> flags = new ArrayList<>(search.use().flags());
            if (search.mayMissKeys()) {
                flags.add("incomplete");
            }
            if (command.keyUseVaries()) {
                flags.add("variable_flags");
            }
            reply.map(3);
            reply.bulk("flags");
            CommandReplies.flags(reply, flags);
            step(reply, "begin_search", search.begin());
            step(reply, "find_keys", search.find());
        }
    }

    private static Stream<Search> searches(KeySpec spec) {
        return switch (spec) {
            case KeySpec.Range(int first, int last, int step, KeyUse _) ->
                one(spec, Step.index(first), Step.range(last < 0 ? last : last - first, step, 0));
            case KeySpec.Counted counted -> one(spec, Step.index(counted.countAt()), Step.counted(counted.step()));
            case KeySpec.HalfAfterOption half ->
                one(spec, Step.behind(half.word(), half.reportedFrom()), Step.range(-1, 1, 2));
            case KeySpec.AfterOption after -> one(spec, Step.behind(after.word(), after.from()), Step.range(0, 1, 0));
            case KeySpec.FixedOrAfterOption either ->
                Stream.concat(
                        searches(either.fixed()),
                        Stream.of(new Search(spec.use(), Step.behind(either.word(), -2), Step.range(-1, 1, 0), true)));
            case KeySpec.ByPattern _, KeySpec.Unreported _ -> one(spec, Step.UNKNOWN, Step.UNKNOWN);
        };
    }

    private static Stream<Search> one(KeySpec spec, Step begin, Step find) {
        return Stream.of(new Search(spec.use(), begin, find, false));
    }

    private static void step(RespWriter reply, String name, Step step) {
        reply.bulk(name);
        reply.map(2);
        reply.bulk("type");
        reply.bulk(step.type());
        reply.bulk("spec");
        reply.map(step.names().size() + (step.keyword().isEmpty() ? 0 : 1));
        if (!step.keyword().isEmpty()) {
            reply.bulk("keyword");
            reply.bulk(step.keyword());
        }
        for (int i = 0; i < step.names().size(); i++) {
            reply.bulk(step.names().get(i));
            reply.integer(step.numbers().get(i));
        }
    }
}
