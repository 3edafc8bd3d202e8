package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.Command;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.modules.AbsentFeature;
import io.redisreplicaset.datanode.resp.Request;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Resolves a request to its command, and builds the errors for unknown commands.
public final class CommandLookup {
    private static final int MAX_ECHOED_BYTES = 128;

    private final ServerContext node;
    private final CommandTable commands;
    private final SkippedCommands skipped = new SkippedCommands();

    public CommandLookup(ServerContext node) {
        this.node = node;
        this.commands = node.commands();
    }

    /// The request's command name, truncated for error messages.
    public static String nameIn(Request request) {
        return shortened(request.text(0), MAX_ECHOED_BYTES);
    }

    /// Looks up the command or subcommand that a script calls; null if unknown.
    @Nullable
    Command known(Request request) {
        Command command = commands.find(request);
        return command == null || !command.hasSubcommands() || request.count() == 1
                ? command
                : command.subcommand(request.text(1));
    }

    /// Looks up the command or subcommand of a client's request.
    ///
    /// @throws ErrorReply the command is unknown
    public Command find(Client client, Request request) {
        Command command = client.isUpstream()
                ? commands.findByOriginalName(request)
                : node.commandsOf(client).find(request);
        if (command == null && client.isUpstream()) {
            command = skipped.find(request);
        }
        if (command == null) {
            if (request.is(0, "post") || request.is(0, "host:")) {
                rejectHttpRequest(client);
            }
            throw unknownCommand(request);
        }
        if (command.hasSubcommands() && request.count() > 1) {
            Command sub = command.subcommand(request.text(1));
            if (sub == null) {
                throw ErrorReply.unknownSubcommand(
                        shortened(request.text(1), MAX_ECHOED_BYTES),
                        command.spec().name().toUpperCase(Locale.ROOT));
            }
            command = sub;
        }
        return command;
    }

    /// Disconnects a client that sent HTTP: a cross-protocol attack through a browser could put commands in the body.
    private void rejectHttpRequest(Client client) {
        node.control()
                .log("An HTTP request was sent to this port by "
                        + client.connection().remoteAddress()
                        + ": possible cross-protocol attack through a browser. Closing the connection");
        client.closeAfterReply();
        client.connection().close();
    }

    private static ErrorReply unknownCommand(Request request) {
        StringBuilder arguments = new StringBuilder();
        for (int i = 1; i < request.count() && arguments.length() < MAX_ECHOED_BYTES; i++) {
            String shown = shortened(request.text(i), MAX_ECHOED_BYTES - arguments.length());
            arguments.append('\'').append(shown).append("' ");
        }
        // Clients probe for a module by Redis's text, so the hint may only follow it.
        return new ErrorReply("ERR unknown command '" + nameIn(request) + "', with args beginning with: " + arguments
                + AbsentFeature.hintForCommand(nameIn(request)));
    }

    /// Truncates the text at the given length or at the first NUL, as printing a C string does.
    private static String shortened(String text, int max) {
        int nul = text.indexOf(0);
        int end = Math.min(nul < 0 ? text.length() : nul, max);
        return text.substring(0, end);
    }
}
