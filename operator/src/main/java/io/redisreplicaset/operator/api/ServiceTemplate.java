package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The settings of one Service in `spec.services`. They override those that all client Services share.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
        value = LabelSyntax.USER_LABELS_CEL,
        fieldPath = ".labels",
        message = "must be valid labels whose keys are not reserved for the operator")
@ValidationRule(
        value = LabelSyntax.USER_ANNOTATIONS_CEL,
        fieldPath = ".annotations",
        message = "must have valid annotation keys that are not reserved for the operator")
public record ServiceTemplate(
        @JsonPropertyDescription("Type of this Service. Default: services.type.") @Nullable
        ServiceType type,

        @JsonPropertyDescription("Labels of this Service.") @Size(max = Bounds.LABEL_ENTRIES)
        Map<String, @Size(max = Bounds.LABEL_VALUE_CHARS) String> labels,

        @JsonPropertyDescription("Annotations of this Service, in addition to services.annotations.")
        @Size(max = Bounds.LABEL_ENTRIES)
        Map<String, @Size(max = Bounds.ANNOTATION_VALUE_CHARS) String> annotations) {

    public ServiceTemplate {
        labels = Absent.orEmpty(labels);
        annotations = Absent.orEmpty(annotations);
    }
}
