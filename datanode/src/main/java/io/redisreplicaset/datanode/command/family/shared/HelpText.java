package io.redisreplicaset.datanode.command.family.shared;

import io.redisreplicaset.datanode.command.CommandBuilder;
import io.redisreplicaset.datanode.command.CommandHandler;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.CommandDocs;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/// The subcommand HELP, which many commands have.
public final class HelpText {
    /// Handles a request such as CLIENT HELP, by listing the command's subcommands.
    public static final CommandHandler OF_SUBCOMMANDS = HelpText::listSubcommands;

    private HelpText() {}

    /// Starts the definition of a HELP subcommand.
    public static CommandBuilder since(String release) {
        return CommandBuilder.named("help", 2, release, "Describes the subcommands.")
                .complexity("O(1)")
                .flags(CommandFlag.LOADING, CommandFlag.STALE);
    }

    private static void listSubcommands(Invocation in) {
        CommandSpec command = Objects.requireNonNull(in.commands().findByOriginalName(in.request()))
                .spec();
        StringBuilder text = new StringBuilder();
        list(text, "(no subcommand)", command);
        command.subcommands().forEach((word, sub) -> list(text, word.toUpperCase(Locale.ROOT), sub));
        reply(in, text.toString());
    }

    private static void list(StringBuilder text, String word, CommandSpec spec) {
        for (CommandDocs.Usage usage : spec.docs().usages()) {
            text.append((word + " " + usage.arguments()).strip())
                    .append('\n')
                    .append(usage.text().indent(4));
        }
    }

    /// Writes a HELP reply from the given text. Commands that parse their own subcommands, such as DEBUG, use this.
    ///
    /// @param text each subcommand's syntax line, followed by its description indented by four spaces. The syntax
    ///     lines follow Redis's order and wording
    public static void reply(Invocation in, String text) {
        List<String> lines = new ArrayList<>();
        lines.add(in.text(0).toUpperCase(Locale.ROOT) + " <subcommand> [<arg> [value] [opt] ...]. Subcommands are:");
        text.lines().forEach(lines::add);
        lines.add("HELP");
        lines.add("    Print this help.");
        in.reply().lines(lines);
    }
}
