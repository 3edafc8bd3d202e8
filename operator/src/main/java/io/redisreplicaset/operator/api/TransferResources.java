package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;

/// The requests and limits of a backup Job's pod, or of an archiver.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record TransferResources(
        @JsonPropertyDescription("Resource requests. Default: cpu: 100m and memory: 256Mi, each unless limits has it.")
        @Size(max = Bounds.RESOURCE_ENTRIES)
        Map<String, Quantity> requests,

        @JsonPropertyDescription("Resource limits. The Java heap gets 3/8 of the memory limit. Default: cpu: 1 and"
                + " memory: 256Mi, each unless requests has it.")
        @Size(max = Bounds.RESOURCE_ENTRIES)
        Map<String, Quantity> limits) {

    public TransferResources {
        requests = Absent.orEmpty(requests);
        limits = Absent.orEmpty(limits);
    }

    /// Whether there is a request or a limit for a resource, such as `cpu`.
    public boolean has(String resource) {
        return requests.containsKey(resource) || limits.containsKey(resource);
    }
}
