package io.redisreplicaset.datanode.type.json.command;

import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.KeyBytes;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.type.json.path.JsonPath;
import io.redisreplicaset.datanode.type.json.path.PathBudget;
import io.redisreplicaset.datanode.type.json.store.JsonDocument;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import io.redisreplicaset.datanode.type.json.text.JsonFormat;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// JSON.GET and JSON.MGET.
final class GetCommands {
    private final JsonCodec codec;

    private record Options(List<byte[]> paths, ReplyForm form, JsonFormat format) {}

    GetCommands(JsonCodec codec) {
        this.codec = codec;
    }

    void register(CommandTable table) {
        table.add(JsonCommands.define("get", -2, "1.0.0", "Returns the values at one or more paths of a document.")
                .arguments("key [INDENT=indent] [NEWLINE=newline] [SPACE=space] [FORMAT=format(STRING|EXPAND1|EXPAND)]"
                        + " [path...]")
                .complexity("O(N) where N is the size of the values that are searched or returned")
                .flags(READONLY)
                .key(KeyUse.READS)
                .runs(this::get));
        table.add(JsonCommands.define("mget", -3, "1.0.0", "Returns the values at one path of several documents.")
                .arguments("key... path")
                .complexity("O(N) where N is the size of the values that are searched or returned")
                .flags(READONLY)
                .keys(1, -2, KeyUse.READS)
                .runs(this::mget));
    }

    private void get(Invocation in) {
        Options options = options(in);
        JsonNode root = JsonArguments.root(in);
        if (root == null) {
            in.reply().nil();
        } else if (options.form() != ReplyForm.TEXT) {
            expandEach(in, root, options);
        } else if (options.paths().size() > 1) {
            replyByPath(in, root, options);
        } else {
            PathArgument path = new PathArgument(in, options.paths().getFirst(), PathBudget.of(in));
            if (!replyWithMatches(in, root, path, options.format())) {
                throw JsonErrors.noPath();
            }
        }
    }

    private static Options options(Invocation in) {
        List<byte[]> paths = new ArrayList<>(1);
        HeapBudget budget = new HeapBudget(in);
        ReplyForm form = ReplyForm.TEXT;
        byte[] indent = JsonFormat.COMPACT.indent();
        byte[] newline = JsonFormat.COMPACT.newline();
        byte[] space = JsonFormat.COMPACT.space();
        boolean isResp3 = in.reply().protocol() == 3;
        for (int i = 2; i < in.count(); i++) {
            if (in.is(i, "indent")) {
                indent = in.bytes(JsonArguments.required(in, ++i));
            } else if (in.is(i, "newline")) {
                newline = in.bytes(JsonArguments.required(in, ++i));
            } else if (in.is(i, "space")) {
                space = in.bytes(JsonArguments.required(in, ++i));
            } else if (in.is(i, "format")) {
                // After a path, RedisJSON ignores the option in RESP2.
                if (!isResp3 && paths.isEmpty()) {
                    throw ReplyForm.needsResp3();
                }
                form = ReplyForm.parse(in, JsonArguments.required(in, ++i), "STRING");
            } else if (!in.is(i, "noescape")) {
                paths.add(in.bytes(i));
                budget.take(paths.getLast());
            }
        }
        if (paths.isEmpty()) {
            paths.add(JsonPath.LEGACY_ROOT.text());
        }
        return new Options(paths, isResp3 ? form : ReplyForm.TEXT, new JsonFormat(indent, newline, space));
    }

    /// Replies with the text of a legacy path's first match, or of the array of a JSONPath's matches.
    ///
    /// @return false if a legacy path has no match, and nothing was written
    private boolean replyWithMatches(Invocation in, JsonNode root, PathArgument path, JsonFormat format) {
        TextReply text = codec.beginText(in, format);
        boolean isWritten = writeMatches(text, root, path, path.isLegacy());
        if (isWritten) {
            text.end();
        }
        return isWritten;
    }

    private static boolean writeMatches(TextReply text, JsonNode root, PathArgument path, boolean firstOnly) {
        if (firstOnly) {
            JsonNode first = path.first(root);
            if (first != null) {
                text.value(first);
            }
            return first != null;
        }
        text.open('[');
        path.forEach(root, text::value);
        text.close(']');
        return true;
    }

    /// Replies with an object that has a member for each valid path. One JSONPath makes all paths behave as such.
    private void replyByPath(Invocation in, JsonNode root, Options options) {
        boolean areLegacy = options.paths().stream().allMatch(JsonPath::isLegacy);
        PathBudget budget = PathBudget.of(in);
        Set<KeyBytes> seen = new HashSet<>();
        TextReply text = codec.beginText(in, options.format());
        text.open('{');
        for (byte[] written : options.paths()) {
            PathArgument path = new PathArgument(in, written, budget);
            if (path.isValid() && seen.add(new KeyBytes(written))) {
                text.name(written);
                if (!writeMatches(text, root, path, areLegacy)) {
                    throw JsonErrors.noPath();
                }
            }
        }
        text.close('}');
        text.end();
    }

    private void expandEach(Invocation in, JsonNode root, Options options) {
        in.reply().array(options.paths().size());
        PathBudget budget = PathBudget.of(in);
        for (byte[] written : options.paths()) {
            PathArgument path = new PathArgument(in, written, budget);
            if (path.isValid()) {
                path.replyForEach(root, match -> options.form().write(in, codec, match, options.format()));
            } else {
                in.reply().array(0);
            }
        }
    }

    private void mget(Invocation in) {
        int pathIndex = in.count() - 1;
        PathArgument path = PathArgument.at(in, pathIndex);
        in.reply().array(pathIndex - 1);
        for (int i = 1; i < pathIndex; i++) {
            JsonDocument document = JsonArguments.documentOrNull(in, in.lookupRead(i));
            if (document == null
                    || !path.isValid()
                    || !replyWithMatches(in, document.node(), path, JsonFormat.COMPACT)) {
                in.reply().nil();
            }
        }
    }
}
