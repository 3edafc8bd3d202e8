package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Builds the Secret with an application's connection details. Its keys follow the Service Binding specification
/// (servicebinding.io).
public final class ConnectionSecret {
    private ConnectionSecret() {}

    /// Builds the connection Secret of a replica set.
    ///
    /// @param password the password of the user `default`; every node must already accept it
    /// @param authorities the trusted CAs as PEM; empty if applications connect without TLS
    public static Secret of(
            RedisReplicaSet set, String password, Optional<String> authorities, Optional<ExternalAddress> outside) {
        String name = set.getMetadata().getName();
        String domain = "." + set.getMetadata().getNamespace() + ".svc";
        String host = Names.masterService(name) + domain;
        Map<String, String> entries = new TreeMap<>();
        entries.put("type", "redis");
        entries.put("provider", RedisReplicaSet.GROUP);
        entries.put("host", host);
        entries.put("port", String.valueOf(NodePorts.REDIS));
        entries.put("username", "default");
        entries.put("password", password);
        String scheme = authorities.isPresent() ? "rediss" : "redis";
        authorities.ifPresent(text -> entries.putAll(Map.of("ssl", "true", TlsSecret.AUTHORITIES, text)));
        String login = scheme + "://default:" + escaped(password) + "@";
        entries.put("uri", login + host + ":" + NodePorts.REDIS);
        outside.ifPresent(address -> {
            entries.put("external-host", address.host());
            entries.put("external-port", String.valueOf(address.port()));
            entries.put("external-uri", login + address.authority());
        });
        entries.put("sentinels", Names.sentinelService(name) + domain + ":" + NodePorts.SENTINEL);
        entries.replaceAll((_, value) -> NodeSecret.base64(value));
        return new SecretBuilder()
                .withMetadata(Metadata.owned(set, Names.connectionSecret(name), Labels.ofSet(name))
                        .build())
                .withType("servicebinding.io/redis")
                .withData(entries)
                .build();
    }

    /// Percent-encoding, RFC 3986 section 2.
    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            boolean isPlain = each > 0 && (Character.isLetterOrDigit(each) || "-._~".indexOf(each) >= 0);
            escaped.append(isPlain ? Character.toString(each) : "%%%02X".formatted(each));
        }
        return escaped.toString();
    }
}
