package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Writes and reads `status.origin` for imports and cut-overs.
public final class SourceOrigin {
    private SourceOrigin() {}

    public static OriginStatus imported(String address) {
        return new OriginStatus(OriginKind.IMPORT, address, "", null, null, "");
    }

    /// @param mode empty if it is unknown
    /// @param time null if it is unknown
    public static OriginStatus cutOver(
            String address, String position, Optional<CutoverMode> mode, @Nullable Instant time) {
        return new OriginStatus(
                OriginKind.CUT_OVER,
                address,
                position,
                time == null ? null : time.truncatedTo(ChronoUnit.SECONDS),
                null,
                mode.map(CutoverMode::warning).orElse(""));
    }

    /// The source's address, if the origin is of that kind.
    public static Optional<String> address(Optional<OriginStatus> origin, OriginKind kind) {
        return origin.filter(known -> known.kind() == kind).map(OriginStatus::from);
    }

    /// Returns the text to append to a sentence about an import or a cut-over; empty if nothing is left behind.
    public static String leftBehind(Optional<OriginStatus> origin) {
        return origin.filter(known -> !known.isRestore())
                .flatMap(OriginStatus::leftBehindSentence)
                .map(". "::concat)
                .orElse("");
    }

    /// Returns the Event that names the module state which `after` adds.
    public static Optional<Action.Emit> newlyLeftBehind(Optional<OriginStatus> before, Optional<OriginStatus> after) {
        List<String> known = before.map(OriginStatus::leftBehind).orElse(List.of());
        return after.map(origin -> origin.withLeftBehind(origin.leftBehind().stream()
                        .filter(entry -> !known.contains(entry))
                        .toList()))
                .flatMap(OriginStatus::leftBehindSentence)
                .map(text -> Action.emit(
                        Reason.MODULE_STATE_DROPPED, text + ". Applications that use them fail after a cut-over"));
    }

    /// Compares two addresses, whose IPv6 hosts may or may not be in brackets.
    public static boolean isSame(String address, String other) {
        return withoutBrackets(address).equalsIgnoreCase(withoutBrackets(other));
    }

    private static String withoutBrackets(String address) {
        return address.replace("[", "").replace("]", "");
    }
}
