package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.client.Transaction;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.KeySpec;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.slots.HashSlot;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Finds the hash slot of a request's keys. One instance is reused, so that routing allocates nothing.
final class SlotFinder implements IntConsumer {
    static final int NO_KEYS = -1;
    static final int SEVERAL = -2;

    private @Nullable Request current;
    private int slot;

    /// Returns the slot of all keys and shard channels of the request, [#NO_KEYS] or [#SEVERAL].
    int slotOf(CommandSpec spec, Request request) {
        List<KeySpec> keys = spec.keys();
        if (keys.size() == 1 && keys.getFirst() instanceof KeySpec.Range key && key.last() == 1) {
            return slotAt(request, 1); // a shortcut for most commands
        }
        slot = NO_KEYS;
        current = request;
        spec.findKeys(request, this);
        current = null;
        return slot;
    }

    int slotOf(Transaction transaction) {
        int[] common = {NO_KEYS};
        transaction.forEach((spec, request) -> common[0] = combine(common[0], slotOf(spec, request)));
        return common[0];
    }

    @Override
    public void accept(int keyIndex) {
        slot = combine(slot, slotAt(Objects.requireNonNull(current), keyIndex));
    }

    private static int slotAt(Request request, int index) {
        return HashSlot.of(request.buffer(), request.offset(index), request.length(index));
    }

    static int combine(int first, int second) {
        if (first == NO_KEYS) {
            return second;
        }
        return second == NO_KEYS || second == first ? first : SEVERAL;
    }
}
