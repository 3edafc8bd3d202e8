package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.modules.SearchCommand;
import io.redisreplicaset.datanode.script.ScriptSources;
import org.jspecify.annotations.Nullable;

/// Replicates the `notify-keyspace-events` setting and the script cache from the master of a replica set to its
/// replicas. On a replica or a standalone node, changes to them stay local and the callbacks below do nothing.
public interface RuntimeStateControl {
    /// Whether this node replicates changes to `notify-keyspace-events` and the script cache.
    ///
    /// If so, a command such as SCRIPT LOAD is treated like PUBLISH. It is paused during a planned change of
    /// master, and its reply waits until enough replicas have acknowledged it.
    boolean replicatesChanges();

    /// Looks up the source of a script replicated from the master, by its SHA-1 digest; null if unknown.
    ScriptSources.@Nullable Source script(String digest);

    /// Called after CONFIG SET has changed `notify-keyspace-events`, so that the new value can be replicated.
    void eventsSet(Invocation in);

    /// Called after SCRIPT LOAD has compiled a script, to send the script's source to the replicas.
    void scriptLoaded(Invocation in, String digest, byte[] source);

    /// Called after EVAL or EVAL_RO has run a script, so that the script can be replicated.
    void scriptEvaluated(Invocation in, String digest, byte[] source);

    /// Called after SCRIPT FLUSH has emptied the script cache, so that the flush can be replicated.
    void scriptsFlushed(Invocation in);

    /// Applies a replicated change to `notify-keyspace-events` or the script cache. The master encodes these
    /// changes as REPLCONF commands in the replication stream and the AOF. Other REPLCONF commands are ignored.
    void applyRecord(Invocation in);

    /// Notes what a replicated command of a search module has changed on its sender.
    void searchCommandSkipped(SearchCommand command, Invocation in);

    /// Notes that a flush of this database drops search indexes on a server that has them.
    void databaseFlushed(Invocation in, int database);
}
