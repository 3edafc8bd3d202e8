package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Generates the field reference page from the CRD.
final class CrdReference {
    private static final String HEAD = """
            # RedisReplicaSet reference

            <!-- CrdDriftTest generates this page from the CRDs. -->

            API version `redisreplicaset.io/v1alpha1`, short name `rrs`. Only `spec` is required; every field in it is optional.
            `kubectl explain rrs.spec` shows the same descriptions.
            """;

    /// Fields with standard pod types. Their subfields are omitted, because Kubernetes documents them.
    private static final Set<String> AS_IN_A_POD = Set.of(
            "spec.affinity",
            "spec.tolerations",
            "spec.podTemplate.containers",
            "spec.podTemplate.initContainers",
            "spec.podTemplate.volumes",
            "spec.podTemplate.volumeMounts",
            "spec.podTemplate.env");

    private CrdReference() {}

    static String of(JsonNode crd) {
        StringBuilder page = new StringBuilder(HEAD);
        JsonNode schema = CrdDocument.schema(crd);
        for (String part : List.of("spec", "status")) {
            page.append("\n## `").append(part).append("`\n\n| field | type | default | meaning |\n|---|---|---|---|\n");
            rows(part, schema.at("/properties/" + part), page);
        }
        page.append("\n## Rules\n\n");
        rules("", schema, page);
        page.append("- `spec.config` does not set what belongs to the operator: ")
                .append(ConfigKeys.OWNED.stream().map(key -> "`" + key + "`").collect(Collectors.joining(", ")))
                .append(", or a key that starts with ")
                .append(ConfigKeys.PREFIXES.stream().map(key -> "`" + key + "`").collect(Collectors.joining(", ")))
                .append(".\n");
        return page.toString();
    }

    /// Returns the page's last section, on RedisReplicaSetBackup.
    static String ofBackups(JsonNode crd) {
        StringBuilder page = new StringBuilder(
                "\n# RedisReplicaSetBackup reference\n\nShort name `rrsbackup`. See [backup-restore.md](backup-restore.md).\n\n");
        return section(page, CrdDocument.schema(crd));
    }

    /// Returns the section on RedisShardedSet, without the fields and rules that its template shares with a set.
    static String ofShardedSets(JsonNode crd) {
        StringBuilder page = new StringBuilder(
                "\n# RedisShardedSet reference\n\nShort name `rrsharded`. See [sharding.md](sharding.md).\n\n");
        JsonNode schema = CrdDocument.schema(crd).deepCopy();
        schema.withObject("/properties/spec/properties/template").retain("type", "description");
        return section(page, schema)
                + TemplateRestriction.ALL.stream()
                        .map(rule -> "- `spec.template." + rule.path() + "`: " + rule.wanted() + ".\n")
                        .collect(Collectors.joining());
    }

    private static String section(StringBuilder page, JsonNode schema) {
        page.append("| field | type | default | meaning |\n|---|---|---|---|\n");
        for (String part : List.of("spec", "status")) {
            rows(part, schema.at("/properties/" + part), page);
        }
        rules("", schema, page.append("\n"));
        return page.toString();
    }

    private static void rows(String path, JsonNode schema, StringBuilder page) {
        for (var property : schema.path("properties").properties()) {
            String field = path + "." + property.getKey();
            JsonNode below = property.getValue();
            boolean isRequired = schema.path("required")
                    .valueStream()
                    .anyMatch(n -> n.asText().equals(property.getKey()));
            page.append("| `")
                    .append(field)
                    .append("` | ")
                    .append(type(below))
                    .append(isRequired ? ", required" : "")
                    .append(" | ")
                    .append(fallback(below))
                    .append(" | ")
                    .append(cell(below.path("description").asText()))
                    .append(" |\n");
            if (!AS_IN_A_POD.contains(field)) {
                rows(field, below, page);
                rows(field + "[]", below.path("items"), page);
            }
        }
    }

    private static String type(JsonNode schema) {
        if (schema.has("enum")) {
            return schema.get("enum")
                    .valueStream()
                    .map(word -> "`" + word.asText() + "`")
                    .collect(Collectors.joining(", "));
        }
        if (schema.has("x-kubernetes-int-or-string")) {
            return "quantity";
        }
        String type = schema.path("type").asText();
        List<String> words = new ArrayList<>();
        switch (type) {
            case "array" -> words.add("list of " + type(schema.path("items")) + ", at most " + schema.path("maxItems"));
            case "object" -> {
                boolean isMap = schema.has("additionalProperties");
                words.add(isMap ? "map, at most " + schema.path("maxProperties") : "object");
            }
            case "string" -> words.add(schema.path("format").asText().equals("date-time") ? "time" : "string");
            default -> words.add(type);
        }
        if (schema.has("minimum")) {
            words.add(schema.get("minimum") + " to " + schema.get("maximum"));
        }
        return String.join(", ", words);
    }

    private static String cell(String words) {
        return words.replace("|", "\\|").replace("<", "&lt;");
    }

    private static String fallback(JsonNode schema) {
        JsonNode value = schema.path("default");
        return value.isMissingNode() || value.isObject() ? "" : "`" + value.asText() + "`";
    }

    private static void rules(String path, JsonNode schema, StringBuilder page) {
        for (JsonNode rule : schema.path("x-kubernetes-validations")) {
            String field = (path + rule.path("fieldPath").asText()).replaceFirst("^\\.", "");
            if (field.startsWith("spec.config[")) {
                continue;
            }
            page.append("- ");
            if (!field.isEmpty()) {
                page.append("`").append(field).append("`: ");
            }
            page.append(rule.path("message").asText()).append(".\n");
        }
        for (var property : schema.path("properties").properties()) {
            rules(path.isEmpty() ? property.getKey() : path + "." + property.getKey(), property.getValue(), page);
        }
    }
}
