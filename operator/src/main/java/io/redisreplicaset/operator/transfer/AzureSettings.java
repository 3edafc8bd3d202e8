package io.redisreplicaset.operator.transfer;

import java.net.URI;
import java.util.Optional;

/// The connection settings for an Azure container. Uses no SDK class, because the operator's command line also loads
/// it.
///
/// @param endpoint empty for Azure's public cloud
/// @param usesPodIdentity whether AKS's workload identity replaces the Secret's key
record AzureSettings(
        String account, String container, Optional<URI> endpoint, StoreSecret secret, boolean usesPodIdentity) {}
