package io.redisreplicaset.operator.reconcile;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.NamespaceableResource;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;

/// A fake Kubernetes client that only reads and writes Secrets. Getting any other object returns the object that was
/// passed in.
public final class FakeSecrets {
    public final Map<String, Secret> stored = new HashMap<>();
    public boolean refusesWrites;

    public KubernetesClient client() {
        return api(KubernetesClient.class, "");
    }

    /// @param subject the name or Secret that the fluent call chain has selected so far
    private <T> T api(Class<T> type, Object subject) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> switch (method.getName()) {
                    case "secrets", "inNamespace" -> api(MixedOperation.class, subject);
                    case "withName", "resource" -> api(NamespaceableResource.class, arguments[0]);
                    case "get" -> subject instanceof String name ? stored.get(name) : subject;
                    case "create", "update" -> write((Secret) subject);
                    default -> throw new AssertionError(method);
                }));
    }

    private Secret write(Secret secret) {
        if (refusesWrites) {
            throw new KubernetesClientException("exceeded quota");
        }
        stored.put(secret.getMetadata().getName(), secret);
        return secret;
    }
}
