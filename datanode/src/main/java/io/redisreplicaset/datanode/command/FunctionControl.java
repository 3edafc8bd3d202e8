package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.persistence.rdb.RdbFormatException;
import io.redisreplicaset.datanode.script.FunctionLibraries;

/// Manages function libraries. They are part of the data set, although FLUSHALL keeps them.
public interface FunctionControl {
    /// The function libraries loaded on this node.
    FunctionLibraries libraries();

    /// Compiles a function library and installs it on this node.
    ///
    /// @param replaces whether to replace a library of the same name instead of failing
    /// @param isReplicated whether another node has already accepted the library. If so, a longer load timeout
    ///     applies
    /// @return the library's name
    /// @throws io.redisreplicaset.datanode.script.ScriptFailure if the library is invalid or its names are in use;
    ///     nothing is changed
    String load(byte[] source, boolean replaces, boolean isReplicated);

    /// Compiles the libraries of a FUNCTION DUMP payload and returns them, without installing them.
    ///
    /// @param isUrgent true to give each library the short timeout of FUNCTION LOAD; false for a longer timeout
    /// @throws RdbFormatException if the payload contains anything but libraries
    /// @throws io.redisreplicaset.datanode.script.ScriptFailure if a library is invalid or its names are in use
    FunctionLibraries restored(byte[] payload, boolean isUrgent) throws RdbFormatException;

    /// Replaces all of this node's libraries with `others`.
    void adopt(FunctionLibraries others);
}
