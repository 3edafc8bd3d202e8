package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.redisreplicaset.operator.api.SpecReader.UnknownField;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Parses one manifest file and collects its validation errors.
final class ManifestReader {
    private static final JsonMapper JSON = new JsonMapper();

    private static final String API_VERSION = RedisReplicaSet.GROUP + "/" + RedisReplicaSet.VERSION;
    private static final String KIND = "RedisReplicaSet";
    private static final String KINDS = KIND + " or " + RedisShardedSet.KIND;
    private static final Set<String> FIELDS = Set.of("apiVersion", "kind", "metadata", "spec", "status");

    private final List<Problem> problems = new ArrayList<>();

    AnyManifest read(String yaml, Consumer<String> leftOut, Consumer<String> warnings) {
        try {
            List<JsonNode> objects = ManifestObjects.read(yaml);
            JsonNode set = onlySet(objects);
            List<JsonNode> others =
                    objects.stream().filter(object -> !object.equals(set)).toList();
            names(others).forEach(leftOut);
            EmptyFields.warnings(set.path("spec"), MissingNode.getInstance()).forEach(warnings);
            return validate(set, others);
        } catch (ManifestException unreadable) {
            return new Manifest.Refused(List.of(unreadable.problem()));
        }
    }

    /// A file's only object is returned whatever its kind, so that validation names the wrong fields.
    private static JsonNode onlySet(List<JsonNode> objects) throws ManifestException {
        List<JsonNode> sets = objects.stream()
                .filter(object -> kind(object).equals(KIND) || isSharded(object))
                .toList();
        List<JsonNode> candidates = sets.isEmpty() ? objects : sets;
        if (candidates.size() == 1 && candidates.getFirst().isObject()) {
            return candidates.getFirst();
        }
        String got = switch (candidates.size()) {
            case 0 -> "0 documents";
            case 1 -> "no map";
            default -> String.join(", ", names(candidates));
        };
        throw new ManifestException("the file", "one " + KINDS, got);
    }

    private static List<String> names(List<JsonNode> objects) {
        return objects.stream().map(ManifestReader::name).toList();
    }

    private static String name(JsonNode object) {
        String kind = kind(object).isEmpty() ? "a document without a kind" : kind(object);
        String name = object.path("metadata").path("name").asText("");
        return name.isEmpty() ? kind : kind + "/" + name;
    }

    private static String kind(JsonNode object) {
        return object.path("kind").asText("");
    }

    private AnyManifest validate(JsonNode document, List<JsonNode> others) {
        // A stray `---` must not silently cut off the rest of the spec.
        if (others.stream().anyMatch(other -> kind(other).isEmpty())) {
            problems.add(new Problem("the file", "a kind in every document", "a document without one"));
        }
        expect(document, "apiVersion", API_VERSION);
        if (!isSharded(document) && !kind(document).equals(KIND)) {
            // The kind decides which fields are valid.
            problems.add(new Problem("kind", KINDS, document.path("kind").asText("nothing")));
            return new Manifest.Refused(problems);
        }
        document.fieldNames().forEachRemaining(field -> {
            if (!FIELDS.contains(field)) {
                problems.add(new Problem(field, "one of apiVersion, kind, metadata, spec", "an unknown field"));
            }
        });
        return isSharded(document) ? shardedSet(document) : replicaSet(document);
    }

    private static boolean isSharded(JsonNode object) {
        return kind(object).equals(RedisShardedSet.KIND);
    }

    private AnyManifest shardedSet(JsonNode document) {
        RedisShardedSet set = new RedisShardedSet();
        set.setMetadata(metadata(document.path("metadata")));
        JsonNode spec = document.path("spec");
        try {
            set.setSpec(SpecReader.readSharded(spec));
            problems.addAll(ShardedSetRules.problems(set, null));
        } catch (ManifestException unreadable) {
            problems.add(unreadable.problem());
        }
        return problems.isEmpty() ? new AnyManifest.Sharded(set) : new Manifest.Refused(problems);
    }

    private Manifest replicaSet(JsonNode document) {
        RedisReplicaSet set = new RedisReplicaSet();
        set.setMetadata(metadata(document.path("metadata")));
        problems.addAll(SpecRules.existingNameProblems(set.getMetadata().getName()));
        if (document.path("spec").isMissingNode() || document.path("spec").isNull()) {
            problems.add(new Problem("spec", "a map", "nothing"));
        } else {
            set.setSpec(SpecReader.read(document.path("spec"), UnknownField.REFUSE));
            problems.addAll(SpecRules.problems(set.getSpec(), null));
        }
        return problems.isEmpty() ? new Manifest.Accepted(set) : new Manifest.Refused(problems);
    }

    private ObjectMeta metadata(JsonNode written) {
        try {
            return written.isObject() ? JSON.treeToValue(written, ObjectMeta.class) : new ObjectMeta();
        } catch (JsonProcessingException e) {
            problems.add(JacksonProblem.of("metadata", e, written));
            return new ObjectMeta();
        }
    }

    private void expect(JsonNode document, String field, String wanted) {
        String got = document.path(field).asText("nothing");
        if (!got.equals(wanted)) {
            problems.add(new Problem(field, wanted, got));
        }
    }
}
