package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.topology.model.Action;
import java.util.List;
import java.util.Optional;

/// The next action for replication from an external source.
public sealed interface SourcePlan {
    record Idle() implements SourcePlan {}

    /// Send `REPLICASET SOURCE setId epoch` with these arguments to the master.
    ///
    /// @param usesUp the annotation to remove once the master accepts the command
    record Order(List<String> words, Optional<String> usesUp) implements SourcePlan {
        public Order {
            words = List.copyOf(words);
        }

        static Order of(String... words) {
            return new Order(List.of(words), Optional.empty());
        }
    }

    /// Send the source's address and credentials to the master, encrypted.
    record Link(SourceAccess.Known access) implements SourcePlan {}

    /// Remove the annotation: its command has completed, or `event` explains why it cannot.
    record Withdraw(String annotation, Optional<Action.Emit> event) implements SourcePlan {}
}
