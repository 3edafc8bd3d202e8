package io.redisreplicaset.operator.reconcile.kube;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The warning Events of one namespace. Kubernetes reports some failures nowhere else.
public interface Warnings {
    /// Lists the warning Events for an object name, including those of deleted objects with that name.
    List<Event> about(String kind, String name);

    default Stream<Event> about(HasMetadata object) {
        String uid = object.getMetadata().getUid();
        return about(object.getKind(), object.getMetadata().getName()).stream()
                .filter(event -> uid.equals(event.getInvolvedObject().getUid()));
    }

    /// Returns an uncached implementation: each lookup is one API request.
    static Warnings in(KubernetesClient client, String namespace) {
        return (kind, name) -> client.v1()
                .events()
                .inNamespace(namespace)
                .withFields(Map.of("type", "Warning", "involvedObject.kind", kind, "involvedObject.name", name))
                .list()
                .getItems();
    }

    static Optional<Event> latest(Stream<Event> events) {
        return events.max(Comparator.comparing(Warnings::lastSeen));
    }

    static Instant lastSeen(Event event) {
        return Instant.parse(Objects.requireNonNullElse(
                event.getLastTimestamp(), event.getMetadata().getCreationTimestamp()));
    }
}
