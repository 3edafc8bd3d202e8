package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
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

    /// Compares two addresses, whose IPv6 hosts may or may not be in brackets.
    public static boolean isSame(String address, String other) {
        return withoutBrackets(address).equalsIgnoreCase(withoutBrackets(other));
    }

    private static String withoutBrackets(String address) {
        return address.replace("[", "").replace("]", "");
    }
}
