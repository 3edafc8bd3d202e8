package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.source.Closure;
import io.redisreplicaset.datanode.source.SourceInfo;
import java.util.List;
import java.util.Optional;

/// Remembers what a source last reported about its keys and its writes, also while it is unreachable.
final class SourceWatch {
    private Closure closure = new Closure.Open();
    private Optional<Long> keys = Optional.empty();
    private boolean followsClosed;
    private boolean lacksFenceValue;
    private boolean isAskingForFence;
    private boolean forbidsConfig;
    private boolean isOwnUnnamedYield;

    /// The commands of the next poll, besides INFO. CONFIG GET goes only to a server that may be closed, and not
    /// again once it was refused.
    List<List<String>> poll() {
        isAskingForFence = lacksFenceValue && !forbidsConfig;
        return isAskingForFence ? List.of(SourceInfo.GET_FENCE) : List.of();
    }

    /// @param isFencing whether this master's cut-over is closing the source
    void answered(SourceInfo info, boolean isFencing) {
        boolean cannotName = info.isSet() && !info.namesSuccessors();
        isOwnUnnamedYield = cannotName && info.closure().isClosed() && (isFencing || isOwnUnnamedYield);
        lacksFenceValue = info.closure() instanceof Closure.Unknown;
        forbidsConfig |= isAskingForFence && lacksFenceValue;
        isAskingForFence = false;
        closure = lacksFenceValue ? closure : info.closure();
        keys = info.keys();
        followsClosed = info.followsClosed();
    }

    /// An unreachable source can be reopened and yield to another set unnoticed.
    void lost() {
        isAskingForFence = false;
        isOwnUnnamedYield = false;
    }

    /// Whether the source is a set of an older release that this master has closed, and has seen closed ever since.
    boolean isOwnUnnamedYield() {
        return isOwnUnnamedYield;
    }

    Closure closure() {
        return closure;
    }

    /// See [SourceInfo#followsClosed].
    boolean followsClosed() {
        return followsClosed;
    }

    Optional<Long> keys() {
        return keys;
    }
}
