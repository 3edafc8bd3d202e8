package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import java.util.List;

/// Reserves memory for write commands before they change anything.
final class WriteReservation {
    /// Extra bytes reserved for each command, in case a hash table has to grow.
    private static final long COMMAND_BYTES = 4096;

    private static final int ALLOCATION_BYTES = 64;

    /// Extra bytes reserved in advance, because searching for free memory on every command is too slow.
    private static final long AHEAD = 4L << 20;

    /// The maximum number of commands that can run before memory is reserved again. The expiry index keeps this
    /// many entries free, since each command may add a TTL.
    static final int MAX_COMMANDS = (int) (AHEAD / COMMAND_BYTES) + 1;

    private final Memory memory;

    /// The bytes that are still reserved for upcoming write commands.
    private long left;

    WriteReservation(Memory memory) {
        this.memory = memory;
    }

    /// Reserves memory for a command that will store `bytes` of data.
    ///
    /// @param allocations how many keys and values the command will store
    /// @return false if the memory is not available
    boolean prepare(long bytes, int allocations, List<Database> databases) {
        long wanted = COMMAND_BYTES + bytes + (long) allocations * ALLOCATION_BYTES;
        if (wanted > left) {
            if (!reserveExpirySlots(databases)) {
                return false;
            }
            boolean isMuch = memory.prepare(wanted + AHEAD);
            if (!isMuch && !memory.prepare(wanted)) {
                return false;
            }
            left = isMuch ? wanted + AHEAD : wanted;
        }
        left -= wanted;
        return true;
    }

    private static boolean reserveExpirySlots(List<Database> databases) {
        try {
            for (Database database : databases) {
                database.expiring().reserve(MAX_COMMANDS);
                database.expiringHashes().reserve(MAX_COMMANDS);
            }
            return true;
        } catch (MemoryRefusedException _) {
            return false;
        }
    }

    /// Makes the next write reserve memory again. Call it after allocating outside a command, which may have used
    /// up the reserved memory.
    void invalidate() {
        left = 0;
    }
}
