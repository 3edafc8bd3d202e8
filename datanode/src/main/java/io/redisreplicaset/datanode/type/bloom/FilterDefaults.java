package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.SourceServer;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directive;
import java.util.Optional;

/// Supplies the parameters that the creator of a filter has left out.
///
/// | the command comes from | defaults |
/// |---|---|
/// | a client | this node's directives |
/// | the source of an import | Redis's built-in ones. The command fails unless the source has the same |
/// | a member's master or AOF | Redis's built-in ones, because only an import puts such commands there |
/// | a standalone node's master or AOF | this node's directives, as in Redis |
final class FilterDefaults {
    private FilterDefaults() {}

    /// @throws ErrorReply the source of an import may have used another value
    static <T> T get(Invocation in, Directive<T> directive) {
        Optional<SourceServer> source = in.client().foreignSource();
        Optional<String> mismatch = source.flatMap(server -> SourceDefaults.mismatch(server, directive));
        if (mismatch.isPresent()) {
            throw new ErrorReply("ERR it creates a Bloom filter with default parameters, and " + mismatch.get());
        }
        boolean isImported = source.isPresent()
                || (in.client().isUpstream() && in.node().membership().isMember());
        return isImported ? directive.defaultValue() : in.node().settings().get(directive);
    }
}
