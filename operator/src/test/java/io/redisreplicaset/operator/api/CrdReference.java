package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Generates the field reference page from the CRDs.
final class CrdReference {
    private static final String HEAD = """
            # RedisReplicaSet reference

            <!-- CrdDriftTest generates this page from the CRDs. -->

            API version `redisreplicaset.io/v1alpha1`, short name `rrs`. Only `spec` is required; every field in it is optional.
            `kubectl explain rrs.spec` shows the same descriptions. The other kinds are [RedisShardedSet](#redisshardedset-reference) and
            [RedisReplicaSetBackup](#redisreplicasetbackup-reference). A linked type has its fields and rules under [Shared types](#shared-types).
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

    private static final String TABLE_HEAD = "| field | type | default | meaning |\n|---|---|---|---|\n";

    private final StringBuilder page = new StringBuilder(HEAD);
    private final List<SharedType> sharedTypes;

    private CrdReference(List<SharedType> sharedTypes) {
        this.sharedTypes = sharedTypes;
    }

    static String of(JsonNode setCrd, JsonNode shardedSetCrd, JsonNode backupCrd) {
        CrdReference reference = new CrdReference(SharedType.all(CrdDocument.schema(setCrd)));
        reference.setSection(CrdDocument.schema(setCrd));
        reference.shardedSetSection(CrdDocument.schema(shardedSetCrd));
        reference.backupSection(CrdDocument.schema(backupCrd));
        reference.sharedTypesSection();
        return reference.page.toString().stripTrailing() + "\n";
    }

    private void setSection(JsonNode schema) {
        for (String part : List.of("spec", "status")) {
            heading("## `" + part + "`");
            page.append(TABLE_HEAD);
            rows(part, schema.at("/properties/" + part));
        }
        heading("## Rules");
        rules("", schema);
        page.append("- `spec.config` does not set what belongs to the operator: ")
                .append(ConfigKeys.OWNED.stream().map(key -> "`" + key + "`").collect(Collectors.joining(", ")))
                .append(", or a key that starts with ")
                .append(ConfigKeys.PREFIXES.stream().map(key -> "`" + key + "`").collect(Collectors.joining(", ")))
                .append(".\n");
    }

    /// Omits the fields and rules that the template shares with a set.
    private void shardedSetSection(JsonNode schema) {
        heading("# RedisShardedSet reference");
        page.append("Short name `rrsharded`. See [sharding.md](sharding.md).\n\n");
        JsonNode shortened = schema.deepCopy();
        shortened.withObject("/properties/spec/properties/template").retain("type", "description");
        fieldsAndRules(shortened);
        TemplateRestriction.ALL.forEach(
                rule -> page.append("- `spec.template." + rule.path() + "`: " + rule.wanted() + ".\n"));
    }

    private void backupSection(JsonNode schema) {
        heading("# RedisReplicaSetBackup reference");
        page.append("Short name `rrsbackup`. See [backup-restore.md](backup-restore.md).\n\n");
        fieldsAndRules(schema);
    }

    private void sharedTypesSection() {
        heading("# Shared types");
        for (SharedType type : sharedTypes) {
            heading("## " + type.name());
            page.append(TABLE_HEAD);
            rows("", type.schema());
            page.append("\n");
            rules("", type.schema());
        }
    }

    private void heading(String line) {
        page.setLength(page.toString().stripTrailing().length());
        page.append("\n\n").append(line).append("\n\n");
    }

    private void fieldsAndRules(JsonNode schema) {
        page.append(TABLE_HEAD);
        for (String part : List.of("spec", "status")) {
            rows(part, schema.at("/properties/" + part));
        }
        page.append("\n");
        rules("", schema);
    }

    private Optional<SharedType> sharedType(JsonNode schema) {
        return sharedTypes.stream().filter(type -> type.describes(schema)).findFirst();
    }

    private static String subfield(String path, String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    private void rows(String path, JsonNode schema) {
        for (var property : schema.path("properties").properties()) {
            String field = subfield(path, property.getKey());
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
            boolean isList = below.has("items");
            JsonNode element = isList ? below.path("items") : below;
            if (!AS_IN_A_POD.contains(field) && sharedType(element).isEmpty()) {
                rows(isList ? field + "[]" : field, element);
            }
        }
    }

    private String type(JsonNode schema) {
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
                words.add(
                        isMap
                                ? "map, at most " + schema.path("maxProperties")
                                : sharedType(schema).map(SharedType::link).orElse("object"));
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

    private void rules(String path, JsonNode schema) {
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
            if (sharedType(property.getValue()).isEmpty()) {
                rules(subfield(path, property.getKey()), property.getValue());
            }
        }
    }
}
