package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;

/// `spec.inheritedMetadata` and `spec.pvcMetadata`: labels and annotations for objects that the operator creates.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
        value = LabelSyntax.USER_LABELS_CEL,
        fieldPath = ".labels",
        message = "must be valid labels whose keys are not reserved for the operator")
@ValidationRule(
        value = LabelSyntax.USER_ANNOTATIONS_CEL,
        fieldPath = ".annotations",
        message = "must have valid annotation keys that are not reserved for the operator")
public record MetadataSpec(
        @JsonPropertyDescription("Labels to add.") @Size(max = Bounds.LABEL_ENTRIES)
        Map<String, @Size(max = Bounds.LABEL_VALUE_CHARS) String> labels,

        @JsonPropertyDescription("Annotations to add.") @Size(max = Bounds.LABEL_ENTRIES)
        Map<String, @Size(max = Bounds.ANNOTATION_VALUE_CHARS) String> annotations) {

    public MetadataSpec {
        labels = Absent.orEmpty(labels);
        annotations = Absent.orEmpty(annotations);
    }
}
