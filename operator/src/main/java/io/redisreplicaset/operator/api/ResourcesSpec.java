package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;

/// `spec.resources`: the requests and limits of each data node.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record ResourcesSpec(
        @JsonPropertyDescription("Resource requests of each data node, for example cpu: 500m, memory: 1Gi.")
        @Size(max = Bounds.RESOURCE_ENTRIES)
        Map<String, Quantity> requests,

        @JsonPropertyDescription("Resource limits of each data node. The memory limit must be 1.2 times the data "
                + "plus 100 MiB, and at least 1.1 times the data plus 132 MiB. maxmemory defaults to "
                + "what the limit holds, and a higher one is capped at that.")
        @Size(max = Bounds.RESOURCE_ENTRIES)
        Map<String, Quantity> limits) {

    public ResourcesSpec {
        requests = Absent.orEmpty(requests);
        limits = Absent.orEmpty(limits);
    }
}
