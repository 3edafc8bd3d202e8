package io.redisreplicaset.datanode.type.json.command;

import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FREES_MEMORY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.type.json.path.Match;
import io.redisreplicaset.datanode.type.json.store.JsonDocument;
import io.redisreplicaset.datanode.type.json.store.JsonKind;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import io.redisreplicaset.datanode.type.json.text.JsonFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The commands that add and remove array elements.
final class ArrayCommands {
    private static final String NOT_AN_ARRAY = "not an array";
    private static final String ADDITION = "O(N) for each match of the path, where N is the size of the new values";
    private static final String REMOVAL = "O(N) where N is the size of the removed values";

    private final JsonCodec codec;

    ArrayCommands(JsonCodec codec) {
        this.codec = codec;
    }

    void register(CommandTable table, JsonWrite.Factory writes) {
        table.add(JsonCommands.define("arrappend", -3, "1.0.0", "Appends values to the arrays at a path.")
                .arguments("key path value...")
                .complexity(ADDITION)
                .flags(WRITE, DENYOOM)
                .key(KeyUse.ADDS)
                .largeValues(index -> index >= 3)
                .readsArgumentsInPlace()
                .runs(writes.handler("json.arrappend", ArrayCommands::append)));
        table.add(JsonCommands.define("arrinsert", -5, "1.0.0", "Inserts values into the arrays at a path.")
                .arguments("key path index:integer value...")
                .complexity(ADDITION)
                .flags(WRITE, DENYOOM)
                .key(KeyUse.ADDS)
                .largeValues(index -> index >= 4)
                .readsArgumentsInPlace()
                .runs(writes.handler("json.arrinsert", ArrayCommands::insert)));
        table.add(JsonCommands.define("arrpop", -2, "1.0.0", "Removes and returns an element of each array at a path.")
                .arguments("key [FORMAT=format(STRINGS|EXPAND1|EXPAND)] [position(path [index:integer])]")
                .complexity(REMOVAL)
                .flags(WRITE, FREES_MEMORY)
                .key(KeyUse.READS_AND_REMOVES)
                .runs(writes.handler("json.arrpop", this::pop)));
        table.add(JsonCommands.define("arrtrim", 5, "1.0.0", "Keeps only a range of each array at a path.")
                .arguments("key path start:integer stop:integer")
                .complexity(REMOVAL)
                .flags(WRITE, FREES_MEMORY)
                .key(KeyUse.REMOVES)
                .runs(writes.handler("json.arrtrim", ArrayCommands::trim)));
    }

    private static Results plan(
            JsonWrite write, List<Match> matches, Target.Order order, Function<Target, @Nullable JsonNode> edit) {
        return Target.plan(write, matches, JsonKind.ARRAY::equals, order, edit);
    }

    private static List<JsonNode> values(Invocation in, JsonWrite write, int from) {
        List<JsonNode> values = new ArrayList<>();
        for (int i = JsonArguments.required(in, from); i < in.count(); i++) {
            values.add(write.readValue(i, null).node());
        }
        return List.copyOf(values);
    }

    private static void append(Invocation in, JsonWrite write) {
        PathArgument path = PathArgument.at(in, 2);
        List<JsonNode> values = values(in, write, 3);
        JsonDocument document = JsonArguments.existing(in);
        plan(write, write.locate(path, document), Target.Order.AS_MATCHED, array -> {
                    in.spend(values.size());
                    write.edits().insert(document, array.location, array.size, values);
                    write.add(Effect.of(Effect.Name.ARRAPPEND, array.location).borrowing(3, in.count()));
                    return array.resize(values.size());
                })
                .replyWithSizes(in, path, NOT_AN_ARRAY);
    }

    private static void insert(Invocation in, JsonWrite write) {
        PathArgument path = PathArgument.at(in, 2);
        long wanted = JsonArguments.integer(in, 3);
        List<JsonNode> values = values(in, write, 4);
        JsonDocument document = JsonArguments.existing(in);
        plan(write, write.locate(path, document), Target.Order.INSIDE_OUT, array -> {
                    long index = wanted < 0 ? array.size + wanted : wanted;
                    if (index < 0 || index > array.size) {
                        throw new ErrorReply("ERR index out of bounds");
                    }
                    in.spend(values.size());
                    write.edits().insert(document, array.location, (int) index, values);
                    write.add(Effect.of(Effect.Name.ARRINSERT, array.location, DecimalText.bytes(index))
                            .borrowing(4, in.count()));
                    return array.resize(values.size());
                })
                .replyWithSizes(in, path, NOT_AN_ARRAY);
    }

    private void pop(Invocation in, JsonWrite write) {
        boolean hasFormat = in.count() > 3 && in.is(2, "format");
        ReplyForm form = hasFormat ? ReplyForm.parse(in, 3, "STRINGS") : ReplyForm.TEXT;
        if (hasFormat && in.reply().protocol() != 3) {
            throw ReplyForm.needsResp3();
        }
        int pathIndex = hasFormat ? 4 : 2;
        PathArgument path = PathArgument.optional(in, pathIndex);
        // RedisJSON takes an index that is not an integer for the last one.
        boolean hasIndex = pathIndex + 1 < in.count() && in.request().isLong(pathIndex + 1);
        long index = hasIndex ? in.request().asLong(pathIndex + 1) : -1;
        if (path.isLegacy() && form != ReplyForm.TEXT) {
            throw new ErrorReply("Legacy paths are supported only with FORMAT STRINGS");
        }
        JsonDocument document = JsonArguments.existing(in);
        Results results = plan(
                write,
                write.locate(path, document),
                Target.Order.INSIDE_OUT,
                array -> pop(write, document, array, index));
        Consumer<JsonNode> reply = element -> form.write(in, codec, element, JsonFormat.COMPACT);
        if (path.isLegacy()) {
            results.replyWithLast(in, NOT_AN_ARRAY, reply);
        } else {
            results.replyWithAll(in, reply);
        }
    }

    private static @Nullable JsonNode pop(JsonWrite write, JsonDocument document, Target array, long wanted) {
        if (array.size == 0) {
            return null;
        }
        int index = JsonArguments.nearestElement(wanted, array.size);
        // Repeated pops from one array leave a single gap, and this element lies directly before or after it.
        int gap = array.value.size() - array.size;
        boolean isAfterGap = index == JsonArguments.nearestElement(wanted, array.size + 1);
        write.edits().removeRange(document, array.location, index, index + 1);
        write.add(Effect.of(Effect.Name.ARRPOP, array.location, DecimalText.bytes(index)));
        array.size--;
        return array.value.element(isAfterGap ? index + gap : index);
    }

    private static void trim(Invocation in, JsonWrite write) {
        PathArgument path = PathArgument.at(in, 2);
        long start = JsonArguments.integer(in, 3);
        long stop = JsonArguments.integer(in, 4);
        JsonDocument document = JsonArguments.existing(in);
        plan(
                        write,
                        write.locate(path, document),
                        Target.Order.INSIDE_OUT,
                        array -> trim(write, document, array, start, stop))
                .replyWithSizes(in, path, NOT_AN_ARRAY);
    }

    private static JsonNode trim(JsonWrite write, JsonDocument document, Target array, long start, long stop) {
        boolean isInRange = array.size > 0 && start < array.size;
        int first = isInRange ? JsonArguments.nearestElement(start, array.size) : 0;
        int last = isInRange ? JsonArguments.nearestElement(stop, array.size) : -1;
        if (first > last) {
            write.edits().replace(document, array.location, array.value, JsonNode.EMPTY_ARRAY);
            write.add(Effect.of(Effect.Name.CLEAR, array.location));
            return array.resize(-array.size);
        }
        write.edits().removeRange(document, array.location, last + 1, array.size);
        write.edits().removeRange(document, array.location, 0, first);
        write.add(Effect.of(Effect.Name.ARRTRIM, array.location, Ascii.bytes(first + " " + last)));
        return array.resize(last + 1 - first - array.size);
    }
}
