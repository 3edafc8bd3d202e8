package io.redisreplicaset.operator.cluster;

import io.redisreplicaset.operator.Binding;
import io.redisreplicaset.operator.desired.TlsSecret;
import java.util.Map;
import redis.clients.jedis.HostAndPort;

/// An application that is configured only by the Secret `<set>-connection`, and rereads it for every connection.
record BoundApplication(KubernetesCluster cluster, String set) {

    Map<String, String> binding() {
        return TlsSecret.files(cluster.client()
                .secrets()
                .inNamespace(cluster.namespace())
                .withName(set + "-connection")
                .require());
    }

    String value(String key) {
        return binding().getOrDefault(key, "");
    }

    PacedWriter writer() {
        HostAndPort address = cluster.set(set).masterAddress();
        return new PacedWriter(() -> address, () -> new Binding(binding()).login(), PacedWriter.REPLY_MILLIS);
    }
}
