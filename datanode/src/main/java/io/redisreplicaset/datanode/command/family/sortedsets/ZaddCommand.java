package io.redisreplicaset.datanode.command.family.sortedsets;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.FloatText;
import io.redisreplicaset.datanode.value.SortedSetValue;

/// ZADD with all its options, and ZINCRBY.
final class ZaddCommand {
    private ZaddCommand() {}

    static void register(CommandTable table) {
        table.add(define(
                        CommandGroup.SORTED_SET,
                        "zadd",
                        -4,
                        "1.2.0",
                        "Sets the scores of sorted set members, adding those that are missing.")
                .arguments("""
                        key [condition(NX|XX)@3.0.2] [comparison(GT|LT)@6.2.0] [CH=change:token@3.0.2]
                        [INCR=increment:token@3.0.2] data(score:double member)...
                        """)
                .complexity("O(log(N))")
                .flags(WRITE, DENYOOM, FAST)
                .readsArgumentsInPlace()
                .key(KeyUse.UPDATES)
                .prefetchesElement(-1)
                .runs(ZaddCommand::add));
        table.add(define(CommandGroup.SORTED_SET, "zincrby", 4, "1.2.0", "Adds to the score of a member.")
                .arguments("key increment:integer member")
                .complexity("O(log(N))")
                .flags(WRITE, DENYOOM, FAST)
                .key(KeyUse.READS_AND_UPDATES)
                .prefetchesElement(3)
                .runs(in -> change(in, new Options(false, false, false, false, false, true, 2))));
    }

    /// The options of ZADD.
    ///
    /// @param onlyNew NX
    /// @param onlyPresent XX
    /// @param onlyGreater GT
    /// @param onlyLess LT
    /// @param countsChanged CH
    /// @param adds INCR
    /// @param firstScore the argument index of the first score
    private record Options(
            boolean onlyNew,
            boolean onlyPresent,
            boolean onlyGreater,
            boolean onlyLess,
            boolean countsChanged,
            boolean adds,
            int firstScore) {
        boolean allows(double before, double after) {
            return !(onlyGreater && after <= before) && !(onlyLess && after >= before);
        }
    }

    private static void add(Invocation in) {
        boolean nx = false;
        boolean xx = false;
        boolean gt = false;
        boolean lt = false;
        boolean ch = false;
        boolean incr = false;
        int at = 2;
        for (boolean isOption = true; isOption && at < in.count(); ) {
            isOption = true;
            if (in.is(at, "nx")) {
                nx = true;
            } else if (in.is(at, "xx")) {
                xx = true;
            } else if (in.is(at, "gt")) {
                gt = true;
            } else if (in.is(at, "lt")) {
                lt = true;
            } else if (in.is(at, "ch")) {
                ch = true;
            } else if (in.is(at, "incr")) {
                incr = true;
            } else {
                isOption = false;
            }
            at += isOption ? 1 : 0;
        }
        int rest = in.count() - at;
        if (rest == 0 || rest % 2 != 0) {
            throw ErrorReply.syntax();
        }
        if (nx && xx) {
            throw new ErrorReply("ERR XX and NX options at the same time are not compatible");
        }
        if ((gt && (nx || lt)) || (lt && nx)) {
            throw new ErrorReply("ERR GT, LT, and/or NX options at the same time are not compatible");
        }
        if (incr && rest > 2) {
            throw new ErrorReply("ERR INCR option supports a single increment-element pair");
        }
        change(in, new Options(nx, xx, gt, lt, ch, incr, at));
    }

    private static void change(Invocation in, Options options) {
        double[] scores = new double[(in.count() - options.firstScore) / 2];
        for (int i = 0; i < scores.length; i++) {
            scores[i] = in.doubleArgument(options.firstScore + 2 * i, ErrorReply.NOT_A_FLOAT);
        }
        SortedSetValue present = in.sortedSet(in.lookupWrite(1));
        if (present == null && options.onlyPresent) {
            if (options.adds) {
                in.reply().nil();
            } else {
                in.reply().integer(0);
            }
            return;
        }
        SortedSetValue set =
                present == null ? SortedSetValue.create(in.node().keyspace().values()) : present;
        Change change = new Change(in, options, set);
        for (int i = 0; i < scores.length; i++) {
            change.put(options.firstScore + 2 * i + 1, scores[i]);
        }
        if (present == null) {
            in.put(1, set, StoredKey.NO_EXPIRY);
        } else if (change.added + change.updated > 0) {
            in.touched(1);
        }
        change.finish();
    }

    /// Applies and counts the updates of one ZADD or ZINCRBY.
    private static final class Change {
        private final Invocation in;
        private final Options options;
        private final SortedSetValue set;
        private long added;
        private long updated;
        private double result = Double.NaN;

        Change(Invocation in, Options options, SortedSetValue set) {
            this.in = in;
            this.options = options;
            this.set = set;
        }

        void put(int memberAt, double given) {
            double before = SortedSetCommands.score(in, set, memberAt);
            boolean isNew = Double.isNaN(before);
            if (isNew ? options.onlyPresent : options.onlyNew) {
                return;
            }
            double after = options.adds && !isNew ? before + given : given;
            if (Double.isNaN(after)) {
                throw new ErrorReply("ERR resulting score is not a number (NaN)");
            }
            if (!isNew && !options.allows(before, after)) {
                return;
            }
            result = after;
            if (isNew || after != before) {
                Request request = in.request();
                boolean _ = set.put(request.buffer(), request.offset(memberAt), request.length(memberAt), after);
                added += isNew ? 1 : 0;
                updated += isNew ? 0 : 1;
            }
        }

        void finish() {
            if (added + updated > 0) {
                in.changed(added + updated);
                in.event(KeyspaceEvents.SORTED_SET, options.adds ? "zincr" : "zadd", 1);
            }
            if (!options.adds) {
                in.reply().integer(options.countsChanged ? added + updated : added);
            } else if (Double.isNaN(result)) {
                in.reply().nil();
            } else {
                in.reply().decimal(FloatText.text(result));
            }
        }
    }
}
