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
        message = "every key and value has the syntax of a label, and no key belongs to the operator")
@ValidationRule(
        value = LabelSyntax.USER_ANNOTATIONS_CEL,
        fieldPath = ".annotations",
        message = "every key has the syntax of an annotation's, and none belongs to the operator")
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
