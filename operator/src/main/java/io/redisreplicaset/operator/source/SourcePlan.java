package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.topology.Action;
import java.util.List;
import java.util.Optional;

/// The one thing to do next about a set's source.
public sealed interface SourcePlan {
    record Rest() implements SourcePlan {}

    /// Tell the master `REPLICASET SOURCE setId epoch` and these words.
    ///
    /// @param usesUp the annotation that is taken away once the master has agreed
    record Order(List<String> words, Optional<String> usesUp) implements SourcePlan {
        public Order {
            words = List.copyOf(words);
        }

        static Order of(String... words) {
            return new Order(List.of(words), Optional.empty());
        }
    }

    /// Tell the master where the source is, sealed.
    record Link(SourceAccess.Known access) implements SourcePlan {}

    /// Take the annotation away: it is done, or the event says why it can't be.
    record Withdraw(String annotation, Optional<Action.Emit> event) implements SourcePlan {}
}
