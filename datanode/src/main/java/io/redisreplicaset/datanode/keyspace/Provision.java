package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import java.util.List;

/// Makes sure that commands have memory before they change anything.
final class Provision {
    /// What a command may take for the tables, and a key or a value beside its own bytes.
    private static final long COMMAND_BYTES = 4096;

    private static final int PIECE_BYTES = 64;

    /// To look for free memory is too much work for each command.
    private static final long AHEAD = 4L << 20;

    /// So many can run on what was made sure of at once, and each may give one key an expiry time.
    private static final int MOST_COMMANDS = (int) (AHEAD / COMMAND_BYTES) + 1;

    private final Memory memory;

    /// Of what was made sure of last, and no command has had yet.
    private long left;

    Provision(Memory memory) {
        this.memory = memory;
    }

    /// @param pieces how many keys and values there are
    /// @return false where that much is not to be had
    boolean prepare(long bytes, int pieces, List<Database> databases) {
        long wanted = COMMAND_BYTES + bytes + (long) pieces * PIECE_BYTES;
        if (wanted > left) {
            if (!reservePlaces(databases)) {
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

    private static boolean reservePlaces(List<Database> databases) {
        try {
            for (Database database : databases) {
                database.expiring().reserve(MOST_COMMANDS);
                database.expiringHashes().reserve(MOST_COMMANDS);
            }
            return true;
        } catch (MemoryRefusedException _) {
            return false;
        }
    }

    /// What was made sure of holds no longer: data have come that no command has brought.
    void forget() {
        left = 0;
    }
}
