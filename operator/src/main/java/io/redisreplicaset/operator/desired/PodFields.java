package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Looks up parts of a pod, which may have sidecars and no status yet.
public final class PodFields {
    private PodFields() {}

    public static Optional<Container> nodeContainer(Pod pod) {
        return pod.getSpec().getContainers().stream()
                .filter(container -> NodeContainer.NAME.equals(container.getName()))
                .findFirst();
    }

    /// The containers and native sidecars.
    static Stream<Container> runningContainers(PodSpec pod) {
        return Stream.concat(
                pod.getContainers().stream(),
                pod.getInitContainers().stream().filter(container -> "Always".equals(container.getRestartPolicy())));
    }

    public static List<String> nodeArguments(Pod pod) {
        return nodeContainer(pod).map(Container::getArgs).orElse(List.of());
    }

    public static Stream<PodCondition> conditions(Pod pod, String status) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(present -> present.getConditions().stream())
                .filter(condition -> status.equals(condition.getStatus()));
    }

    public static Optional<PodCondition> condition(Pod pod, String type, String status) {
        return conditions(pod, status)
                .filter(each -> type.equals(each.getType()))
                .findFirst();
    }

    public static boolean schedulerMessageContains(Pod pod, String words) {
        return condition(pod, "PodScheduled", "False")
                .map(PodCondition::getMessage)
                .filter(message -> message.contains(words))
                .isPresent();
    }

    public static boolean hasFinishedInit(Pod pod, String container) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status -> status.getInitContainerStatuses().stream())
                .anyMatch(status -> container.equals(status.getName()) && Boolean.TRUE.equals(status.getReady()));
    }
}
