package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.cluster.ClusterState;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.script.ScriptCode;
import io.redisreplicaset.datanode.script.ScriptFlag;
import io.redisreplicaset.datanode.slots.SlotSet;

/// Checks the hash slots of the commands that one script calls. A script can neither wait nor be redirected, so a
/// key in the wrong slot fails the call.
final class ScriptSlots {
    private final ClusterState cluster;
    private final SlotFinder finder;
    private final boolean mayCrossSlots;

    // Fixed when the script begins, so that a new map or role does not stop it halfway.
    private final boolean isSingleShard;
    private final SlotSet local;

    /// The slot of the declared keys, or else of the first key that the script has used.
    private int scriptSlot;

    ScriptSlots(ClusterState cluster, SlotFinder finder, ScriptCode code, SlotSet local, int declaredSlot) {
        this.cluster = cluster;
        this.finder = finder;
        this.mayCrossSlots = !code.isDeclared() || code.has(ScriptFlag.ALLOW_CROSS_SLOT_KEYS);
        this.isSingleShard = cluster.isSingleShard();
        this.local = local;
        this.scriptSlot = declaredSlot;
    }

    /// Checks one call.
    ///
    /// @throws ErrorReply the script may not use the command's keys on this node
    void require(CommandSpec spec, Request request) {
        int slot = finder.slotOf(spec, request);
        if (!cluster.isUp() && (slot != SlotFinder.NO_KEYS || spec.has(CommandFlag.WRITE))) {
            throw new ErrorReply("ERR Script attempted to execute a command while the cluster is down");
        }
        if (slot == SlotFinder.NO_KEYS) {
            if (cluster.isHandingOver() && SlotRouter.isKeylessWrite(spec)) {
                // Not -TRYAGAIN: a client would repeat the script's earlier writes.
                throw new ErrorReply("ERR Script attempted '" + spec.name() + "' during a handover of hash slots");
            }
        } else if (!isSingleShard) {
            requireSlot(spec, slot);
        } else if (slot != scriptSlot) {
            // Whatever the script's flags, a second shard could own this undeclared key.
            cluster.countCrossSlotRequest();
        }
    }

    private void requireSlot(CommandSpec spec, int slot) {
        if (slot == SlotFinder.SEVERAL) {
            throw new ErrorReply("ERR Command '" + spec.name()
                    + "' in script attempted to access keys that don't hash to the same slot");
        }
        if (!local.contains(slot)) {
            throw new ErrorReply("ERR Script attempted to access a non local key in a cluster node");
        }
        if (!mayCrossSlots && SlotFinder.combine(scriptSlot, slot) == SlotFinder.SEVERAL) {
            throw new ErrorReply("ERR Script attempted to access keys that do not hash to the same slot");
        }
        scriptSlot = slot;
    }
}
