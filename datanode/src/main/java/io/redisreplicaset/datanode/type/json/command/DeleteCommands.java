package io.redisreplicaset.datanode.type.json.command;

import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandBuilder;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.type.json.path.Match;
import io.redisreplicaset.datanode.type.json.path.MatchViews;
import io.redisreplicaset.datanode.type.json.store.JsonDocument;
import io.redisreplicaset.datanode.type.json.store.JsonKind;
import io.redisreplicaset.datanode.type.json.store.JsonLocation;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// JSON.DEL, its alias JSON.FORGET, and JSON.CLEAR.
final class DeleteCommands {
    private static final String COMPLEXITY = "O(N) where N is the size of the removed values";

    private DeleteCommands() {}

    static void register(CommandTable table, JsonWrite.Factory writes) {
        for (String name : List.of("del", "forget")) {
            table.add(removal(name, "1.0.0", "Deletes the values at a path, and a document that this leaves empty.")
                    .runs(writes.handler("json.del", DeleteCommands::delete)));
        }
        table.add(removal("clear", "2.0.0", "Empties the arrays and objects at a path, and sets its numbers to 0.")
                .runs(writes.handler("json.clear", DeleteCommands::clear)));
    }

    private static CommandBuilder removal(String name, String since, String summary) {
        return JsonCommands.define(name, -2, since, summary)
                .arguments("key [path]")
                .complexity(COMPLEXITY)
                .flags(WRITE, FREES_MEMORY)
                .key(KeyUse.REMOVES);
    }

    private static void delete(Invocation in, JsonWrite write) {
        PathArgument path = PathArgument.optional(in, 2);
        StoredKey key = in.lookupWrite(1);
        JsonDocument document = JsonArguments.document(in, key);
        if (key == null || document == null) {
            in.reply().integer(0);
            return;
        }
        if (path.isRoot()) {
            write.delete(key);
            in.reply().integer(1);
            return;
        }

        List<JsonLocation> removed = removable(document, Match.outermost(write.locate(path, document)));
        long fromRoot = removed.stream().filter(each -> each.depth() == 1).count();
        if (fromRoot > 0 && fromRoot == document.node().size()) {
            write.delete(key);
        } else {
            for (JsonLocation location : removed) {
                write.edits().remove(document, location);
                write.add(Effect.of(Effect.Name.DEL, location));
            }
        }
        in.reply().integer(removed.size());
    }

    /// Drops the repeated matches that find nothing. As in RedisJSON, a repeated index removes the element that has
    /// moved there.
    ///
    /// @param matches in [Match#EDIT_ORDER], so repetitions are adjacent
    private static List<JsonLocation> removable(JsonDocument document, List<Match> matches) {
        // In this order, the matches in one array are interrupted only by deeper ones.
        @Nullable JsonLocation[] lastByDepth = new JsonLocation[JsonDocument.MAX_DEPTH + 1];
        int[] goneByDepth = new int[lastByDepth.length];
        return MatchViews.locations(MatchViews.filter(matches, match -> {
            JsonLocation location = match.location();
            if (location.isRoot()) {
                return false;
            }
            int depth = location.depth();
            JsonLocation last = lastByDepth[depth];
            int gone = last != null && last.parent().equals(location.parent()) ? goneByDepth[depth] : 0;
            if (location.equals(last)
                    && (location.name() != null
                            || location.index() + gone
                                    >= Objects.requireNonNull(document.find(location.parent()))
                                            .size())) {
                return false;
            }
            lastByDepth[depth] = location;
            goneByDepth[depth] = gone + 1;
            return true;
        }));
    }

    private static void clear(Invocation in, JsonWrite write) {
        if (in.count() > 3) {
            throw JsonErrors.wrongArity(in);
        }
        PathArgument path = PathArgument.optional(in, 2);
        JsonDocument document = JsonArguments.existing(in);
        List<Match> matches =
                Match.outermost(MatchViews.filter(write.locate(path, document), match -> isClearable(match.node())));
        for (Match match : matches) {
            write.edits()
                    .replace(
                            document,
                            match.location(),
                            match.node(),
                            cleared(match.node().kind()));
            write.add(Effect.of(Effect.Name.CLEAR, match.location()));
        }
        in.reply().integer(matches.size());
    }

    private static boolean isClearable(JsonNode value) {
        return value.kind().isContainer() ? value.size() > 0 : value.kind().isNumber() && value.doubleValue() != 0;
    }

    private static JsonNode cleared(JsonKind kind) {
        if (kind.isNumber()) {
            return JsonNode.of(0L);
        }
        return kind == JsonKind.ARRAY ? JsonNode.EMPTY_ARRAY : JsonNode.EMPTY_OBJECT;
    }
}
