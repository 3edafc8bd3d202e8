package io.redisreplicaset.datanode.command.family.admin;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.CommandBuilder.named;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ADMIN;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NOSCRIPT;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STALE;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.family.shared.HelpText;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.text.GlobPattern;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// CONFIG GET, SET, REWRITE and RESETSTAT.
final class ConfigCommands {
    private ConfigCommands() {}

    static void register(CommandTable table) {
        table.add(define(CommandGroup.SERVER, "config", -2, "2.0.0", "Reads and changes server settings.")
                .sub(
                        named("get", -3, "2.0.0", "Returns the settings whose names match any of the patterns.")
                                .arguments("parameter...")
                                .help("<pattern>")
                                .complexity("O(N)")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        ConfigCommands::get)
                .sub(
                        named("set", -4, "2.0.0", "Changes one or more settings atomically.")
                                .arguments("data(parameter value)...")
                                .help("<directive> <value>")
                                .complexity("O(N)")
                                .hints("request_policy:all_nodes", "response_policy:all_succeeded")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE)
                                .replicatesWhen(ConfigCommands::replicates),
                        ConfigCommands::set)
                .sub(
                        named("resetstat", 2, "2.0.0", "Resets the INFO counters.")
                                .help("")
                                .complexity("O(1)")
                                .hints("request_policy:all_nodes", "response_policy:all_succeeded")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        ConfigCommands::resetStat)
                .sub(
                        named("rewrite", 2, "2.8.0", "Writes the current settings to the configuration file.")
                                .help("")
                                .complexity("O(1)")
                                .hints("request_policy:all_nodes", "response_policy:all_succeeded")
                                .flags(ADMIN, NOSCRIPT, LOADING, STALE),
                        in -> {
                            in.node().config().rewrite();
                            in.reply().ok();
                        })
                .sub(HelpText.since("5.0.0"), HelpText.OF_SUBCOMMANDS)
                .container());
    }

    private static void get(Invocation in) {
        Map<String, String> found = new LinkedHashMap<>();
        for (int i = 2; i < in.count(); i++) {
            Directive<?> named = Directives.find(in.text(i));
            if (named != null) {
                // Reply with the name as the client spelled it, including case.
                found.keySet().removeIf(in.text(i)::equalsIgnoreCase);
                found.put(in.text(i), render(in.node(), named));
                continue;
            }
            byte[] pattern = Ascii.lowerCase(in.text(i)).getBytes(StandardCharsets.UTF_8);
            for (Map.Entry<String, Directive<?>> each : Directives.all().entrySet()) {
                boolean isShown = !Directives.isHidden(each.getKey());
                if (isShown && GlobPattern.matches(pattern, each.getKey().getBytes(StandardCharsets.UTF_8))) {
                    found.put(each.getKey(), render(in.node(), each.getValue()));
                }
            }
        }
        in.reply().map(found.size());
        found.forEach((name, value) -> {
            in.reply().bulk(name);
            in.reply().bulk(value);
        });
    }

    /// `cluster-enabled` follows from `replicaset-shard`. It is not stored, so CONFIG REWRITE does not write it.
    private static String render(ServerContext node, Directive<?> directive) {
        return node.cluster().isEnabled() && directive.name().equals("cluster-enabled")
                ? "yes"
                : node.settings().render(directive);
    }

    private static boolean replicates(ServerContext node, Request request) {
        for (int i = 2; i < request.count(); i += 2) {
            if (request.is(i, Directives.NOTIFY_EVENTS.name())) {
                return node.runtimeState().replicatesChanges();
            }
        }
        return false;
    }

    private static void set(Invocation in) {
        if (in.count() % 2 != 0) {
            throw ErrorReply.syntax();
        }
        List<String> namesAndValues = new ArrayList<>();
        Map<Directive<?>, String> before = new LinkedHashMap<>();
        for (int i = 2; i < in.count(); i += 2) {
            namesAndValues.add(in.text(i));
            namesAndValues.add(in.losslessText(i + 1));
            Directive<?> directive = Directives.find(in.text(i));
            if (directive != null && (directive.isSecret() || directive.equals(Directives.MASTER_USER))) {
                in.secret(i + 1);
            }
            if (directive != null) {
                before.put(directive, in.node().settings().render(directive));
            }
        }
        in.node().config().set(namesAndValues, in.client().connection().isLoopback());
        before.forEach((directive, value) -> noteChange(in, directive, value));
        in.reply().ok();
    }

    private static void noteChange(Invocation in, Directive<?> directive, String before) {
        ServerContext node = in.node();
        if (directive.equals(Directives.NOTIFY_EVENTS)) {
            node.runtimeState().eventsSet(in);
        } else {
            node.runtimeChanges()
                    .settingChanged(directive.name(), before, node.settings().render(directive));
        }
    }

    private static void resetStat(Invocation in) {
        in.node().stats().reset();
        in.node().traffic().resetSlots();
        in.node().keyspace().resetObjectsFreed();
        for (CommandSpec spec : in.node().commands().all()) {
            spec.stats().reset();
            spec.subcommands().values().forEach(sub -> sub.stats().reset());
        }
        in.reply().ok();
    }
}
