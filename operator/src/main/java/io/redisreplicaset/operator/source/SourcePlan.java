package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.topology.model.Action;
import java.util.List;
import java.util.Optional;

/// The next action for replication from an external source.
public sealed interface SourcePlan {
    record Idle() implements SourcePlan {}

    /// Send the master a command that controls the import from an external Redis server: `REPLICASET SOURCE setId
    /// epoch`, followed by `words`.
    ///
    /// @param approval the value of `replace-data` that the command carries, for [SourcePlanner#sentApproval]
    record Order(List<String> words, Optional<String> approval) implements SourcePlan {
        public Order {
            words = List.copyOf(words);
        }

        static Order of(String... words) {
            return new Order(List.of(words), Optional.empty());
        }
    }

    /// Send the external Redis server's address and credentials to the master, encrypted.
    record Link(SourceAccess.Known access) implements SourcePlan {}

    /// Remove a request annotation because the request has completed or failed. If it failed, `event` explains why.
    record Withdraw(String annotation, Optional<Action.Emit> event) implements SourcePlan {}
}
