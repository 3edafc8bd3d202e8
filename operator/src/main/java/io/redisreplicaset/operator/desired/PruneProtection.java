package io.redisreplicaset.operator.desired;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// Keeps Argo CD away from PVCs and VolumeSnapshots.
///
/// With label tracking, Argo CD counts every object without an owner as part of the Application that its label
/// `app.kubernetes.io/instance` names. Flux needs nothing, since it prunes only what it has applied.
public final class PruneProtection {
    public static final Map<String, String> ANNOTATIONS = Collections.unmodifiableMap(new TreeMap<>(Map.of(
            "argocd.argoproj.io/sync-options", "Prune=false,Delete=false",
            "argocd.argoproj.io/compare-options", "IgnoreExtraneous")));

    private PruneProtection() {}
}
