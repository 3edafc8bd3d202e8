package io.redisreplicaset.operator.app;

import io.redisreplicaset.operator.backup.Confinement;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The operator's startup options.
///
/// @param namespaces the namespaces to watch; empty for all
/// @param dataNodeImage the default for `spec.image`
/// @param operatorImage the operator's own image, used for backup and restore containers
/// @param leaseNamespace null for the operator's own namespace
/// @param port the health and metrics port; 0 to pick a free one
record OperatorSettings(
        Set<String> namespaces,
        String dataNodeImage,
        String operatorImage,
        boolean leaderElection,
        String lease,
        @Nullable String leaseNamespace,
        int port,
        Confinement confinement) {
    OperatorSettings {
        namespaces = Set.copyOf(namespaces);
    }

    /// Settings that leave it to each set whether its backups are confined.
    OperatorSettings(
            Set<String> namespaces,
            String dataNodeImage,
            String operatorImage,
            boolean leaderElection,
            String lease,
            @Nullable String leaseNamespace,
            int port) {
        this(
                namespaces,
                dataNodeImage,
                operatorImage,
                leaderElection,
                lease,
                leaseNamespace,
                port,
                Confinement.PER_SET);
    }
}
