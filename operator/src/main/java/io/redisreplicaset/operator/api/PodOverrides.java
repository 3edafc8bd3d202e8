package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `spec.podTemplate`.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
        value = "!has(self.priorityClassName) || self.priorityClassName.matches('" + NameSyntax.OBJECT_REGEX + "')",
        fieldPath = ".priorityClassName",
        message = "is a DNS name in lower case")
@ValidationRule(
        value = "!has(self.runtimeClassName) || self.runtimeClassName.matches('" + NameSyntax.OBJECT_REGEX + "')",
        fieldPath = ".runtimeClassName",
        message = "is a DNS name in lower case")
@ValidationRule(
        value = "!has(self.schedulerName) || self.schedulerName.matches('" + NameSyntax.OBJECT_REGEX + "')",
        fieldPath = ".schedulerName",
        message = "is a DNS name in lower case")
@ValidationRule(
        value = "!has(self.imagePullSecrets) || self.imagePullSecrets.all(n, n.matches('" + NameSyntax.OBJECT_REGEX
                + "'))",
        fieldPath = ".imagePullSecrets",
        message = "every entry is the name of a Secret")
public record PodOverrides(
        @JsonPropertyDescription("PriorityClass of the pods.") @Size(max = Bounds.OBJECT_NAME_CHARS) @Nullable
        String priorityClassName,

        @JsonPropertyDescription("RuntimeClass of the pods.") @Size(max = Bounds.OBJECT_NAME_CHARS) @Nullable
        String runtimeClassName,

        @JsonPropertyDescription("The scheduler that places the pods.") @Size(max = Bounds.OBJECT_NAME_CHARS) @Nullable
        String schedulerName,

        @JsonPropertyDescription("Names of the Secrets with which the image is pulled.")
        @Size(max = Bounds.LIST_ENTRIES)
        List<@Size(max = Bounds.OBJECT_NAME_CHARS) String> imagePullSecrets) {

    public PodOverrides {
        imagePullSecrets = Absent.orEmpty(imagePullSecrets);
    }
}
