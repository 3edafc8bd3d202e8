package io.redisreplicaset.datanode.membership;

import java.util.List;

/// The result of a `REPLICASET` command: accepted or refused.
public sealed interface Outcome {
    /// The command was accepted. The caller must execute the actions in `effects` in order, then reply.
    record Accepted(List<Effect> effects) implements Outcome {
        public Accepted {
            effects = List.copyOf(effects);
        }
    }

    /// Nothing changed. `error` is the whole error reply without its leading `-`.
    record Refused(String error) implements Outcome {}
}
