package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.value.ExtendedType;

/// An [ExtendedType] with its commands. To add one, list its class in `META-INF/services`.
public interface DataType extends ExtendedType, ImportRules {
    /// The name of the Redis module whose behavior this type has, as `MODULE LIST` and `INFO modules` show it.
    String moduleName();

    /// That module's version, such as 80800.
    int moduleVersion();

    void register(CommandTable table);
}
