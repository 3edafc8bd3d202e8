package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.TlsSpec;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The two Secrets that the operator writes for TLS: the files of the nodes, and its own CA, which no pod mounts.
public final class TlsSecret {
    public static final String CERTIFICATE = "tls.crt";
    public static final String KEY = "tls.key";
    public static final String AUTHORITIES = "ca.crt";

    /// What nodes trust: the CAs, and their own certificate as itself.
    public static final String TRUSTED = "trusted.crt";

    /// Of a pod: which version of the files it should have. A kubelet renews the files of a pod that has changed at
    /// once, and those of the others within a minute or two.
    public static final String VERSION_ANNOTATION = RedisReplicaSet.GROUP + "/tls-files";

    private static final String CLUSTER_DOMAIN = ".cluster.local";

    private TlsSecret() {}

    /// @param files text by key
    public static Secret holding(RedisReplicaSet set, String name, Map<String, String> files) {
        Map<String, String> entries = new TreeMap<>(files);
        entries.replaceAll((_, text) -> NodeSecret.base64(text));
        return new SecretBuilder()
                .withMetadata(
                        Metadata.owned(set, name, Labels.ofSet(set.getMetadata().getName()))
                                .build())
                .withType("Opaque")
                .withData(entries)
                .build();
    }

    /// The text of each key.
    public static Map<String, String> files(Secret secret) {
        Map<String, String> files = new TreeMap<>(Objects.requireNonNullElse(secret.getData(), Map.of()));
        files.replaceAll((_, encoded) -> new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8));
        return files;
    }

    /// Every name under which a client may reach a node. Pods have a wildcard, so that scaling needs no certificate.
    public static List<String> dnsNames(RedisReplicaSet set, TlsSpec tls) {
        String name = set.getMetadata().getName();
        String namespace = "." + set.getMetadata().getNamespace();
        Stream<String> optional = NodeServices.optional(set).stream()
                .map(service -> service.getMetadata().getName());
        Stream<String> own = Stream.concat(
                        Stream.of(
                                Names.masterService(name),
                                Names.replicaService(name),
                                Names.sentinelService(name),
                                Names.nodesService(name),
                                "*." + Names.nodesService(name)),
                        optional)
                .flatMap(host -> Stream.of(
                        host, host + namespace, host + namespace + ".svc", host + namespace + ".svc" + CLUSTER_DOMAIN));
        return Stream.concat(own, tls.dnsNames().stream()).distinct().toList();
    }
}
