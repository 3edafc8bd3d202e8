package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.command.family.shared.ElementHash;
import io.redisreplicaset.datanode.resp.Request;

/// The two hashes of an item, from which all its bit positions are derived.
record ItemHash(long first, long step) {
    private static final long SEED = 0xc6a4a7935bd1e995L;

    static ItemHash of(Request request, int index) {
        long first = ElementHash.of(request.buffer(), request.offset(index), request.length(index), SEED);
        return new ItemHash(
                first, ElementHash.of(request.buffer(), request.offset(index), request.length(index), first));
    }

    /// The item's bit for hash function `number`, in a bitmap of `bits` bits.
    long bit(int number, long bits) {
        return Long.remainderUnsigned(first + number * step, bits);
    }
}
