package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Flattens a CRD schema into its fields, each with only its own constraints.
final class SchemaFields {
    private static final List<String> FIXED = List.of("type", "default", "x-kubernetes-list-type");
    private static final List<String> UPPER = List.of("maximum", "maxLength", "maxItems", "maxProperties");
    private static final List<String> LOWER = List.of("minimum", "minLength", "minItems", "minProperties");

    private SchemaFields() {}

    /// Returns the fields, keyed by paths such as `RedisReplicaSet/v1alpha1.spec.replicas`.
    static Map<String, JsonNode> of(JsonNode crd) {
        Map<String, JsonNode> fields = new TreeMap<>();
        for (JsonNode version : crd.at("/spec/versions")) {
            String root = crd.at("/spec/names/kind").asText() + "/"
                    + version.path("name").asText();
            add(root, version.at("/schema/openAPIV3Schema"), fields);
        }
        return fields;
    }

    private static void add(String path, JsonNode schema, Map<String, JsonNode> fields) {
        if (schema instanceof ObjectNode field) {
            List<String> others =
                    List.of("description", "properties", "items", "additionalProperties", "x-kubernetes-validations");
            fields.put(path, field.deepCopy().remove(others));
            field.path("properties").properties().forEach(in -> add(path + "." + in.getKey(), in.getValue(), fields));
            add(path + "[]", field.path("items"), fields);
            add(path + ".*", field.path("additionalProperties"), fields);
        }
    }

    /// Returns the schema keywords that now reject a previously valid value or change its meaning.
    static List<String> narrowed(JsonNode then, JsonNode today) {
        JsonNode now = takesAnyType(today) && then.path("type").asText().equals("string") ? forStrings(today) : today;
        List<String> words = new ArrayList<>();
        FIXED.stream().filter(word -> !then.path(word).equals(now.path(word))).forEach(words::add);
        UPPER.stream().filter(word -> upper(now, word) < upper(then, word)).forEach(words::add);
        LOWER.stream().filter(word -> lower(now, word) > lower(then, word)).forEach(words::add);
        if (now.has("enum") && !(then.has("enum") && list(now, "enum").containsAll(list(then, "enum")))) {
            words.add("enum");
        }
        if (!list(then, "required").containsAll(list(now, "required"))) {
            words.add("required");
        }
        return words;
    }

    private static boolean takesAnyType(JsonNode field) {
        return !field.has("type")
                && field.path("x-kubernetes-preserve-unknown-fields").asBoolean();
    }

    /// Returns the constraints of an untyped field that apply to strings.
    private static JsonNode forStrings(JsonNode field) {
        return field.<ObjectNode>deepCopy().put("type", "string").remove(List.of("maxItems", "maxProperties"));
    }

    private static double upper(JsonNode field, String word) {
        return field.path(word).asDouble(Double.POSITIVE_INFINITY);
    }

    private static double lower(JsonNode field, String word) {
        return field.path(word).asDouble(Double.NEGATIVE_INFINITY);
    }

    private static List<JsonNode> list(JsonNode field, String word) {
        return field.path(word).valueStream().toList();
    }
}
