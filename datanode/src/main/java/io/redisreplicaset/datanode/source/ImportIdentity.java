package io.redisreplicaset.datanode.source;

import java.util.List;
import java.util.Optional;

/// How an import names itself when it closes its source, and how it recognises that closure later.
///
/// @param self empty for a shard whose operator closes the source without a name
/// @param ownsUnnamed whether a closure without a name is this import's: this master has sent it, or is a shard's,
///     whose operator closes the source after checking that no other set has
public record ImportIdentity(Optional<Successor> self, boolean ownsUnnamed) {
    /// Whether the source may have given its writes to another set.
    public boolean isForeign(Closure closure) {
        return switch (closure) {
            case Closure.Open _, Closure.Unknown _ -> false;
            case Closure.Unnamed _ -> !ownsUnnamed;
            case Closure.Yielded(Successor successor) ->
                self.filter(own -> own.id().equals(successor.id())).isEmpty();
            case Closure.Fenced(long value) -> value != fenceValue();
        };
    }

    /// Says why a cut-over can't use a foreign closure, and what to do instead.
    String refusal(SourceInfo source) {
        if (!source.isSet()) {
            return "another cut-over has closed the source, so another set may take writes. Follow that set. If there"
                    + " is none, run CONFIG SET " + SourceInfo.FENCE_SETTING + " 0 on the source and try again";
        }
        String successor = source.closure() instanceof Closure.Yielded(Successor named)
                ? named.name() + (isNamesake(named) ? " (an earlier import, or another set of that name)" : "")
                : "a set that it can't name";
        return "the source has already yielded to " + successor + ", which may take writes. Follow that set. If no"
                + " other set takes writes, force the cut-over";
    }

    private boolean isNamesake(Successor other) {
        return self.filter(own -> own.name().equals(other.name())).isPresent();
    }

    /// The `min-replicas-to-write` with which this import closes a Redis server.
    public long fenceValue() {
        return self.map(Successor::fenceValue).orElse(Closure.UNNAMED_FENCE);
    }

    /// The command that closes a set. CONFIG SET is not enough there, because a failover would undo it. A yield
    /// without a name can be repeated only without one.
    List<String> yieldCommand(SourceInfo source) {
        boolean repeatsUnnamed = ownsUnnamed && source.closure() instanceof Closure.Unnamed;
        return self.filter(_ -> source.namesSuccessors() && !repeatsUnnamed)
                .map(own -> List.of("REPLICASET", "YIELD", own.id(), own.name()))
                .orElse(List.of("REPLICASET", "YIELD"));
    }
}
