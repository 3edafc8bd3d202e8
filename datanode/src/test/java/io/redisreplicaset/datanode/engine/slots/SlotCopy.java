package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.persistence.rdb.KeyWriter;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.slots.SlotSet;

/// The parts of a slot migration that handle values, for tests in other packages.
public final class SlotCopy {
    private final SlotSet slots;

    public SlotCopy(SlotSet slots) {
        this.slots = slots;
    }

    public KeyWriter newWriter() {
        return new SlotKeyWriter(slots);
    }

    /// Whether the target would accept this command as a write to the slots.
    public boolean accepts(CommandTable commands, byte[][] command) {
        return new WriteFilter(commands, slots).scopeOf(Request.of(command)) == WriteFilter.Scope.MIGRATING;
    }
}
