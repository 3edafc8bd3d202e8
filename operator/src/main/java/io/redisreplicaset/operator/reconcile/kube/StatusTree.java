package io.redisreplicaset.operator.reconcile.kube;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.StatusCause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the parts of a status, as JSON, that the installed CRD does not know. The API server rejects an unknown enum
/// value, and silently prunes an unknown field.
final class StatusTree {
    private static final String UNKNOWN_ENUM_VALUE = "FieldValueNotSupported";
    private static final Pattern CONDITION_TYPE = Pattern.compile("/conditions/\\d+/type");

    private StatusTree() {}

    /// Removes each field whose enum value was rejected, and each condition whose type was. Nothing else is ever
    /// removed: a status that then lacks a required field fails, so a failover record is never stored in part.
    ///
    /// @return the names of the removed parts
    static List<String> removeRejected(JsonNode status, List<StatusCause> causes) {
        List<String> removed = new ArrayList<>();
        for (StatusCause cause : causes) {
            if (UNKNOWN_ENUM_VALUE.equals(cause.getReason()) && cause.getField() != null) {
                remove(status, cause.getField().replaceFirst("^status\\.", "")).ifPresent(removed::add);
            }
        }
        if (status.path("conditions") instanceof ArrayNode conditions) {
            conditions.removeIf(condition -> !condition.has("type"));
        }
        return removed;
    }

    /// @param field a path such as `nodes[2].role`
    private static Optional<String> remove(JsonNode status, String field) {
        JsonPointer pointer = JsonPointer.compile("/" + field.replace("]", "").replaceAll("[.\\[]", "/"));
        if (!(status.at(pointer.head()) instanceof ObjectNode parent)) {
            return Optional.empty();
        }
        String label = CONDITION_TYPE.matcher(pointer.toString()).matches() ? "condition " : "status." + field + "=";
        return Optional.ofNullable(parent.remove(pointer.last().getMatchingProperty()))
                .map(value -> label + value.asText());
    }

    /// Returns the paths of the fields that were sent but not stored.
    static Stream<String> pruned(String path, JsonNode sent, JsonNode stored) {
        if (sent.isObject() && stored.isObject()) {
            return sent.propertyStream()
                    .flatMap(field ->
                            pruned(path + "." + field.getKey(), field.getValue(), stored.path(field.getKey())));
        }
        if (sent.isArray() && stored.isArray()) {
            return IntStream.range(0, sent.size())
                    .boxed()
                    .flatMap(i -> pruned(path + "[]", sent.get(i), stored.path(i)));
        }
        return sent.equals(stored) ? Stream.empty() : Stream.of(path);
    }
}
