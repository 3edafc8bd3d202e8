package io.redisreplicaset.operator.plugin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.source.DesiredSource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The annotation on a set whose restore in place is unfinished. It lets a later run tell its own `spec.source` from
/// the user's, and keeps the way back from before the first change.
///
/// @param from the temporary set
/// @param request see [RestorePoint#identity]
/// @param wayBack the backup from before the first change, and then those of later attempts
record InPlaceRecord(String from, String request, List<String> wayBack) {
    static final String ANNOTATION = DesiredSource.IN_PLACE_RESTORE;

    private static final Pattern PLAIN_WORD = Pattern.compile("[\\w@%+=:,./-]+");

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

    /// Whether an import has begun to overwrite the set's data, so that a backup would not be of its own.
    static boolean isReplaced(TargetSet set) {
        ImportingSet importing = ImportingSet.of(set);
        return importing.isIn(SourceState.COPYING)
                || importing
                        .origin()
                        .filter(origin -> origin.kind() == OriginKind.IMPORT)
                        .isPresent();
    }

    /// The operator completes a requested cut-over even if the command has ended.
    boolean isCutOver(TargetSet set) {
        return InPlaceImport.hasOrigin(set, OriginKind.CUT_OVER, address(set));
    }

    /// The address of the temporary set in `spec.source`.
    String address(TargetSet set) {
        return InPlaceImport.address(set.named().sibling(from));
    }

    /// Whether the set still has all its own data, and so may have writes that the way back lacks. A sharded set gets
    /// this record only just before its first key is deleted.
    boolean isUntouched(TargetSet set) {
        return set instanceof TargetSet.Single && !isReplaced(set) && !isCutOver(set);
    }

    String json() {
        return JSON.valueToTree(this).toString();
    }

    /// @param options those that the command needs to reach the same cluster as the same user
    String wayBackText(TargetSet set, List<String> options) {
        if (wayBack.isEmpty()) {
            return "No backup of the replaced data was taken";
        }
        return "To go back: kubectl rrs restore "
                + options.stream().map(option -> quote(option) + " ").collect(Collectors.joining())
                + "-n " + set.named().namespace() + " " + set.kind() + "/" + set.name()
                + " --in-place --backup " + wayBack.getFirst()
                + (wayBack.size() == 1
                        ? ""
                        : ". That backup lacks the writes since the first attempt. Later attempts took the backups "
                                + String.join(", ", wayBack.subList(1, wayBack.size())));
    }

    private static String quote(String word) {
        return PLAIN_WORD.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
