package io.redisreplicaset.datanode.type.json.command;

import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.type.json.path.JsonPath;
import io.redisreplicaset.datanode.type.json.path.Match;
import io.redisreplicaset.datanode.type.json.path.PathBudget;
import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A command's path. It is parsed on first use, because RedisJSON reports a syntax error only if the key exists.
final class PathArgument {
    private final Invocation in;
    private final byte[] text;
    private final PathBudget budget;
    private @Nullable JsonPath parsed;

    /// @param budget shared by all paths of the command
    PathArgument(Invocation in, byte[] text, PathBudget budget) {
        this.in = in;
        this.text = text;
        this.budget = budget;
    }

    /// The only path of a command.
    static PathArgument at(Invocation in, int index) {
        return new PathArgument(in, in.bytes(index), PathBudget.of(in));
    }

    /// The path of a command that was given none: the root, as a legacy path.
    static PathArgument omitted(Invocation in) {
        return new PathArgument(in, JsonPath.LEGACY_ROOT.text(), PathBudget.of(in));
    }

    static PathArgument optional(Invocation in, int index) {
        return index < in.count() ? at(in, index) : omitted(in);
    }

    boolean isLegacy() {
        return JsonPath.isLegacy(text);
    }

    boolean isRoot() {
        return JsonPath.isRoot(text);
    }

    /// Some reads treat an invalid path as one without a match. The other methods throw its error.
    boolean isValid() {
        try {
            var _ = path();
            return true;
        } catch (ErrorReply refused) {
            // Redis would have found matches, so our own limits must not pass in silence.
            if (refused.isDueToLimit()) {
                throw refused;
            }
            return false;
        }
    }

    @Nullable
    JsonNode first(JsonNode root) {
        return path().first(root, budget);
    }

    /// @throws ErrorReply there is no match
    JsonNode requireFirst(JsonNode root) {
        JsonNode first = first(root);
        if (first == null) {
            throw JsonErrors.noPath();
        }
        return first;
    }

    /// Returns the number of matches.
    int forEach(JsonNode root, Consumer<JsonNode> visitor) {
        int[] count = {0};
        path().forEach(root, budget, match -> {
            visitor.accept(match);
            count[0]++;
            return true;
        });
        return count[0];
    }

    /// Replies with an array, for which `reply` writes one element per match.
    void replyForEach(JsonNode root, Consumer<JsonNode> reply) {
        int mark = in.reply().length();
        in.reply().insertArrayHeader(mark, forEach(root, reply));
    }

    List<Match> locate(JsonNode root) {
        return path().locate(root, budget);
    }

    /// The location of the member that a write would add, subject to [Draft#canAdd]; null if that member exists or its
    /// parent is missing.
    ///
    /// @throws ErrorReply the path could match several values, or ends with an index that does not exist
    @Nullable
    JsonLocation newMember(JsonNode root) {
        if (!path().isStatic() && in.client().isUpstream()) {
            // valkey-json replicates a search that has found nothing, and an import forwards it unchanged.
            return null;
        }
        if (!path().isStatic()) {
            throw new ErrorReply("Err wrong static path");
        }
        if (first(root) != null) {
            return null;
        }
        byte[] name = path().lastName();
        if (name == null) {
            throw new ErrorReply("ERR array index out of range");
        }
        Match parent = path().locateParent(root);
        return parent == null ? null : parent.location().member(name);
    }

    private JsonPath path() {
        if (parsed == null) {
            parsed = JsonPath.parse(text);
        }
        return parsed;
    }
}
