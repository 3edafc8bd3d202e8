package io.redisreplicaset.datanode.command.family.strings;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.keyspace.StoredString;
import io.redisreplicaset.datanode.resp.RespWriter;
import org.jspecify.annotations.Nullable;

/// The LCS command: the longest common subsequence of two strings.
final class LcsCommand {
    private LcsCommand() {}

    static void register(CommandTable table) {
        table.add(define(
                        CommandGroup.STRING,
                        "lcs",
                        -3,
                        "7.0.0",
                        "Computes the longest common subsequence of two strings.")
                .arguments("""
                        key1:key key2:key [LEN] [IDX] [MINMATCHLEN=min-match-len:integer] [WITHMATCHLEN]
                        """)
                .complexity("O(N*M)")
                .flags(READONLY)
                .keys(1, 2, KeyUse.READS)
                .runs(LcsCommand::run));
    }

    /// The parsed options of LCS.
    ///
    /// @param showsMatches whether IDX was given
    /// @param minMatchLength the value of MINMATCHLEN
    private record Options(boolean showsLength, boolean showsMatches, boolean showsMatchLengths, long minMatchLength) {
        static Options parse(Invocation in) {
            boolean showsLength = false;
            boolean showsMatches = false;
            boolean showsMatchLengths = false;
            long minMatchLength = 0;
            for (int i = 3; i < in.count(); i++) {
                if (in.is(i, "len")) {
                    showsLength = true;
                } else if (in.is(i, "idx")) {
                    showsMatches = true;
                } else if (in.is(i, "withmatchlen")) {
                    showsMatchLengths = true;
                } else if (in.is(i, "minmatchlen") && i + 1 < in.count()) {
                    minMatchLength = in.longArgument(++i);
                } else {
                    throw ErrorReply.syntax();
                }
            }
            if (showsLength && showsMatches) {
                throw new ErrorReply("ERR If you want both the length and indexes, please just use IDX.");
            }
            return new Options(showsLength, showsMatches, showsMatchLengths, minMatchLength);
        }
    }

    private static @Nullable StoredString string(@Nullable StoredKey key) {
        if (key != null && key.isCollection()) {
            throw new ErrorReply("ERR The specified keys must contain string values");
        }
        return key == null ? null : key.string();
    }

    private static void run(Invocation in) {
        StoredKey firstKey = in.lookupRead(1);
        StoredKey secondKey = in.lookupRead(2);
        StoredString first = string(firstKey);
        StoredString second = string(secondKey);
        Options options = Options.parse(in);
        long firstLength = first == null ? 0 : first.length();
        long secondLength = second == null ? 0 : second.length();
        // Apply Redis's size limit, which assumes 4 bytes per cell of the LCS table. This server needs far less memory,
        // but rejects the same inputs for compatibility.
        long cells = (firstLength + 1) * (secondLength + 1);
        if (cells > in.node().settings().getLong(Directives.PROTO_MAX_BULK_BYTES) / Integer.BYTES) {
            throw new ErrorReply("ERR Insufficient memory, transient memory for LCS exceeds proto-max-bulk-len");
        }
        new HeapBudget(in).take(cells / Byte.SIZE);
        LongestCommonSubsequence common = first == null || second == null || firstLength == 0 || secondLength == 0
                ? new LongestCommonSubsequence(new byte[0], new byte[0])
                : new LongestCommonSubsequence(first.bytes(), second.bytes());
        if (options.showsMatches) {
            replyMatches(in.reply(), common, options);
        } else if (options.showsLength) {
            in.reply().integer(common.length());
        } else {
            in.reply().bulk(common.bytes());
        }
    }

    private static void replyMatches(RespWriter reply, LongestCommonSubsequence common, Options options) {
        reply.map(2);
        reply.bulk("matches");
        int mark = reply.length();
        int[] matchCount = {0};
        common.forEachMatch((inFirst, inSecond, length) -> {
            if (length >= options.minMatchLength) {
                reply.array(options.showsMatchLengths ? 3 : 2);
                replyRange(reply, inFirst, length);
                replyRange(reply, inSecond, length);
                if (options.showsMatchLengths) {
                    reply.integer(length);
                }
                matchCount[0]++;
            }
        });
        reply.insertArrayHeader(mark, matchCount[0]);
        reply.bulk("len");
        reply.integer(common.length());
    }

    private static void replyRange(RespWriter reply, int from, int length) {
        reply.array(2);
        reply.integer(from);
        reply.integer(from + length - 1L);
    }
}
