package io.redisreplicaset.operator.plugin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.redisreplicaset.operator.api.SourceState;
import java.util.List;
import java.util.Optional;

/// The annotation on a set whose restore in place is unfinished. It lets a later run tell its own `spec.source` from
/// the user's, and keeps the way back from before the first change.
///
/// @param from the temporary set
/// @param request see [BootstrapSpec#request]
/// @param wayBack the backups of the set's own data, the oldest first
record InPlaceRecord(String from, String request, List<String> wayBack) {
    static final String ANNOTATION = RestoredSet.PREFIX + "in-place-restore";

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    static Optional<InPlaceRecord> of(TargetSet set) throws PluginException {
        String text = set.resource().getMetadata().getAnnotations().get(ANNOTATION);
        try {
            return text == null ? Optional.empty() : Optional.ofNullable(JSON.readValue(text, InPlaceRecord.class));
        } catch (JsonProcessingException _) {
            throw new PluginException("the annotation " + ANNOTATION + " of " + set.name() + " is invalid. Remove it");
        }
    }

    /// Whether an unfinished restore has stopped the set's writes, and may have replaced its data.
    static boolean isReadOnly(TargetSet set) throws PluginException {
        ImportingSet importing = ImportingSet.of(set);
        return of(set).isPresent()
                && importing.source() != null
                && !importing.isIn(SourceState.HOLDS_DATA, SourceState.CUT_OVER);
    }

    String json() {
        return JSON.valueToTree(this).toString();
    }

    String wayBackText(TargetSet set) {
        if (wayBack.isEmpty()) {
            return "No backup of the replaced data was taken";
        }
        return "To go back: kubectl rrs restore -n " + set.named().namespace() + " " + set.kind() + "/" + set.name()
                + " --in-place --backup " + wayBack.getFirst()
                + (wayBack.size() == 1
                        ? ""
                        : ". Later attempts took the backups " + String.join(", ", wayBack.subList(1, wayBack.size())));
    }
}
