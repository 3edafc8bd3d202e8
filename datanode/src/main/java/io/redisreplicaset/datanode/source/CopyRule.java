package io.redisreplicaset.datanode.source;

import io.redisreplicaset.datanode.membership.SourcePosition;
import java.util.Optional;

/// Whether a whole copy of the source may take the place of the set's data.
///
/// A plain replica takes whatever comes, and so a master that restarts empty empties all its replicas. A set is often
/// the last copy there is. So it takes a copy by itself only where the source provably holds all that the set holds.
public final class CopyRule {
    private CopyRule() {}

    /// @param held empty where the set has no copy yet: then its data, if any, were given up by a person
    /// @param offered where the copy stands
    /// @param info the latest word of the source, which may be of another process than the copy
    public static boolean allows(
            Optional<SourcePosition> held, boolean holdsData, SourcePosition offered, Optional<SourceInfo> info) {
        if (held.isEmpty() || !holdsData || offered.includes(held.get())) {
            return true;
        }
        return info.filter(said -> said.end().id().equals(offered.id()))
                .flatMap(SourceInfo::fork)
                .filter(fork -> fork.includes(held.get()))
                .isPresent();
    }
}
