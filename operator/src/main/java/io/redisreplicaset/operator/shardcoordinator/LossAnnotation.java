package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.resource.IntentReader;
import io.redisreplicaset.operator.sharding.LossApproval;
import java.util.Map;
import java.util.OptionalLong;

/// The `allow-data-loss` annotation of a sharded set, whose value is a term. Pure.
record LossAnnotation(RedisShardedSet set) {
    LossApproval approval() {
        if (!set.getSpec().template().persistence().enabled()) {
            return new LossApproval.NotNeeded();
        }
        String namespace = set.getMetadata().getNamespace();
        return new LossApproval.Needed(
                term(),
                text(),
                "kubectl" + (namespace == null ? "" : " -n " + namespace) + " annotate --overwrite rrsharded "
                        + set.getMetadata().getName() + " " + IntentReader.ALLOW_DATA_LOSS + "=");
    }

    /// Whether it names a term that is over, or is on a healthy set, where it would approve an unseen loss.
    boolean isSpent(RedisShardedSetStatus next) {
        return term().stream().anyMatch(term -> term < set.getStatus().term() || next.phase() == Phase.RUNNING);
    }

    private String text() {
        Map<String, String> annotations = Annotations.of(set);
        return annotations.getOrDefault(IntentReader.ALLOW_DATA_LOSS, "").strip();
    }

    private OptionalLong term() {
        String text = text();
        return text.matches("\\d{1,18}") ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
    }
}
