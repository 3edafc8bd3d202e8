package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.script.ScriptSources;
import org.jspecify.annotations.Nullable;

/// State outside the keyspace that the master of a replica set replicates: `notify-keyspace-events` and scripts. On any
/// other data node the commands have only a local effect, and the callbacks below do nothing.
public interface RuntimeStateControl {
    /// Whether this node replicates changes to `notify-keyspace-events` and the script cache. If so, a command that
    /// changes them is treated like PUBLISH: it waits during a switchover, and its reply waits for the quorum.
    boolean replicatesChanges();

    /// A script that the master has replicated; null if there is none with this digest.
    ScriptSources.@Nullable Source script(String digest);

    /// Called after CONFIG SET has changed `notify-keyspace-events`, so that the new value can be replicated.
    void eventsSet(Invocation in);

    /// Called after SCRIPT LOAD has compiled a script, so that the script can be replicated.
    void scriptLoaded(Invocation in, String digest, byte[] source);

    /// Called after EVAL or EVAL_RO has run a script, so that the script can be replicated.
    void scriptEvaluated(Invocation in, String digest, byte[] source);

    /// Called after SCRIPT FLUSH has emptied the script cache, so that the flush can be replicated.
    void scriptsFlushed(Invocation in);

    /// Applies a change to `notify-keyspace-events` or the script cache, which arrives as a REPLCONF command in the
    /// replication stream or the AOF. Ignores any other REPLCONF.
    void applyRecord(Invocation in);
}
