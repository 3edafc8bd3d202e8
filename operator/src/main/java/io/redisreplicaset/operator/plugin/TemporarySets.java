package io.redisreplicaset.operator.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redisreplicaset.operator.api.Bounds;
import io.redisreplicaset.operator.text.Digests;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/// The sets that hold restored data until it is in the live set. They are found by a label, so a run continues with
/// that of an interrupted one, and deletes those of other requests.
///
/// @param willBeImported whether the live set will import all data. The temporary set then evicts as the live one
///     would, so that the operator warns of it in time
record TemporarySets(TargetSet live, boolean willBeImported, RestoreProgress progress) {
    private static final String LABEL = RestoredSet.PREFIX + "temporary-for";

    /// The digest of the spec as it was created. It changes with the request and with the live set's spec.
    private static final String DIGEST = RestoredSet.PREFIX + "spec-digest";

    private static final String INFIX = "-tmp-";

    /// A name is never used again, because a new set would adopt the pods and PVCs that its namesake has left.
    private static final int RANDOM_CHARS = 6;

    /// The start of the names of a set's temporary sets.
    static String prefix(String live) {
        int maxChars = Bounds.SHARDED_SET_NAME_CHARS - INFIX.length() - RANDOM_CHARS;
        return live.substring(0, Math.min(live.length(), maxChars)) + INFIX;
    }

    ObjectNode manifest(RestorePoint point) {
        String name = prefix(live.name())
                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong(), RANDOM_CHARS);
        ObjectNode manifest = RestoreManifest.ofTemporary(live.subject(), name, point.bootstrap(), willBeImported);
        RestoreManifest.growVolumes(manifest, live);
        RestoreManifest.copyDefaultRequests(manifest, live);
        manifest.withObject("/metadata/annotations").put(DIGEST, digest(manifest));
        manifest.withObject("/metadata/labels").put(LABEL, live.name());
        manifest.withArray("/metadata/ownerReferences")
                .addObject()
                .put("apiVersion", live.resource().getApiVersion())
                .put("kind", live.resource().getKind())
                .put("name", live.name())
                .put("uid", live.resource().getMetadata().getUid());
        return manifest;
    }

    private static String digest(ObjectNode manifest) {
        return Digests.sha256(manifest.path("spec").toString());
    }

    /// Returns a temporary set for the point, which may not have its data yet.
    TargetSet obtain(RestorePoint point) throws PluginException {
        ObjectNode manifest = manifest(point);
        Optional<TargetSet> earlier = all().stream()
                .filter(set -> digest(manifest)
                        .equals(set.resource().getMetadata().getAnnotations().get(DIGEST)))
                .filter(point::isRequestedBy)
                .filter(set -> ImportingSet.of(set).source() == null && !RestoredSet.hasLostData(set))
                .findFirst();
        deleteAllExcept(earlier.map(TargetSet::name));
        String name = earlier.map(TargetSet::name)
                .orElse(manifest.at("/metadata/name").asText());
        progress.leave(
                name,
                "The temporary set " + name
                        + ". The next restore of keys or in place uses or deletes it. To delete it now:"
                        + " kubectl -n " + live.named().namespace() + " delete " + live.kind() + " " + name);
        if (earlier.isEmpty()) {
            RestoredSet.create(live.named(), manifest, /* isDryRun= */ false);
        }
        progress.report((earlier.isEmpty() ? "Created" : "Continuing with") + " the temporary set " + name);
        return live.sibling(name).orElseThrow(() -> new PluginException(name + " was deleted"));
    }

    /// Spares the set that the live one imports from, which may have the only complete copy of its data.
    void deleteAllExcept(Optional<String> kept) throws PluginException {
        Optional<String> source = ImportingSet.of(live.reread()).wantedSource();
        for (TargetSet set : all()) {
            if (!kept.equals(Optional.of(set.name()))
                    && !source.equals(Optional.of(InPlaceImport.address(set.named())))) {
                delete(set);
            }
        }
    }

    void delete(TargetSet set) {
        live.named().client().resource(set.resource()).delete();
        progress.clear(set.name());
        progress.report("Deleted the temporary set " + set.name());
    }

    private List<TargetSet> all() {
        return live.named().labelled(live.resource().getClass(), Map.of(LABEL, live.name())).stream()
                .filter(set -> set.hasOwnerReferenceFor(live.resource()) && !set.isMarkedForDeletion())
                .flatMap(set -> live.sibling(set.getMetadata().getName()).stream())
                .toList();
    }
}
