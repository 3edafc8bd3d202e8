package io.redisreplicaset.datanode.type.json.command;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The results of a write, and the forms of its reply.
///
/// @param all one for each match, in the path's order; null for a match that the command skipped or that had no result
/// @param last the result of the edit that was planned last
/// @param isEmpty whether the command skipped every match
record Results(List<@Nullable JsonNode> all, @Nullable JsonNode last, boolean isEmpty) {
    /// Writes the reply for a JSONPath.
    void replyWithAll(Invocation in, Consumer<JsonNode> reply) {
        in.reply().array(all.size());
        all.forEach(result -> replyOrNil(in, result, reply));
    }

    /// Writes the reply for a legacy path.
    ///
    /// @param mismatch ends the error for a path without a usable match
    void replyWithLast(Invocation in, String mismatch, Consumer<JsonNode> reply) {
        if (isEmpty) {
            throw JsonErrors.noPathOr(mismatch);
        }
        replyOrNil(in, last, reply);
    }

    /// Writes the reply for either kind of path, if the results are integers.
    void replyWithSizes(Invocation in, PathArgument path, String mismatch) {
        Consumer<JsonNode> reply = size -> in.reply().integer(size.longValue());
        if (path.isLegacy()) {
            replyWithLast(in, mismatch, reply);
        } else {
            replyWithAll(in, reply);
        }
    }

    private static void replyOrNil(Invocation in, @Nullable JsonNode result, Consumer<JsonNode> reply) {
        if (result == null) {
            in.reply().nil();
        } else {
            reply.accept(result);
        }
    }
}
