package io.redisreplicaset.datanode.command.family.streams;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.value.ConsumerGroup;
import io.redisreplicaset.datanode.value.PendingEntry;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamValue;
import java.util.List;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;

/// XNACK: releases pending entries from their consumers, so that any consumer can claim them at once.
final class NackCommand {
    private NackCommand() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.STREAM, "xnack", -7, "8.8.0", "Lets other consumers claim pending entries now.")
                .arguments("""
                        key group mode(SILENT|FAIL|FATAL) IDS=ids(numids:integer id...) [RETRYCOUNT=count:integer]
                        [FORCE]
                        """)
                .complexity("O(1)")
                .flags(WRITE, FAST)
                .key(KeyUse.UPDATES)
                .runs(NackCommand::run));
    }

    /// @param deliveries maps an entry's delivery count to its new one
    private record Options(List<StreamId> ids, LongUnaryOperator deliveries, boolean isForced) {
        static Options parse(Invocation in) {
            LongUnaryOperator deliveries = mode(in);
            boolean isForced = false;
            int firstId = 0;
            int ids = 0;
            for (int i = 4; i < in.count(); i++) {
                if (in.is(i, "force")) {
                    isForced = true;
                } else if (in.is(i, "ids") && i + 1 < in.count()) {
                    long count = in.longArgument(++i, 1, Long.MAX_VALUE, "ERR numids must be a positive integer");
                    StreamCommands.require(count < in.count() - i, "number of IDs doesn't match numids");
                    firstId = i + 1;
                    ids = (int) count;
                    i += ids;
                } else if (in.is(i, "retrycount") && i + 1 < in.count()) {
                    long count = in.longArgument(++i);
                    StreamCommands.require(count >= 0, "Invalid RETRYCOUNT value, must be >= 0");
                    deliveries = _ -> count;
                } else {
                    throw new ErrorReply("ERR Unrecognized XNACK option '" + in.text(i) + "'");
                }
            }
            StreamCommands.require(ids > 0, "syntax error, expected IDS keyword");
            List<StreamId> parsed = IntStream.range(firstId, firstId + ids)
                    .mapToObj(i -> Ids.parseStrict(in, i))
                    .toList();
            return new Options(parsed, deliveries, isForced);
        }

        private static LongUnaryOperator mode(Invocation in) {
            if (in.is(3, "silent")) {
                return count -> Math.max(0, count - 1);
            }
            if (in.is(3, "fatal")) {
                return _ -> Long.MAX_VALUE;
            }
            StreamCommands.require(in.is(3, "fail"), "mode must be SILENT, FAIL, or FATAL");
            return count -> count;
        }
    }

    private static void run(Invocation in) {
        StreamValue stream = in.stream(in.lookupWrite(1));
        ConsumerGroup group = GroupCommands.groupOf(in, stream);
        ConsumerGroupChanges work = new ConsumerGroupChanges(in, 1, Objects.requireNonNull(stream), group);
        Options options = Options.parse(in);
        int count = options.ids.size();
        if (!new PendingBudget(in).tryAdd(work, count, 0)) {
            throw ErrorReply.memoryRefused();
        }
        int released = 0;
        for (StreamId id : options.ids) {
            PendingEntry entry = group.pending(id);
            if (entry != null || (options.isForced && stream.has(id))) {
                work.release(id, options.deliveries.applyAsLong(entry == null ? 0 : entry.deliveries()));
                released++;
            }
        }
        if (released > 0) {
            in.wake(1);
        }
        in.reply().integer(released);
    }
}
