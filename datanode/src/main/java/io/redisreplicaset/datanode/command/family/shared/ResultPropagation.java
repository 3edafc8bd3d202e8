package io.redisreplicaset.datanode.command.family.shared;

import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.FloatText;
import io.redisreplicaset.datanode.value.SortedSetValue;
import java.util.ArrayList;
import java.util.List;

/// Propagates the sorted set that a command stores as DEL and ZADD, for options that Redis 7.0 replicas would refuse.

public final class ResultPropagation {
    private static final int MEMBERS_PER_COMMAND = 128;

    /// The size of a propagated score, plus the overhead of two arguments.
    private static final int MEMBER_BYTES = 64;

    private ResultPropagation() {}

    /// Like [Invocation#store]. A command from a master is left as it is, because no heap budget limits its result.
    ///
    /// @throws ErrorReply if the result exceeds the heap budget; it is then discarded
    public static void store(Invocation in, int keyIndex, SortedSetValue result, String event) {
        List<byte[][]> commands;
        try {
            commands = in.client().isUpstream() ? List.of() : commands(in.bytes(keyIndex), result, new HeapBudget(in));
        } catch (ErrorReply tooLarge) {
            result.discard();
            throw tooLarge;
        }
        in.store(keyIndex, result, KeyspaceEvents.SORTED_SET, event);
        if (in.dirty() > 0) {
            commands.forEach(in::propagateInstead);
        }
    }

    private static List<byte[][]> commands(byte[] key, SortedSetValue result, HeapBudget budget) {
        List<byte[][]> commands = new ArrayList<>();
        commands.add(new byte[][] {Ascii.bytes("DEL"), key});
        for (long from = 0; from < result.size(); from += MEMBERS_PER_COMMAND) {
            budget.takeChanges(1, key.length);
            List<byte[]> words = new ArrayList<>(List.of(Ascii.bytes("ZADD"), key));
            result.forEach(from, Math.min(result.size(), from + MEMBERS_PER_COMMAND), (member, score) -> {
                budget.takeChanges(0, (long) MEMBER_BYTES + member.length);
                words.add(Ascii.bytes(FloatText.text(score)));
                words.add(member);
            });
            commands.add(words.toArray(byte[][]::new));
        }
        return commands;
    }
}
