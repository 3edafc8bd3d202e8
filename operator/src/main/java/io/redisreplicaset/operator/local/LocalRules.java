package io.redisreplicaset.operator.local;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.Problem;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.ShardedSetRules;
import io.redisreplicaset.operator.api.SpecRules;
import io.redisreplicaset.operator.desired.ShardSets;
import io.redisreplicaset.operator.resource.IntentReader;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Validates what a manifest's schema cannot: changes to a running set, and features that need Kubernetes. Pure.
final class LocalRules {
    private LocalRules() {}

    /// Returns the validation errors of a replica set.
    ///
    /// @param running the last accepted manifest; null at startup
    static List<Problem> problems(RedisReplicaSet set, @Nullable HasMetadata running) {
        List<Problem> problems = unsupported(set);
        problems.addAll(ofBackups(set.getSpec().backup(), set.getSpec().bootstrap()));
        if (set.getSpec().shard() != null) {
            problems.add(new Problem("spec.shard", "no value (run its RedisShardedSet instead)", "a shard"));
        }
        if (running instanceof RedisReplicaSet before) {
            problems.addAll(SpecRules.problems(set, before.getSpec()));
            problems.addAll(ofChange(set.getSpec(), before.getSpec()));
        }
        return problems;
    }

    static List<Problem> problems(RedisShardedSet set, @Nullable HasMetadata running) {
        Set<Problem> problems = new LinkedHashSet<>();
        String adopt = set.getSpec().adopt();
        if (adopt != null) {
            problems.add(new Problem("spec.adopt", "no value (rrs local does not support adoption)", adopt));
        }
        if (set.getSpec().external() != null) {
            problems.add(new Problem("spec.external", "no value (rrs local has no Services)", "a Service"));
        }
        problems.addAll(ofBackups(set.getSpec().backup(), set.getSpec().bootstrap()));
        for (int index = 0; index < set.getSpec().shards(); index++) {
            RedisReplicaSet shard = ShardSets.set(set, index);
            shard.getMetadata().setAnnotations(LocalShard.annotations(set, index));
            unsupported(shard).forEach(problem -> problems.add(ShardedSetRules.inTemplate(problem)));
        }
        LocalSource.problem(set.getSpec().source()).ifPresent(problems::add);
        if (running instanceof RedisShardedSet before) {
            problems.addAll(ShardedSetRules.problems(set, before.getSpec()));
            ofChange(set.getSpec().template(), before.getSpec().template())
                    .forEach(problem -> problems.add(ShardedSetRules.inTemplate(problem)));
        }
        return List.copyOf(problems);
    }

    /// Returns the changes that need PVCs or Secrets.
    private static List<Problem> ofChange(RedisReplicaSetSpec spec, RedisReplicaSetSpec old) {
        List<Problem> problems = new ArrayList<>();
        if (spec.persistence().enabled() && !old.persistence().enabled()) {
            problems.add(new Problem("spec.persistence.enabled", "false until rrs local is restarted", "true"));
        }
        if (!Objects.equals(spec.passwordSecret(), old.passwordSecret())) {
            problems.add(new Problem("spec.auth", "the Secret that the set was created with", "another Secret"));
        }
        return problems;
    }

    private static List<Problem> ofBackups(@Nullable BackupPolicy backup, @Nullable BootstrapSpec bootstrap) {
        List<Problem> problems = new ArrayList<>();
        if (backup != null) {
            problems.add(new Problem("spec.backup", "no value (rrs local does not support Jobs)", "backup settings"));
        }
        if (bootstrap != null) {
            problems.add(new Problem("spec.bootstrap", "no value (rrs local does not support backups)", "a backup"));
        }
        return problems;
    }

    private static List<Problem> unsupported(RedisReplicaSet set) {
        List<Problem> problems = new ArrayList<>(IntentReader.problems(set));
        if (set.getSpec().tls() != null) {
            problems.add(new Problem("spec.tls", "no value (rrs local does not support Secrets)", "TLS settings"));
        }
        if (set.getSpec().verification() != null) {
            problems.add(new Problem("spec.verification", "no value (rrs local does not verify)", "a schedule"));
        }
        String snapshot = set.getSpec().persistence().fromVolumeSnapshot();
        if (snapshot != null) {
            problems.add(new Problem(
                    "spec.persistence.fromVolumeSnapshot",
                    "no value (rrs local does not support VolumeSnapshots)",
                    snapshot));
        }
        LocalSource.problem(set.getSpec().source()).ifPresent(problems::add);
        return problems;
    }
}
