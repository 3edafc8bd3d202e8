package io.redisreplicaset.operator.desired;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/// The names of a replica set's Kubernetes objects.
public final class Names {
    private static final Pattern ORDINAL = Pattern.compile("0|[1-9][0-9]{0,8}");

    private Names() {}

    /// The name of a data node, also used as pod name and hostname. It is stable across pod and disk replacements.
    public static String node(String set, int ordinal) {
        return set + "-" + ordinal;
    }

    /// Parses the ordinal from a node name. Empty if the name does not belong to this replica set.
    public static OptionalInt ordinal(String set, String node) {
        String prefix = set + "-";
        if (!node.startsWith(prefix)) {
            return OptionalInt.empty();
        }
        String digits = node.substring(prefix.length());
        boolean isOrdinal = ORDINAL.matcher(digits).matches();
        return isOrdinal ? OptionalInt.of(Integer.parseInt(digits)) : OptionalInt.empty();
    }

    public static String pvc(String set, int ordinal) {
        return pvcOfPod(node(set, ordinal));
    }

    public static String pvcOfPod(String pod) {
        return "data-" + pod;
    }

    /// The Service that routes to the master.
    public static String masterService(String set) {
        return set;
    }

    /// The Service through which cluster clients discover the shards of a sharded set.
    public static String entryService(String shardedSet) {
        return shardedSet;
    }

    /// The EndpointSlices of the master's Service, for the primary and the secondary IP family.
    public static List<String> masterSlices(String set) {
        return List.of(set + "-master", set + "-master-secondary");
    }

    /// The Service of a sharded set for clients outside the Kubernetes cluster.
    public static String shardedExternalService(String shardedSet) {
        return shardedSet + "-external";
    }

    /// A shard's EndpointSlices of that Service, for the primary and the secondary IP family.
    public static List<String> externalSlices(String shard) {
        return List.of(shard + "-master-external", shard + "-master-external-secondary");
    }

    /// The read-only Service that routes to the replicas.
    public static String replicaService(String set) {
        return set + "-ro";
    }

    /// The optional Service over all data nodes, each of which proxies to the master.
    public static String allNodesService(String set) {
        return set + "-all";
    }

    /// The Service whose external address the connection Secret publishes.
    public static String externalService(RedisReplicaSet set) {
        String name = set.getMetadata().getName();
        return set.getSpec().services().announcesAllNodes() ? allNodesService(name) : masterService(name);
    }

    /// The names of the master's alias Services, without duplicates.
    static List<String> masterAliases(RedisReplicaSet set) {
        return set.getSpec().services().masterAliases().stream()
                .filter(alias -> !alias.equals(masterService(set.getMetadata().getName())))
                .distinct()
                .toList();
    }

    /// The headless Service that gives each data node a DNS name.
    public static String nodesService(String set) {
        return set + "-nodes";
    }

    /// The headless Service for Sentinel clients.
    public static String sentinelService(String set) {
        return set + "-sentinel";
    }

    public static String generatedSecret(String set) {
        return set + "-auth";
    }

    /// The Secret with the internal password of the operator and the data nodes. Applications do not need it.
    public static String internalSecret(String set) {
        return set + "-internal";
    }

    /// The Secret from which a data node reads its settings, users and passwords at startup.
    public static String profileSecret(String set) {
        return set + "-profile";
    }

    /// The Secret with the connection details for applications.
    public static String connectionSecret(String set) {
        return set + "-connection";
    }

    /// The Secret with the certificate, the key and the trusted CAs that pods mount.
    public static String nodesTlsSecret(String set) {
        return set + "-tls-nodes";
    }

    /// The Secret with the key of the operator's own CA.
    public static String authoritySecret(String set) {
        return set + "-tls-ca";
    }

    /// The archiver's pod.
    public static String archiver(String set) {
        return set + "-archiver";
    }

    public static String account(String set) {
        return set;
    }

    public static String disruptionBudget(String set) {
        return set;
    }

    /// The DNS name of a data node, stable across pod replacements.
    public static String host(RedisReplicaSet set, int ordinal) {
        return node(set.getMetadata().getName(), ordinal) + "." + nodesHost(set);
    }

    /// The DNS name that resolves to all data nodes.
    static String nodesHost(RedisReplicaSet set) {
        return nodesService(set.getMetadata().getName()) + "."
                + set.getMetadata().getNamespace() + ".svc";
    }

    /// The DNS name of the master's Service.
    public static String masterHost(RedisReplicaSet set) {
        return masterService(set.getMetadata().getName()) + "."
                + set.getMetadata().getNamespace() + ".svc";
    }
}
