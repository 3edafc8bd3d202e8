package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.SourceSpec;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The address and credentials of the external Redis server to import from, or the reason why they could not be read
/// from the Secrets.
public sealed interface SourceAccess {
    /// The external Redis server's address and credentials, ready to send to the master.
    ///
    /// @param token a version ID that changes whenever they may have changed; it reveals nothing about passwords
    /// @param text their encoding for the command `REPLICASET SOURCE … LINK`
    record Known(String token, String text) implements SourceAccess {
        /// Returns one value of `text`, or an empty string if it has none of that name.
        public String field(String name) {
            return text.lines()
                    .filter(line -> line.startsWith(name + " "))
                    .map(line -> Base64.getDecoder().decode(line.substring(name.length() + 1)))
                    .map(value -> new String(value, StandardCharsets.UTF_8))
                    .findFirst()
                    .orElse("");
        }

        /// Whether a node of a cluster may have a certificate for this hostname or address, which it announces.
        ///
        /// A dead node's address can pass to an unrelated server with a valid certificate for it, which would
        /// receive the password. So an address counts only if the user has named the source by one.
        public boolean acceptsOwnName(String name) {
            return !field("tls-name").isEmpty()
                    && field("tls-name-fixed").isEmpty()
                    && (!isAddress(name) || isAddress(field("host")));
        }

        private static boolean isAddress(String host) {
            return host.contains(":") || host.matches("[\\d.]+");
        }

        @Override
        public String toString() {
            return "access " + token;
        }
    }

    record Lacking(String why) implements SourceAccess {}

    /// The value of one key in a Secret.
    ///
    /// @param version the Secret's resourceVersion
    record Entry(String value, String version) {
        @Override
        public String toString() {
            return "entry of version " + version;
        }
    }

    /// Resolves the external server's connection settings from the spec and the referenced Secrets.
    ///
    /// @param secrets looks up a value by Secret name and key
    static SourceAccess of(SourceSpec source, BiFunction<String, String, Optional<Entry>> secrets) {
        Map<String, String> fields = new TreeMap<>(
                Map.of("host", source.host(), "port", source.port().toString()));
        Optional.ofNullable(source.username()).ifPresent(user -> fields.put("user", user));
        SourceSpec.Tls tls = source.tls();
        if (tls != null) {
            fields.put("tls-name", Objects.requireNonNullElse(tls.serverName(), source.host()));
        }
        StringBuilder versions = new StringBuilder(fields.toString());
        for (Map.Entry<String, AuthSpec.SecretRef> wanted : references(source).entrySet()) {
            AuthSpec.SecretRef reference = wanted.getValue();
            Optional<Entry> entry = secrets.apply(reference.name(), reference.key());
            if (entry.isEmpty()) {
                return new Lacking("Secret " + reference.name() + " has no key " + reference.key());
            }
            fields.put(wanted.getKey(), entry.get().value());
            versions.append(reference).append(entry.get().version());
        }
        String token = tokenOf(versions.toString());
        fields.put("token", token);
        if (tls != null && tls.serverName() != null) {
            // Data nodes ignore this field, so it must not change the token.
            fields.put("tls-name-fixed", "yes");
        }
        return new Known(
                token,
                fields.entrySet().stream()
                        .map(field -> line(field.getKey(), field.getValue()))
                        .collect(Collectors.joining("\n")));
    }

    /// Adds the name under which the importing set closes the source.
    ///
    /// @param id the ID that all shards of a sharded set share; empty if the data node chooses one. It changes the
    ///     token, so that the shards of a re-created set learn the new ID before it closes the source
    default SourceAccess onBehalfOf(@Nullable String namespace, String name, Optional<String> id) {
        SourceAccess named = with("self-name", namespace == null ? name : namespace + "/" + name);
        if (id.isEmpty() || !(named instanceof Known(String token, String text))) {
            return named;
        }
        String next = tokenOf(token + id.get());
        SourceAccess renewed = new Known(next, text.replace(line("token", token), line("token", next)));
        return renewed.with("self-id", id.get());
    }

    private static String tokenOf(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /// Adds the UID of a replica set, so that a copy of its volumes cannot take its source's yield for its own.
    default SourceAccess ofResource(String uid) {
        return with("self-uid", uid);
    }

    private SourceAccess with(String name, String value) {
        return this instanceof Known(String token, String text)
                ? new Known(token, text + "\n" + line(name, value))
                : this;
    }

    private static String line(String name, String value) {
        return name + " " + Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
    }

    private static Map<String, AuthSpec.SecretRef> references(SourceSpec source) {
        Map<String, AuthSpec.SecretRef> references = new TreeMap<>();
        Optional.ofNullable(source.secretRef()).ifPresent(secret -> references.put("password", secret));
        Optional<SourceSpec.Tls> tls = Optional.ofNullable(source.tls());
        tls.map(SourceSpec.Tls::caSecretName)
                .ifPresent(name -> references.put("tls-ca", new AuthSpec.SecretRef(name, "ca.crt")));
        tls.map(SourceSpec.Tls::secretName).ifPresent(name -> {
            references.put("tls-cert", new AuthSpec.SecretRef(name, "tls.crt"));
            references.put("tls-key", new AuthSpec.SecretRef(name, "tls.key"));
        });
        return references;
    }
}
