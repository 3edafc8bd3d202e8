package io.redisreplicaset.datanode.memory;

/// The workloads that [SnapshotProtocolIT] runs against the original and the mutated copy-on-write code.
enum ProtocolTrial {
    /// Random writes while snapshots are being read.
    SNAPSHOTS {
        @Override
        void run(long seed) throws Exception {
            try (Memory memory = openMemory()) {
                new SnapshotScenario(memory, 2_000, seed).run(24);
            }
        }
    },

    /// Random writes to a `CheckedMemory`, without snapshots.
    CHECKED_MEMORY {
        @Override
        void run(long seed) throws Exception {
            try (Memory memory = CheckedMemory.reserve()) {
                new SnapshotScenario(memory, 500, seed).run(0);
            }
        }
    },

    /// A writer and a snapshot reader race for the same blocks.
    RACE {
        @Override
        void run(long seed) throws Exception {
            try (Memory memory = openMemory()) {
                new RaceScenario(memory).run(500);
            }
        }
    },

    /// A read in the middle of a write to the same block, and the reverse.
    FORCED_RACE {
        @Override
        void run(long seed) {
            try (Memory memory = openMemory()) {
                new ForcedRace(memory).readDuringWrite();
            }
            try (Memory memory = openMemory()) {
                new ForcedRace(memory).writeDuringRead();
            }
        }
    };

    private static final int CAPACITY = 192 << 20;

    abstract void run(long seed) throws Exception;

    /// Returns a memory whose whole address range is readable, because a mutated `SnapshotView` may read anywhere.
    private static Memory openMemory() {
        return new Memory(new AddressSpace(CAPACITY, ArenaReservation::new));
    }

    /// The entry point that the test calls by reflection, in a separate class loader.
    static void run(String trial, long seed) throws Exception {
        valueOf(trial).run(seed);
    }
}
