package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.SourceServer;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import java.util.Optional;

/// Supplies the parameters that the creator of a filter has left out.
///
/// | the command comes from | defaults |
/// |---|---|
/// | a client | this node's directives |
/// | the source of an import | Redis's built-in ones. The command fails unless the source has the same |
/// | a member's master or AOF | Redis's built-in ones, because only an import puts such commands there |
/// | a standalone node's master or AOF | this node's directives, as in Redis |
///
/// @param source the external server whose command an import applies, if any
record FilterDefaults(Settings settings, boolean isReplicated, boolean isMember, Optional<SourceServer> source) {
    static FilterDefaults of(Invocation in) {
        return new FilterDefaults(
                in.node().settings(),
                in.client().isUpstream(),
                in.node().membership().isMember(),
                in.client().foreignSource().filter(_ -> in.node().membership().isMember()));
    }

    static FilterDefaults ofClient(Settings settings) {
        return new FilterDefaults(settings, false, false, Optional.empty());
    }

    /// @throws ErrorReply the source of an import may have used another value
    <T> T get(Directive<T> directive) {
        Optional<String> mismatch = source.flatMap(server -> SourceDefaults.mismatch(server, directive));
        if (mismatch.isPresent()) {
            throw new ErrorReply("ERR it creates a Bloom filter with default parameters, and " + mismatch.get());
        }
        return source.isPresent() || (isReplicated && isMember) ? directive.defaultValue() : settings.get(directive);
    }

    /// Whether BF.RESERVE must refuse an expansion. A replicated command has passed that check on its master.
    boolean forbidsScaling() {
        return !isReplicated && settings.getLong(Directives.BLOOM_EXPANSION) == 0;
    }

    /// @throws ErrorReply the source of an import has kept an error rate that this would lower
    double capped(double errorRate) {
        if (errorRate > Directives.MAX_BLOOM_ERROR_RATE
                && !source.map(SourceDefaults::capsErrorRate).orElse(true)) {
            throw new ErrorReply("ERR it creates a Bloom filter with an error rate above "
                    + Directives.MAX_BLOOM_ERROR_RATE + ", which RedisBloom 8 lowers and the source does not");
        }
        return Math.min(errorRate, Directives.MAX_BLOOM_ERROR_RATE);
    }
}
