package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// An object type that several fields have, and that [CrdReference] describes once.
///
/// A CRD has no type names, so a field is recognized by its schema. One whose subfields or rules differ in any way
/// keeps its own rows.
record SharedType(String name, JsonNode schema) {
    /// @param set the schema of a RedisReplicaSet, which has a field of each shared type
    static List<SharedType> all(JsonNode set) {
        return List.of(
                of(BackupPolicy.class, set, "spec.backup"),
                of(BackupStore.class, set, "spec.backup.store"),
                of(BootstrapSpec.class, set, "spec.bootstrap"),
                of(LastDataLossStatus.class, set, "status.lastDataLoss"),
                of(MetadataSpec.class, set, "spec.inheritedMetadata"),
                of(ServiceTemplate.class, set, "spec.services.master"),
                of(SetCondition.class, set, "status.conditions[]"),
                of(SourceSpec.class, set, "spec.source"),
                of(VoterGroupStatus.class, set, "status.voters"),
                of(VoterStatus.class, set, "status.voters.members[]"));
    }

    private static SharedType of(Class<?> model, JsonNode set, String field) {
        String pointer = ("." + field).replace(".", "/properties/").replace("[]", "/items");
        return new SharedType(model.getSimpleName(), set.requiredAt(pointer));
    }

    boolean describes(JsonNode field) {
        return Stream.of("properties", "required", "x-kubernetes-validations")
                .allMatch(part -> schema.path(part).equals(field.path(part)));
    }

    String link() {
        return "[" + name + "](#" + name.toLowerCase(Locale.ROOT) + ")";
    }
}
