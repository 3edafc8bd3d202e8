package io.redisreplicaset.datanode.type.json.command;

import static io.redisreplicaset.datanode.command.spec.CommandFlag.READONLY;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.command.CommandBuilder;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.type.json.store.JsonChildren;
import io.redisreplicaset.datanode.type.json.store.JsonDocument;
import io.redisreplicaset.datanode.type.json.store.JsonInput;
import io.redisreplicaset.datanode.type.json.store.JsonKind;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import io.redisreplicaset.datanode.type.json.text.JsonFormat;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The commands that describe values or search them. RedisJSON's replies for a missing key, a missing path and a value
/// of another type differ from one of them to the next.
final class InspectCommands {
    private static final String PER_MATCH = "O(1) for each match of the path";
    private static final String BY_SIZE = "O(N) where N is the size of the matches";

    private final JsonCodec codec;

    InspectCommands(JsonCodec codec) {
        this.codec = codec;
    }

    void register(CommandTable table) {
        table.add(inspection("type", "Returns the types of the values at a path.", PER_MATCH)
                .runs(InspectCommands::type));
        table.add(inspection("strlen", "Returns the lengths of the strings at a path, in bytes.", PER_MATCH)
                .runs(InspectCommands::stringLength));
        table.add(inspection("arrlen", "Returns the lengths of the arrays at a path.", PER_MATCH)
                .runs(InspectCommands::arrayLength));
        table.add(inspection("objlen", "Counts the members of the objects at a path.", PER_MATCH)
                .runs(InspectCommands::objectLength));
        table.add(inspection("objkeys", "Returns the member names of the objects at a path.", BY_SIZE)
                .runs(InspectCommands::objectKeys));
        table.add(inspection("resp", "Returns the values at a path as nested RESP arrays.", BY_SIZE)
                .runs(this::resp));
        table.add(JsonCommands.define("arrindex", -4, "1.0.0", "Finds a value in the arrays at a path.")
                .arguments("key path value [range(start:integer [stop:integer])]")
                .complexity(BY_SIZE)
                .flags(READONLY)
                .key(KeyUse.READS)
                .largeValue(3)
                .runs(this::arrayIndex));
        table.add(JsonCommands.define("debug", -2, "1.0.0", "A container for commands that examine JSON documents.")
                .sub(
                        CommandBuilder.named("memory", -3, "1.0.0", "Returns the bytes that the values at a path take.")
                                .arguments("key [path]")
                                .complexity(PER_MATCH)
                                .categories(Category.JSON)
                                .flags(READONLY)
                                .key(2, KeyUse.INSPECTS)
                                .help("<key> [<path>]"),
                        InspectCommands::memory)
                .sub(HelpText.since("1.0.0").categories(Category.JSON), HelpText.OF_SUBCOMMANDS)
                .container());
    }

    private static CommandBuilder inspection(String name, String summary, String complexity) {
        return JsonCommands.define(name, -2, "1.0.0", summary)
                .arguments("key [path]")
                .complexity(complexity)
                .flags(READONLY)
                .key(KeyUse.READS);
    }

    private static void type(Invocation in) {
        PathArgument path = PathArgument.optional(in, 2);
        JsonNode root = JsonArguments.root(in);
        if (in.reply().protocol() == 3) {
            in.reply().array(1);
        }
        if (root != null && !path.isLegacy()) {
            path.replyForEach(root, match -> in.reply().bulk(typeName(match)));
            return;
        }
        JsonNode first = firstIfValid(root, path);
        if (first == null) {
            in.reply().nil();
        } else {
            in.reply().bulk(typeName(first));
        }
    }

    private static String typeName(JsonNode value) {
        return switch (value.kind()) {
            case NULL -> "null";
            case BOOLEAN -> "boolean";
            case INTEGER -> "integer";
            case DOUBLE -> "number";
            case STRING -> "string";
            case ARRAY -> "array";
            case OBJECT -> "object";
        };
    }

    private static void stringLength(Invocation in) {
        length(in, JsonKind.STRING, () -> JsonErrors.wrongValueType("string"));
    }

    private static void arrayLength(Invocation in) {
        length(in, JsonKind.ARRAY, () -> JsonErrors.noPathOr("not an array"));
    }

    private static void length(Invocation in, JsonKind kind, Supplier<ErrorReply> wrongKind) {
        PathArgument path = PathArgument.optional(in, 2);
        JsonNode root = JsonArguments.root(in);
        Consumer<JsonNode> length = value -> in.reply().integer(value.size());
        if (path.isLegacy()) {
            replyForOne(in, root == null ? null : path.requireFirst(root), kind, length, wrongKind);
        } else {
            replyForEach(in, require(root, JsonErrors::noKey), path, kind, length);
        }
    }

    private static void objectLength(Invocation in) {
        PathArgument path = PathArgument.optional(in, 2);
        JsonNode root = JsonArguments.root(in);
        Consumer<JsonNode> length = object -> in.reply().integer(object.size());
        if (path.isLegacy()) {
            replyForOne(
                    in, firstIfValid(root, path), JsonKind.OBJECT, length, () -> JsonErrors.wrongValueType("object"));
        } else {
            replyForEach(in, require(root, InspectCommands::notAnObject), path, JsonKind.OBJECT, length);
        }
    }

    private static void objectKeys(Invocation in) {
        PathArgument path = PathArgument.optional(in, 2);
        JsonNode root = JsonArguments.root(in);
        Consumer<JsonNode> names = object -> {
            in.reply().array(object.size());
            for (JsonChildren members = object.children(); members.next(); ) {
                ReplyForm.string(in, members.nameNode());
            }
        };
        if (path.isLegacy()) {
            replyForOne(in, firstIfValid(root, path), JsonKind.OBJECT, names, InspectCommands::notAnObject);
        } else {
            replyForEach(in, require(root, JsonErrors::noKey), path, JsonKind.OBJECT, names);
        }
    }

    private static ErrorReply notAnObject() {
        return JsonErrors.noPathOr("not an object");
    }

    private void resp(Invocation in) {
        PathArgument path = PathArgument.optional(in, 2);
        JsonNode root = JsonArguments.root(in);
        if (root == null) {
            in.reply().nil();
        } else {
            replyForAny(root, path, match -> ReplyForm.TAGGED.write(in, codec, match, JsonFormat.COMPACT));
        }
    }

    private static void memory(Invocation in) {
        PathArgument path = PathArgument.optional(in, 3);
        JsonDocument document = JsonArguments.document(in, in.lookupRead(2));
        if (document != null) {
            replyForAny(document.node(), path, match -> in.reply().integer(match.memoryBytes()));
        } else if (path.isLegacy()) {
            in.reply().integer(0);
        } else {
            in.reply().array(0);
        }
    }

    private void arrayIndex(Invocation in) {
        PathArgument path = PathArgument.at(in, 2);
        long start = in.count() > 4 ? JsonArguments.integer(in, 4) : 0;
        long stop = in.count() > 5 ? JsonArguments.integer(in, 5) : 0;
        if (in.count() > 6) {
            throw JsonErrors.wrongArity(in);
        }
        try (JsonInput wanted = codec.readOperand(in, 3)) {
            JsonNode root = require(JsonArguments.root(in), JsonErrors::noPath);
            Consumer<JsonNode> index = array -> in.reply().integer(indexOf(in, array, wanted.node(), start, stop));
            if (path.isLegacy()) {
                replyForOne(
                        in, path.requireFirst(root), JsonKind.ARRAY, index, () -> JsonErrors.wrongValueType("array"));
            } else {
                replyForEach(in, root, path, JsonKind.ARRAY, index);
            }
        }
    }

    /// @param stop exclusive; 0 means the end of the array
    private static int indexOf(Invocation in, JsonNode array, JsonNode wanted, long start, long stop) {
        if (array.size() == 0) {
            return -1;
        }
        long end = stop <= 0 ? array.size() + stop : stop;
        JsonChildren elements = array.children(JsonArguments.nearestElement(start, array.size()));
        while (elements.next() && elements.index() < end) {
            JsonNode element = elements.value();
            in.spend(JsonCodec.steps(element.memoryBytes()));
            if (element.deepEquals(wanted)) {
                return elements.index();
            }
        }
        return -1;
    }

    private static JsonNode require(@Nullable JsonNode root, Supplier<ErrorReply> missing) {
        if (root == null) {
            throw missing.get();
        }
        return root;
    }

    private static @Nullable JsonNode firstIfValid(@Nullable JsonNode root, PathArgument path) {
        return root == null || !path.isValid() ? null : path.first(root);
    }

    private static void replyForAny(JsonNode root, PathArgument path, Consumer<JsonNode> reply) {
        if (path.isLegacy()) {
            reply.accept(path.requireFirst(root));
        } else {
            path.replyForEach(root, reply);
        }
    }

    private static void replyForOne(
            Invocation in,
            @Nullable JsonNode value,
            JsonKind kind,
            Consumer<JsonNode> reply,
            Supplier<ErrorReply> wrongKind) {
        if (value == null) {
            in.reply().nil();
        } else if (value.kind() == kind) {
            reply.accept(value);
        } else {
            throw wrongKind.get();
        }
    }

    /// Replies with an array that has a null for each match of another kind.
    private static void replyForEach(
            Invocation in, JsonNode root, PathArgument path, JsonKind kind, Consumer<JsonNode> reply) {
        path.replyForEach(root, match -> {
            if (match.kind() == kind) {
                reply.accept(match);
            } else {
                in.reply().nil();
            }
        });
    }
}
