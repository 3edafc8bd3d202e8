package io.redisreplicaset.operator.api;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The part of [SpecRules] that validates `spec.source`, the external Redis server to import data from.
record SourceRules(SpecRules rules) {
    void check(@Nullable SourceSpec source) {
        if (source == null) {
            return;
        }
        host("spec.source.host", source.host());
        rules.range("spec.source.port", source.port(), 1, SourceSpec.MAX_PORT);
        rules.length("spec.source.username", source.username(), Bounds.USER_NAME_CHARS);
        AuthSpec.SecretRef secret = source.secretRef();
        if (secret != null) {
            AuthRules.problems("spec.source.secretRef", secret)
                    .forEach(problem -> rules.problem(problem.field(), problem.wanted(), problem.got()));
        } else if (source.username() != null) {
            rules.problem("spec.source.username", "secretRef to be set as well", "a user without a password");
        }
        SourceSpec.Tls tls = source.tls();
        if (tls != null) {
            rules.length("spec.source.tls.caSecretName", tls.caSecretName(), Bounds.OBJECT_NAME_CHARS);
            rules.length("spec.source.tls.secretName", tls.secretName(), Bounds.OBJECT_NAME_CHARS);
            if (tls.serverName() != null) {
                host("spec.source.tls.serverName", tls.serverName());
            }
        }
    }

    private void host(String field, @Nullable String host) {
        if (host == null || host.length() > Bounds.OBJECT_NAME_CHARS || !host.matches(SourceSpec.HOST_REGEX)) {
            rules.problem(field, "a name or an address, without a port", Objects.toString(host, "nothing"));
        }
    }
}
