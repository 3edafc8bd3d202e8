package io.redisreplicaset.datanode.command.family.streams;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.streams.EntryRemoval.Outcome;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.value.ConsumerGroup;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;

/// XDELEX and XACKDEL: delete entries under a [ReferencePolicy], and reply with the outcome for each ID.
final class StreamDeletes {
    private static final String OPTIONS = "[condition(KEEPREF|DELREF|ACKED)] IDS=ids(numids:integer id...)";

    private StreamDeletes() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.STREAM, "xdelex", -5, "8.2.0", "Deletes entries, with regard to consumer groups.")
                .arguments("key " + OPTIONS)
                .complexity("O(1)")
                .flags(WRITE, FAST, FREES_MEMORY)
                .key(KeyUse.REMOVES)
                .runs(StreamDeletes::delete));
        table.add(define(CommandGroup.STREAM, "xackdel", -6, "8.2.0", "Acknowledges entries and deletes them.")
                .arguments("key group " + OPTIONS)
                .complexity("O(1)")
                .flags(WRITE, FAST, FREES_MEMORY)
                .key(KeyUse.UPDATES_AND_REMOVES)
                .runs(StreamDeletes::acknowledgeAndDelete));
    }

    private record Options(ReferencePolicy policy, int firstId, int ids) {
        static Options parse(Invocation in, int first) {
            ReferencePolicy policy = null;
            int firstId = 0;
            int ids = 0;
            for (int i = first; i < in.count(); i++) {
                ReferencePolicy given = ReferencePolicy.at(in, i);
                if (given != null && policy == null) {
                    policy = given;
                } else if (in.is(i, "ids") && i + 1 < in.count()) {
                    long count =
                            in.longArgument(++i, 1, Long.MAX_VALUE, "ERR Number of IDs must be a positive integer");
                    StreamCommands.require(
                            count < in.count() - i, "The `numids` parameter must match the number of arguments");
                    firstId = i + 1;
                    ids = (int) count;
                    i += ids;
                } else {
                    throw ErrorReply.syntax();
                }
            }
            return new Options(policy == null ? ReferencePolicy.KEEPREF : policy, firstId, ids);
        }
    }

    private static void delete(Invocation in) {
        StreamValue stream = in.stream(in.lookupWrite(1));
        Options options = Options.parse(in, 2);
        if (stream == null) {
            replyAllMissing(in, options);
        } else {
            remove(in, stream, options, EntryRemoval::delete);
        }
    }

    private static void acknowledgeAndDelete(Invocation in) {
        StreamValue stream = in.stream(in.lookupWrite(1));
        Options options = Options.parse(in, 3);
        ConsumerGroup group = stream == null ? null : stream.group(in.bytes(2));
        if (stream == null || group == null) {
            replyAllMissing(in, options);
            return;
        }
        remove(in, stream, options, (removal, id) -> {
            if (!removal.acknowledge(group, id)) {
                return Outcome.MISSING;
            }
            // A pending entry counts as deleted even if it had left the stream before.
            return removal.delete(id) == Outcome.REFERENCED ? Outcome.REFERENCED : Outcome.DELETED;
        });
    }

    private static void remove(
            Invocation in, StreamValue stream, Options options, BiFunction<EntryRemoval, StreamId, Outcome> plan) {
        EntryRemoval removal = new EntryRemoval(in, stream, options.policy);
        List<Outcome> outcomes = new ArrayList<>();
        for (int i = 0; i < options.ids; i++) {
            outcomes.add(plan.apply(removal, Ids.parseStrict(in, options.firstId + i)));
        }
        reply(in, outcomes);
        removal.commit("xdel");
    }

    private static void replyAllMissing(Invocation in, Options options) {
        reply(in, Collections.nCopies(options.ids, Outcome.MISSING));
    }

    private static void reply(Invocation in, List<Outcome> outcomes) {
        in.reply().array(outcomes.size());
        outcomes.forEach(outcome -> in.reply().integer(outcome.code));
    }
}
