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

/// Builds the two TLS Secrets: the data nodes' certificate files, and the operator's CA, which no pod mounts.
public final class TlsSecret {
    public static final String CERTIFICATE = "tls.crt";
    public static final String KEY = "tls.key";
    public static final String AUTHORITIES = "ca.crt";

    /// The data nodes' trust bundle: the CAs plus their own leaf certificate.
    public static final String TRUSTED = "trusted.crt";

    /// Pod annotation with the desired version of the TLS files. Changing it makes the kubelet refresh the mounted
    /// Secret immediately, instead of within a minute or two.
    public static final String VERSION_ANNOTATION = RedisReplicaSet.GROUP + "/tls-files";

    private static final String CLUSTER_DOMAIN = ".cluster.local";

    private TlsSecret() {}

    /// Builds a Secret with TLS files.
    ///
    /// @param files maps each file name, such as `tls.crt`, to its contents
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

    /// Returns the Secret's data, decoded from base64.
    public static Map<String, String> files(Secret secret) {
        Map<String, String> files = new TreeMap<>(Objects.requireNonNullElse(secret.getData(), Map.of()));
        files.replaceAll((_, encoded) -> new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8));
        return files;
    }

    /// Returns the certificate's DNS names. A wildcard covers the pods, so that scaling needs no new certificate.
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
