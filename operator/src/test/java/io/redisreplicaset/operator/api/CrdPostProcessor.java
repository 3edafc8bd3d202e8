package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Quantity;
import io.redisreplicaset.datanode.config.Directives;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Fixes the CRD generator's output. The generator reorders printer columns, writes bounds as `9.0`, omits integer
/// formats and list types, and gives embedded Kubernetes types no descriptions or bounds.
final class CrdPostProcessor {
    private static final String DESCRIPTION =
            "A set of data nodes that hold the same data: one master, and the replicas that follow it.";

    /// The key field of each map-type list, so that two writers do not overwrite each other's elements.
    private static final Map<String, String> LIST_KEYS =
            Map.of("conditions", "type", "nodes", "name", "members", "nodeId", "users", "name");

    /// The lists in `spec.podTemplate` whose elements are unique by name.
    private static final Set<String> NAMED_LISTS = Set.of("containers", "initContainers", "volumes", "env");

    private static final int BORROWED_ITEMS = 64;
    private static final int BORROWED_ENTRIES = 64;
    private static final int BORROWED_CHARS = 1_024;

    private CrdPostProcessor() {}

    static ObjectNode polished(ObjectNode crd) {
        ObjectNode version = (ObjectNode) crd.at("/spec/versions/0");
        orderColumns((ArrayNode) version.get("additionalPrinterColumns"), RedisReplicaSet.class);
        ObjectNode root = (ObjectNode) CrdDocument.schema(crd);
        root.put("description", DESCRIPTION);
        root.putArray("required").add("spec");
        ObjectNode properties = (ObjectNode) root.get("properties");
        schema((ObjectNode) properties.get("spec"), RedisReplicaSetSpec.class);
        describe((ObjectNode) properties.get("spec"), "The desired state.");
        anyScalar((ObjectNode) properties.at("/spec/properties/config/additionalProperties"));
        ownedKeys((ArrayNode) properties.at("/spec/x-kubernetes-validations"));
        schema((ObjectNode) properties.get("status"), RedisReplicaSetStatus.class);
        describe((ObjectNode) properties.get("status"), "The observed state and the failover record.");
        boundLeftBehind((ObjectNode) properties.get("status"));
        // Default the status, because kstatus treats an object without one as ready.
        ((ObjectNode) properties.get("status")).putObject("default").put("observedGeneration", 0);
        return crd;
    }

    static ObjectNode polishedOfShardedSets(ObjectNode crd) {
        orderColumns((ArrayNode) crd.at("/spec/versions/0/additionalPrinterColumns"), RedisShardedSet.class);
        // The generator also finds the template's `replicas`.
        crd.withObject("/spec/versions/0/subresources/scale").put("specReplicasPath", ".spec.shards");
        ObjectNode root = (ObjectNode) CrdDocument.schema(crd);
        root.put("description", "A data set in cluster mode: 16,384 hash slots spread over RedisReplicaSets.");
        root.putArray("required").add("spec");
        ObjectNode spec = root.withObject("/properties/spec");
        schema(spec, RedisShardedSetSpec.class);
        describe(spec, "The desired state.");
        ObjectNode template = spec.withObject("/properties/template");
        anyScalar(template.withObject("/properties/config/additionalProperties"));
        ArrayNode rules = template.withArrayProperty("x-kubernetes-validations");
        ownedKeys(rules);
        TemplateRestriction.ALL.forEach(restriction -> restrict(rules, restriction));
        ObjectNode status = root.withObject("/properties/status");
        schema(status, RedisShardedSetStatus.class);
        describe(status, "The observed state and the slot assignment.");
        boundLeftBehind(status);
        status.putObject("default").put("observedGeneration", 0);
        return crd;
    }

    private static void restrict(ArrayNode rules, TemplateRestriction restriction) {
        String field = "self.?" + restriction.path().replace(".", ".?");
        String allowed = restriction.allowed();
        String rule = allowed == null
                ? "!" + field + ".hasValue()"
                : "%s.orValue('%s') == '%s'".formatted(field, allowed, allowed);
        rules.addObject()
                .put("fieldPath", "." + restriction.path())
                .put("message", "expected " + restriction.wanted())
                .put("rule", rule);
    }

    static ObjectNode polishedOfBackups(ObjectNode crd) {
        orderColumns((ArrayNode) crd.at("/spec/versions/0/additionalPrinterColumns"), RedisReplicaSetBackup.class);
        ObjectNode root = (ObjectNode) CrdDocument.schema(crd);
        root.put("description", "One backup of a RedisReplicaSet. Deleting it removes no file.");
        root.putArray("required").add("spec");
        schema((ObjectNode) root.at("/properties/spec"), BackupSpec.class);
        describe((ObjectNode) root.at("/properties/spec"), "The set to back up, and the destination.");
        schema((ObjectNode) root.at("/properties/status"), BackupStatus.class);
        describe((ObjectNode) root.at("/properties/status"), "The progress and location of the backup.");
        return crd;
    }

    private static void orderColumns(ArrayNode columns, Class<?> kind) {
        List<String> order = Arrays.stream(kind.getAnnotationsByType(AdditionalPrinterColumn.class))
                .map(AdditionalPrinterColumn::name)
                .toList();
        List<JsonNode> sorted = columns.valueStream()
                .sorted(Comparator.comparingInt(
                        column -> order.indexOf(column.get("name").asText())))
                .toList();
        columns.removeAll();
        columns.addAll(sorted);
    }

    /// A structural schema has no union with booleans, so the value has no type. Each bound applies to one type only.
    private static void anyScalar(ObjectNode value) {
        value.remove("type");
        value.put("maxItems", 0)
                .put("maxProperties", 0)
                .put("pattern", ConfigKeys.VALUE_REGEX)
                .put("x-kubernetes-preserve-unknown-fields", true);
    }

    /// Adds one CEL rule per operator-owned key, because a rule cannot iterate over [ConfigKeys#MAP_CEL]. The error
    /// names the key.
    private static void ownedKeys(ArrayNode rules) {
        Set<String> keys = new TreeSet<>(ConfigKeys.OWNED);
        Directives.all().keySet().stream().filter(ConfigKeys::isOwned).forEach(keys::add);
        for (String key : keys) {
            rules.addObject()
                    .put("fieldPath", ".config['" + key + "']")
                    .put("message", "is reserved for the operator")
                    .put("rule", "!" + ConfigKeys.MAP_CEL + "[?'" + key + "'].hasValue()");
        }
    }

    private static void schema(ObjectNode schema, Type type) {
        wholeBounds(schema);
        boolean isBorrowed = rawClass(type).getName().startsWith("io.fabric8.");
        if (isBorrowed) {
            bound(schema);
        }
        switch (schema.path("type").asText()) {
            case "integer" -> schema.put("format", isLong(type) ? "int64" : "int32");
            case "array" -> schema((ObjectNode) schema.get("items"), argument(type, 0));
            case "object" -> object(schema, type);
            default -> scalar(schema, type);
        }
        if (schema.path("default").isObject()) {
            // The generator writes Java zero values here, which would hide the field defaults. The API server validates
            // this default as written, so it must be complete.
            ObjectNode whole = schema.putObject("default");
            schema.path("properties").properties().stream()
                    .filter(property -> property.getValue().has("default"))
                    .forEach(property ->
                            whole.set(property.getKey(), property.getValue().get("default")));
        }
    }

    private static void object(ObjectNode schema, Type type) {
        if (schema.get("additionalProperties") instanceof ObjectNode values) {
            schema(values, argument(type, 1));
            return;
        }
        OpenTypes.cut(schema, rawClass(type));
        boolean isBorrowed = rawClass(type).getName().startsWith("io.fabric8.");
        for (var property : schema.path("properties").properties()) {
            ObjectNode below = (ObjectNode) property.getValue();
            schema(below, fieldType(rawClass(type), property.getKey()));
            if (isBorrowed) {
                bound(below);
                describe(below, KubernetesFieldDescriptions.of(property.getKey()));
            }
            listType(below, property.getKey());
        }
    }

    private static void scalar(ObjectNode schema, Type type) {
        if (type == Quantity.class) {
            schema.put("pattern", QuantitySyntax.REGEX);
            schema.put("maxLength", Bounds.QUANTITY_CHARS);
        } else if (type == IntOrString.class) {
            schema.put("maxLength", BORROWED_CHARS);
        }
    }

    private static void listType(ObjectNode schema, String name) {
        if (!"array".equals(schema.path("type").asText())) {
            return;
        }
        String key = NAMED_LISTS.contains(name) ? "name" : LIST_KEYS.get(name);
        if (key != null) {
            schema.put("x-kubernetes-list-type", "map");
            schema.putArray("x-kubernetes-list-map-keys").add(key);
        } else {
            schema.put("x-kubernetes-list-type", "atomic");
        }
    }

    /// Adds size limits that no validation rule needs. They keep a mistake from filling etcd.
    private static void bound(ObjectNode schema) {
        switch (schema.path("type").asText()) {
            case "array" -> {
                putIfAbsent(schema, "maxItems", BORROWED_ITEMS);
                bound((ObjectNode) schema.get("items"));
            }
            case "object" -> {
                if (schema.get("additionalProperties") instanceof ObjectNode values) {
                    putIfAbsent(schema, "maxProperties", BORROWED_ENTRIES);
                    bound(values);
                }
            }
            case "string" -> putIfAbsent(schema, "maxLength", BORROWED_CHARS);
            default -> {}
        }
    }

    /// `@Size` bounds a list, but not its items.
    private static void boundLeftBehind(ObjectNode status) {
        status.withObject("/properties/origin/properties/leftBehind/items")
                .put("maxLength", OriginStatus.MAX_LEFT_BEHIND_CHARS);
    }

    private static void wholeBounds(ObjectNode schema) {
        for (String bound : List.of("minimum", "maximum")) {
            if (schema.has(bound)) {
                schema.put(bound, schema.get(bound).asInt());
            }
        }
    }

    private static void putIfAbsent(ObjectNode schema, String key, int value) {
        if (!schema.has(key)) {
            schema.put(key, value);
        }
    }

    private static void describe(ObjectNode schema, @Nullable String words) {
        if (words != null && !schema.has("description")) {
            schema.put("description", words);
        }
    }

    private static boolean isLong(Type type) {
        return type == long.class || type == Long.class;
    }

    private static Class<?> rawClass(Type type) {
        return switch (type) {
            case Class<?> plain -> plain;
            case ParameterizedType generic -> (Class<?>) generic.getRawType();
            default -> throw new IllegalStateException("no schema is made of " + type);
        };
    }

    private static Type argument(Type type, int index) {
        return ((ParameterizedType) type).getActualTypeArguments()[index];
    }

    private static Type fieldType(Class<?> owner, String name) {
        try {
            Field field = owner.getDeclaredField(name);
            return field.getGenericType();
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException(owner + " has no field of the name of its property " + name, e);
        }
    }
}
