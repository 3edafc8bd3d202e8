package io.redisreplicaset.datanode.command.family.admin;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.command.spec.Argument;
import io.redisreplicaset.datanode.command.spec.CommandDocs;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.Collection;
import java.util.List;

/// Formats one command's entry in COMMAND INFO and COMMAND DOCS.
final class CommandReplies {
    private CommandReplies() {}

    // ---- Formatting a COMMAND INFO entry

    static void describe(RespWriter reply, CommandSpec spec) {
        reply.array(10);
        reply.bulk(spec.name());
        reply.integer(spec.arity());
        flags(
                reply,
                spec.flags().stream()
                        .filter(CommandFlag::isReported)
                        .map(CommandFlag::wireName)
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
        int mark = reply.length();
        int pairs = text(reply, "summary", manual.summary())
                + text(reply, "since", manual.since())
                + text(reply, "group", spec.group().word())
                + text(reply, "complexity", manual.complexity())
                + flags(reply, "doc_flags", flagsOf(manual))
                + text(reply, "deprecated_since", manual.deprecatedSince())
                + text(reply, "replaced_by", manual.replacedBy())
                + arguments(reply, manual.arguments());
        if (!spec.subcommands().isEmpty()) {
            reply.bulk("subcommands");
            reply.map(spec.subcommands().size());
            spec.subcommands().values().forEach(sub -> document(reply, sub));
            pairs++;
        }
        reply.insertMapHeader(mark, pairs);
    }

    /// Writes a map entry unless the value is empty, and returns the number of entries written: 1 or 0.
    private static int text(RespWriter reply, String name, String value) {
        if (value.isEmpty()) {
            return 0;
        }
        reply.bulk(name);
        reply.bulk(value);
        return 1;
    }

    private static int flags(RespWriter reply, String name, List<String> flags) {
        if (flags.isEmpty()) {
            return 0;
        }
        reply.bulk(name);
        flags(reply, flags);
        return 1;
    }

    private static List<String> flagsOf(CommandDocs manual) {
        if (!manual.deprecatedSince().isEmpty()) {
            return List.of("deprecated");
        }
        return manual.isInternal() ? List.of("syscmd") : List.of();
    }

    private static int arguments(RespWriter reply, List<Argument> arguments) {
        if (arguments.isEmpty()) {
            return 0;
        }
        reply.bulk("arguments");
        reply.array(arguments.size());
        arguments.forEach(argument -> argument(reply, argument));
        return 1;
    }

    private static void argument(RespWriter reply, Argument argument) {
        int mark = reply.length();
        int pairs = text(reply, "name", argument.name())
                + text(reply, "type", argument.type())
                + text(reply, "display_text", argument.displayText());
        if (argument.keySpec() >= 0) {
            reply.bulk("key_spec_index");
            reply.integer(argument.keySpec());
            pairs++;
        }
        // MIGRATE has a pure token that is the empty string.
        if (!argument.token().isEmpty() || argument.type().equals("pure-token")) {
            reply.bulk("token");
            reply.bulk(argument.token());
            pairs++;
        }
        pairs += text(reply, "since", argument.since())
                + text(reply, "deprecated_since", argument.deprecatedSince())
                + flags(reply, "flags", argument.flags())
                + arguments(reply, argument.parts());
        reply.insertMapHeader(mark, pairs);
    }
}
