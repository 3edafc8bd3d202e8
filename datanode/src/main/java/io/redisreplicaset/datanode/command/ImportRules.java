package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.command.client.SourceServer;
import io.redisreplicaset.datanode.resp.Request;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Decides which of a data type's commands an import may apply. An external server replicates them verbatim, and may
/// have stored another value than this server would. A refusal fails the link, and a full sync brings the right value.
///
/// The rules are never asked about one of our own data nodes.
public interface ImportRules {
    /// Returns why one of this type's commands may mean something else here than on `source`; empty if the two agree.
    /// The reason reaches the status and Events, so it must not quote keys or values.
    ///
    /// This is called before the command is run or queued, and its arity is not yet checked. If the answer
    /// depends on the stored value, accept the command here, and let its handler fail if
    /// [Client#foreignSource] is present. Inside MULTI, that is too late to stop the transaction's earlier
    /// commands, so prefer to refuse here.
    default Optional<String> importRefusal(SourceServer source, Request request) {
        return Optional.empty();
    }

    /// The module for this type that a server usually has, by name. It stands in if the server cannot be asked.
    ///
    /// @param server without modules
    default Map<String, SourceServer.Module> usualModule(SourceServer server) {
        return Map.of();
    }

    /// The names of the source's settings that change the meaning of this type's commands. They are read with `CONFIG
    /// GET` if the source has this type's module. If one changes during an import, a full sync follows.
    default List<String> sourceSettings() {
        return List.of();
    }

    /// Describes each of [#sourceSettings] that differs from ours or is unknown, and what to do. `rrs-node --check` and
    /// the import's status show these for a source that has this type's module.
    default List<String> settingMismatches(SourceServer source) {
        return List.of();
    }
}
