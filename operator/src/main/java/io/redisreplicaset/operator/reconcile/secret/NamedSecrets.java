package io.redisreplicaset.operator.reconcile.secret;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.desired.Ownership;
import io.redisreplicaset.operator.desired.UserMetadata;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.kube.ApiErrors;
import io.redisreplicaset.operator.reconcile.kube.OwnerChecks;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.telemetry.OperatorMetrics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads and writes Secrets by name, because the operator has no permission to list or watch them.
public record NamedSecrets(KubernetesClient client, OperatorMetrics metrics) {
    public @Nullable Secret read(HasMetadata set, String name) {
        // Treat an invalid Secret name as a missing Secret. The client would throw, and a typo in one ACL user's
        // `secretRef` must not fail the reconcile.
        return name.matches("[a-z0-9][a-z0-9.-]*")
                ? client.secrets()
                        .inNamespace(set.getMetadata().getNamespace())
                        .withName(name)
                        .get()
                : null;
    }

    /// Reads one key of a Secret that `spec.source` refers to.
    public Optional<SourceAccess.Entry> entry(HasMetadata set, String name, String key) {
        return Optional.ofNullable(read(set, name))
                .flatMap(secret -> NodeSecret.password(secret, key)
                        .map(value -> new SourceAccess.Entry(
                                value, secret.getMetadata().getResourceVersion())));
    }

    /// Applies `spec.inheritedMetadata` to a Secret that the set owns. Other Secrets are returned unchanged.
    ///
    /// @param refusal receives the obstacle if the API server refuses the change
    @Nullable
    Secret inheritMetadata(RedisReplicaSet set, @Nullable Secret secret, Consumer<Obstacle> refusal) {
        if (secret == null || !secret.hasOwnerReferenceFor(set)) {
            return secret;
        }
        Optional<ObjectMeta> metadata = UserMetadata.inheritedBy(set.getSpec(), secret.getMetadata());
        if (metadata.isEmpty()) {
            return secret;
        }
        try {
            Secret updated = client.resource(
                            secret.edit().withMetadata(metadata.get()).build())
                    .update();
            metrics.wrote("secret");
            return updated;
        } catch (KubernetesClientException refused) {
            refusal.accept(Obstacle.of("Secret " + secret.getMetadata().getName()
                    + " did not get spec.inheritedMetadata: " + ApiErrors.messageOf(refused)));
            return secret;
        }
    }

    /// Reads a Secret that the operator generates, and adopts it if it is an orphan.
    @Nullable
    Secret readGenerated(HasMetadata set, String name) {
        Secret found = read(set, name);
        return found != null && Ownership.isOrphan(set, found) ? adopt(set, found, found.getData()) : found;
    }

    /// Like [#readGenerated], but throws if the Secret has another owner.
    @Nullable
    Secret readOwned(HasMetadata set, String name) {
        Secret secret = readGenerated(set, name);
        if (secret != null) {
            OwnerChecks.refuseForeign(secret, set.getMetadata().getUid());
        }
        return secret;
    }

    /// Makes the set the owner of the Secret and replaces its data. Fails if the Secret has changed since it was read.
    public Secret adopt(HasMetadata set, Secret orphan, Map<String, String> data) {
        OwnerChecks.requireLive(client, set);
        Secret adopted = client.resource(new SecretBuilder(orphan)
                        .editMetadata()
                        .withOwnerReferences(Ownership.afterAdoption(set, orphan))
                        .endMetadata()
                        .withData(data)
                        .build())
                .update();
        metrics.wrote("secret");
        return adopted;
    }

    /// Copies the current password to the generated Secret, if the spec now names another one. Otherwise removing
    /// `secretRef` would bring back a password that was retired, or that has leaked.
    void updateUnusedPassword(HasMetadata set, RedisReplicaSetSpec spec, String generated, String password) {
        AuthSpec auth = Objects.requireNonNullElse(spec.auth(), AuthSpec.UNSAID);
        AuthSpec.SecretRef named = auth.secretRef();
        if (named == null
                || named.name().equals(generated)
                || auth.users().stream()
                        .anyMatch(user -> user.secretRef().name().equals(generated))) {
            return;
        }
        Secret unused = read(set, generated);
        if (unused != null
                && unused.hasOwnerReferenceFor(set)
                && !NodeSecret.password(unused, NodeSecret.PASSWORD_KEY).equals(Optional.of(password))) {
            write(set, NodeSecret.withPassword(unused, password), unused);
        }
    }

    /// Creates or updates a Secret. Fails if it has changed since it was read, or does not belong to the set.
    Secret write(HasMetadata set, Secret wanted, @Nullable Secret present) {
        Secret written;
        if (present == null) {
            written = client.resource(wanted).create();
        } else {
            OwnerChecks.refuseForeign(present, set.getMetadata().getUid());
            written = client.resource(new SecretBuilder(present)
                            .withData(wanted.getData())
                            .build())
                    .update();
        }
        metrics.wrote("secret");
        return written;
    }
}
