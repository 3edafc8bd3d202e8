package io.redisreplicaset.datanode.command.family.admin;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.command.DataType;
import io.redisreplicaset.datanode.command.spec.Argument;
import io.redisreplicaset.datanode.command.spec.CommandDocs;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// Formats one command's entry in COMMAND INFO and COMMAND DOCS.
final class CommandReplies {
    private CommandReplies() {}

    // ---- Formatting a COMMAND INFO entry

    static void describe(RespWriter reply, CommandSpec spec) {
        reply.array(10);
        reply.bulk(spec.name());
        reply.integer(spec.arity());
        Stream<String> declared =
                spec.flags().stream().filter(CommandFlag::isReported).map(CommandFlag::wireName);
        flags(
                reply,
                Stream.concat(declared, spec.extendedType() == null ? Stream.empty() : Stream.of("module"))
                        .toList());
        CommandSpec.FixedKeys fixed = spec.fixedKeys();
        reply.integer(fixed.first());
        reply.integer(fixed.last());
        reply.integer(fixed.step());
        Collection<Category> categories = spec.categories();
        reply.set(categories.size());
        categories.forEach(category -> reply.simple("@" + category.word()));
        reply.set(spec.docs().hints().size());
        spec.docs().hints().forEach(reply::bulk);
        KeySpecReplies.describe(reply, spec);
        Collection<CommandSpec> subcommands = spec.subcommands().values();
        if (subcommands.isEmpty()) {
            reply.set(0);
        } else {
            reply.array(subcommands.size());
            subcommands.forEach(sub -> describe(reply, sub));
        }
    }

    static void flags(RespWriter reply, List<String> flags) {
        reply.set(flags.size());
        flags.forEach(reply::simple);
    }

    // ---- Formatting a COMMAND DOCS entry

    static void document(RespWriter reply, CommandSpec spec) {
        reply.bulk(spec.name());
        CommandDocs manual = spec.docs();
        MapWriter fields = new MapWriter(reply);
        text(fields, "summary", manual.summary());
        text(fields, "since", manual.since());
        text(fields, "group", spec.group().word());
        text(fields, "complexity", manual.complexity());
        text(fields, "module", spec.extendedType() instanceof DataType type ? type.moduleName() : "");
        flags(fields, "doc_flags", flagsOf(manual));
        text(fields, "deprecated_since", manual.deprecatedSince());
        text(fields, "replaced_by", manual.replacedBy());
        arguments(fields, manual.arguments());
        if (!spec.subcommands().isEmpty()) {
            fields.field("subcommands").map(spec.subcommands().size());
            spec.subcommands().values().forEach(sub -> document(reply, sub));
        }
        fields.end();
    }

    /// Writes a field unless its value is empty.
    private static void text(MapWriter fields, String name, String value) {
        if (!value.isEmpty()) {
            fields.text(name, value);
        }
    }

    private static void flags(MapWriter fields, String name, List<String> flags) {
        if (!flags.isEmpty()) {
            flags(fields.field(name), flags);
        }
    }

    private static List<String> flagsOf(CommandDocs manual) {
        if (!manual.deprecatedSince().isEmpty()) {
            return List.of("deprecated");
        }
        return manual.isInternal() ? List.of("syscmd") : List.of();
    }

    private static void arguments(MapWriter fields, List<Argument> arguments) {
        if (!arguments.isEmpty()) {
            RespWriter reply = fields.field("arguments");
            reply.array(arguments.size());
            arguments.forEach(argument -> argument(reply, argument));
        }
    }

    private static void argument(RespWriter reply, Argument argument) {
        MapWriter fields = new MapWriter(reply);
        text(fields, "name", argument.name());
        text(fields, "type", argument.type());
        text(fields, "display_text", argument.displayText());
        if (argument.keySpec() >= 0) {
            fields.integer("key_spec_index", argument.keySpec());
        }
        // MIGRATE has a pure token that is the empty string.
        if (!argument.token().isEmpty() || argument.type().equals("pure-token")) {
            fields.text("token", argument.token());
        }
        text(fields, "since", argument.since());
        text(fields, "deprecated_since", argument.deprecatedSince());
        flags(fields, "flags", argument.flags());
        arguments(fields, argument.parts());
        fields.end();
    }
}
