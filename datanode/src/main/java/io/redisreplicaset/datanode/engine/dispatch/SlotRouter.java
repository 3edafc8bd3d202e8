package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.EffectiveFlags;
import io.redisreplicaset.datanode.command.client.Transaction;
import io.redisreplicaset.datanode.command.cluster.ClusterErrors;
import io.redisreplicaset.datanode.command.cluster.ClusterState;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.script.ScriptCode;
import io.redisreplicaset.datanode.script.ScriptFlag;
import io.redisreplicaset.datanode.slots.SlotSet;
import java.util.function.BooleanSupplier;

/// Decides in cluster mode whether a client's request runs on this node, waits, or is redirected. A request is routed
/// again after every wait, and a transaction again at EXEC.
final class SlotRouter {
    private final ClusterState cluster;
    private final BooleanSupplier isReplica;
    private final SlotFinder finder = new SlotFinder();

    SlotRouter(ClusterState cluster, BooleanSupplier isReplica) {
        this.cluster = cluster;
        this.isReplica = isReplica;
    }

    /// Routes a request.
    ///
    /// @return true if it may run, false if it must wait for a slot handover or a congested broadcast
    /// @throws ErrorReply one of [ClusterErrors]
    boolean route(Client client, EffectiveFlags flags, Request request) {
        Transaction executed = flags.executed();
        int slot = executed == null ? finder.slotOf(flags.spec(), request) : finder.slotOf(executed);
        if (slot == SlotFinder.SEVERAL) {
            cluster.requireSingleShard(client, ClusterErrors.CROSS_SLOT);
            return true;
        }
        if (cluster.isHandingOver() && mustWait(flags, slot)) {
            return false;
        }
        if (slot == SlotFinder.NO_KEYS) {
            // Otherwise DBSIZE and SCAN would report an empty shard, and FLUSHALL would delete hidden keys.
            if (!cluster.isUp() && (flags.has(CommandFlag.WRITE) || flags.has(CommandFlag.READONLY))) {
                throw ClusterErrors.down();
            }
            return !cluster.holdsPublishers() || !publishes(flags);
        }
        boolean isElsewhere = !cluster.serves(slot) || (redirectsToMaster(client) && !suitsReplica(client, flags));
        if (isElsewhere && !unsubscribes(flags)) {
            throw cluster.redirect(client, slot, isReplica.getAsBoolean());
        }
        return true;
    }

    /// SUNSUBSCRIBE affects only its own connection, so a redirect is of no use. Redisson would wait for the
    /// confirmation until its timeout.
    private static boolean unsubscribes(EffectiveFlags flags) {
        return flags.spec().name().equals("sunsubscribe");
    }

    private boolean mustWait(EffectiveFlags flags, int slot) {
        boolean waits = cluster.waiting().contains(slot) || hasKeylessWrite(flags) || isHeld(flags, slot);
        if (waits && cluster.isWaitOver()) {
            throw ClusterErrors.tryAgain();
        }
        return waits;
    }

    /// All scripts are held, because one may write keys that it does not declare, or outlast the hold.
    private boolean isHeld(EffectiveFlags flags, int slot) {
        if (flags.isQueued()) {
            return false;
        }
        if (flags.has(CommandFlag.RUNS_SCRIPT)) {
            return !cluster.held().isEmpty();
        }
        return cluster.held().contains(slot) && (flags.has(CommandFlag.WRITE) || flags.has(CommandFlag.MAY_REPLICATE));
    }

    private static boolean hasKeylessWrite(EffectiveFlags flags) {
        Transaction executed = flags.executed();
        return executed == null
                ? !flags.isQueued() && isKeylessWrite(flags.spec())
                : executed.specs().stream().anyMatch(SlotRouter::isKeylessWrite);
    }

    /// Whether the command affects all slots, as FLUSHALL and FUNCTION LOAD do.
    static boolean isKeylessWrite(CommandSpec spec) {
        return spec.has(CommandFlag.WRITE) && spec.keys().isEmpty();
    }

    /// Whether this is a replica that may redirect the client to its own shard's address. Two kinds of client are
    /// treated as in an unsharded set instead: one that came through that address, and one that may not understand
    /// -MOVED.
    private boolean redirectsToMaster(Client client) {
        return isReplica.getAsBoolean()
                && !client.connection().asksForMaster()
                && (client.isReadOnly() || !cluster.isSingleShard());
    }

    private static boolean suitsReplica(Client client, EffectiveFlags flags) {
        // SPUBLISH reaches the whole shard only through the master's replication stream.
        return flags.spec().has(CommandFlag.SUBSCRIBED)
                || (client.isReadOnly() && !flags.has(CommandFlag.WRITE) && !publishes(flags));
    }

    private static boolean publishes(EffectiveFlags flags) {
        return flags.has(CommandFlag.PUBSUB) && flags.has(CommandFlag.MAY_REPLICATE);
    }

    /// Begins routing the commands of the script that `in` runs.
    ///
    /// @throws ErrorReply the script has the flag `no-cluster`
    ScriptSlots beginScript(Invocation in, ScriptCode code) {
        Client caller = in.client();
        if (code.has(ScriptFlag.NO_CLUSTER)) {
            cluster.requireSingleShard(caller, "ERR Can not run script on cluster, 'no-cluster' flag is set.");
        }
        SlotSet local = redirectsToMaster(caller) && !caller.isReadOnly() ? SlotSet.EMPTY : cluster.served();
        return new ScriptSlots(cluster, finder, code, local, finder.slotOf(in.spec(), in.request()));
    }
}
