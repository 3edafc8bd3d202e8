package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.value.ExtendedType;

/// An [ExtendedType] with its commands. To add one, list its class in `META-INF/services`.
public interface DataType extends ExtendedType, ImportRules {
    /// The name of the Redis module whose behavior this type has, as `MODULE LIST` and `INFO modules` show it.
    String moduleName();

    /// That module's version, such as 80800.
    int moduleVersion();

    void register(CommandTable table);

    /// Estimates the memory of one of this type's writes, which a client has sent with a valid arity. The write waits
    /// while a snapshot needs that memory, or while eviction frees it. This must be cheap and change nothing.
    default WriteFootprint footprint(Settings settings, Database database, CommandSpec spec, Request request) {
        return WriteFootprint.NONE;
    }
}
