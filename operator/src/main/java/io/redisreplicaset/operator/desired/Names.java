package io.redisreplicaset.operator.desired;

import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.List;
import java.util.OptionalInt;

/// What the objects of a set are called.
public final class Names {
    private Names() {}

    /// The node, its pod and its host name; it outlives disks and pods.
    public static String node(String set, int ordinal) {
        return set + "-" + ordinal;
    }

    /// The ordinal of a node, or empty where the name is none of this set's.
    public static OptionalInt ordinal(String set, String node) {
        String prefix = set + "-";
        if (!node.startsWith(prefix)) {
            return OptionalInt.empty();
        }
        String digits = node.substring(prefix.length());
        boolean isOrdinal = digits.matches("0|[1-9][0-9]{0,8}");
        return isOrdinal ? OptionalInt.of(Integer.parseInt(digits)) : OptionalInt.empty();
    }

    public static String claim(String set, int ordinal) {
        return "data-" + node(set, ordinal);
    }

    /// The Service that leads to the master.
    public static String masterService(String set) {
        return set;
    }

    /// The EndpointSlices of that Service: of the cluster's primary IP family, and of the other one.
    public static List<String> masterSlices(String set) {
        return List.of(set + "-master", set + "-master-secondary");
    }

    /// The Service that leads to the replicas, for reads.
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

    /// The additional Services of the master, each once.
    static List<String> masterAliases(RedisReplicaSet set) {
        return set.getSpec().services().masterAliases().stream()
                .filter(alias -> !alias.equals(masterService(set.getMetadata().getName())))
                .distinct()
                .toList();
    }

    /// The headless Service that gives each node a name of its own.
    public static String nodesService(String set) {
        return set + "-nodes";
    }

    /// The headless Service for clients that ask a Sentinel.
    public static String sentinelService(String set) {
        return set + "-sentinel";
    }

    public static String generatedSecret(String set) {
        return set + "-auth";
    }

    /// The Secret of the operator and the nodes, which no application needs.
    public static String internalSecret(String set) {
        return set + "-internal";
    }

    /// The Secret from which a node that starts reads settings, users and passwords.
    public static String profileSecret(String set) {
        return set + "-profile";
    }

    /// The Secret that tells applications how to connect.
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

    public static String account(String set) {
        return set;
    }

    public static String disruptionBudget(String set) {
        return set;
    }

    /// The DNS name of a node, the same for each pod that it will ever have.
    public static String host(RedisReplicaSet set, int ordinal) {
        String name = set.getMetadata().getName();
        return node(name, ordinal) + "." + nodesService(name) + "."
                + set.getMetadata().getNamespace() + ".svc";
    }
}
