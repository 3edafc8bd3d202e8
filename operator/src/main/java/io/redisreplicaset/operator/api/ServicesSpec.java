package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// `spec.services`.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
        value = "!has(self.annotations) || self.annotations.all(k, " + LabelSyntax.USER_KEY_CEL + ")",
        fieldPath = ".annotations",
        message = "every key has the syntax of an annotation's, and none belongs to the operator")
public record ServicesSpec(
        @JsonPropertyDescription("Type of both Services.") @Default("ClusterIP")
        ServiceType type,

        @JsonPropertyDescription("Annotations of both Services, such as those that a load balancer reads.")
        @Size(max = Bounds.LABEL_ENTRIES)
        Map<String, @Size(max = Bounds.ANNOTATION_VALUE_CHARS) String> annotations,

        @JsonPropertyDescription("PreferClose: <set>-ro leads to replicas in the client's own zone where there are any."
                + " Needs Kubernetes 1.31.")
        @Nullable
        TrafficDistribution trafficDistribution) {

    public ServicesSpec {
        annotations = Absent.orEmpty(annotations);
    }
}
