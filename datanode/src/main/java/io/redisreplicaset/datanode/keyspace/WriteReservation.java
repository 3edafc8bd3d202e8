package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import java.util.List;

/// Reserves memory for write commands before they change anything.
final class WriteReservation {
    /// Overhead allowances: per command for hash table growth, and per key or value.
    private static final long COMMAND_BYTES = 4096;

    private static final int ALLOCATION_BYTES = 64;

    /// Extra bytes reserved in advance, because searching for free memory on every command is too slow.
    private static final long AHEAD = 4L << 20;

    /// The most commands that one reservation can cover. Each may need one slot in the expiry index.
    static final int MAX_COMMANDS = (int) (AHEAD / COMMAND_BYTES) + 1;

    private final Memory memory;

    /// The unused bytes of the current reservation.
    private long left;

    WriteReservation(Memory memory) {
        this.memory = memory;
    }

    /// @param allocations the number of keys and values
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

    /// Drops the reservation, because memory was allocated outside a command.
    void invalidate() {
        left = 0;
    }
}
