package io.redisreplicaset.operator.sharding;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// The result of one decision.
///
/// @param reason what is happening or being waited for, for the status; empty when balanced
public record ShardingStep(List<ShardingAction> actions, Activity activity, String reason) {
    /// What the sharded set is doing.
    public enum Activity {
        /// The desired shards share the slots evenly.
        BALANCED,
        /// A round is open.
        ASSIGNING,
        MIGRATING,
        /// A shard has no master that answers, or a failed migration awaits its retry.
        WAITING,
        /// Resharding is due, but the intent forbids it.
        SUSPENDED,
        /// The user must act, for example because a migration does not fit or keeps failing.
        BLOCKED
    }

    public ShardingStep {
        actions = List.copyOf(actions);
    }

    static ShardingStep idle(Activity activity, String reason) {
        return new ShardingStep(List.of(), activity, reason);
    }

    static ShardingStep waitingFor(ShardingView view, Collection<Integer> shards) {
        return idle(Activity.WAITING, "waiting for a master and most voters of " + view.namesOf(shards));
    }

    static ShardingStep saving(ShardingState next, List<ShardingAction.Emit> events, String reason) {
        return new ShardingStep(List.of(new ShardingAction.Save(next, events, List.of())), Activity.ASSIGNING, reason);
    }

    ShardingStep with(List<? extends ShardingAction> more) {
        List<ShardingAction> all = new ArrayList<>(actions);
        all.addAll(more);
        return new ShardingStep(all, activity, reason);
    }
}
