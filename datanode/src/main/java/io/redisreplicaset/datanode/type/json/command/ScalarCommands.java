package io.redisreplicaset.datanode.type.json.command;

import static io.redisreplicaset.datanode.command.spec.CommandFlag.DENYOOM;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.WRITE;

import io.redisreplicaset.datanode.command.Command;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.spec.KeyUse;
import io.redisreplicaset.datanode.type.json.store.JsonDocument;
import io.redisreplicaset.datanode.type.json.store.JsonKind;
import io.redisreplicaset.datanode.type.json.store.JsonNode;
import io.redisreplicaset.datanode.type.json.text.JsonFormat;

/// The commands that change numbers, booleans and strings in place.
final class ScalarCommands {
    private static final String COMPLEXITY = "O(1) for each match of the path";

    private final JsonCodec codec;

    ScalarCommands(JsonCodec codec) {
        this.codec = codec;
    }

    void register(CommandTable table, JsonWrite.Factory writes) {
        table.add(arithmetic(writes, "numincrby", Arithmetic.ADD, "Adds to the numbers at a path."));
        table.add(arithmetic(writes, "nummultby", Arithmetic.MULTIPLY, "Multiplies the numbers at a path."));
        table.add(arithmetic(writes, "numpowby", Arithmetic.POWER, "Raises the numbers at a path to a power."));
        table.add(JsonCommands.define("toggle", 3, "2.0.0", "Negates the booleans at a path.")
                .arguments("key path")
                .complexity(COMPLEXITY)
                .flags(WRITE)
                .key(KeyUse.READS_AND_UPDATES)
                .runs(writes.handler("json.toggle", this::toggle)));
        table.add(JsonCommands.define("strappend", -3, "1.0.0", "Appends to the strings at a path.")
                .arguments("key [path] value")
                .complexity("O(N) for each match of the path, where N is the length of the appended string")
                .flags(WRITE, DENYOOM)
                .key(KeyUse.ADDS)
                .largeValue(3)
                .readsArgumentsInPlace()
                .runs(writes.handler("json.strappend", ScalarCommands::append)));
    }

    private Command arithmetic(JsonWrite.Factory writes, String name, Arithmetic operation, String summary) {
        return JsonCommands.define(name, 4, "1.0.0", summary)
                .arguments("key path number:double")
                .complexity(COMPLEXITY)
                .flags(WRITE)
                .key(KeyUse.READS_AND_UPDATES)
                .runs(writes.handler("json." + name, (in, write) -> compute(in, write, operation)));
    }

    private void compute(Invocation in, JsonWrite write, Arithmetic operation) {
        PathArgument path = PathArgument.at(in, 2);
        JsonDocument document = JsonArguments.existing(in);
        Results results = Target.plan(
                write, write.locate(path, document), JsonKind::isNumber, Target.Order.AS_MATCHED, target -> {
                    JsonNode operand = write.operand(3);
                    if (!operand.kind().isNumber()) {
                        throw new ErrorReply("bad input number");
                    }
                    return replace(write, document, target, result(write, operation, target.value, operand));
                });
        if (in.reply().protocol() == 3) {
            results.replyWithAll(in, number -> ReplyForm.number(in.reply(), number));
        } else if (path.isLegacy()) {
            results.replyWithLast(
                    in, "does not contains a number", number -> codec.reply(in, number, JsonFormat.COMPACT));
        } else {
            TextReply text = codec.beginText(in, JsonFormat.COMPACT);
            text.open('[');
            results.all().forEach(number -> text.value(number == null ? JsonNode.NULL : number));
            text.close(']');
            text.end();
        }
    }

    /// As in RedisJSON, a result that cannot be stored ends the command, but the earlier matches keep theirs.
    private static JsonNode result(JsonWrite write, Arithmetic operation, JsonNode number, JsonNode operand) {
        try {
            return operation.apply(number, operand);
        } catch (ErrorReply outOfRange) {
            write.commitOnError();
            throw outOfRange;
        }
    }

    private void toggle(Invocation in, JsonWrite write) {
        PathArgument path = PathArgument.at(in, 2);
        JsonDocument document = JsonArguments.existing(in);
        Results results = Target.plan(
                write,
                write.locate(path, document),
                JsonKind.BOOLEAN::equals,
                Target.Order.AS_MATCHED,
                target -> replace(write, document, target, JsonNode.of(!target.value.booleanValue())));
        if (path.isLegacy()) {
            results.replyWithLast(in, "not a bool", value -> codec.reply(in, value, JsonFormat.COMPACT));
        } else {
            results.replyWithAll(in, value -> in.reply().integer(value.booleanValue() ? 1 : 0));
        }
    }

    private JsonNode replace(JsonWrite write, JsonDocument document, Target target, JsonNode value) {
        write.edits().replace(document, target.location, target.value, value);
        target.value = value;
        write.add(Effect.of(Effect.Name.SET, target.location, codec.text(value)));
        return value;
    }

    private static void append(Invocation in, JsonWrite write) {
        int valueIndex = in.count() == 3 ? 2 : 3;
        PathArgument path = in.count() == 3 ? PathArgument.omitted(in) : PathArgument.at(in, 2);
        JsonDocument document = JsonArguments.existing(in);
        Target.plan(write, write.locate(path, document), JsonKind.STRING::equals, Target.Order.AS_MATCHED, target -> {
                    JsonNode suffix = write.operand(valueIndex);
                    if (suffix.kind() != JsonKind.STRING) {
                        throw JsonErrors.wrongValueType("string");
                    }
                    write.edits().append(document, target.location, suffix);
                    write.add(Effect.of(Effect.Name.STRAPPEND, target.location).borrowing(valueIndex, valueIndex + 1));
                    return target.resize(suffix.size());
                })
                .replyWithSizes(in, path, "not a string");
    }
}
