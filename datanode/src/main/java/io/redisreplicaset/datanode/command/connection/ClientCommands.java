package io.redisreplicaset.datanode.command.connection;

import static io.redisreplicaset.datanode.command.CommandFlag.ADMIN;
import static io.redisreplicaset.datanode.command.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.CommandFlag.NOSCRIPT;
import static io.redisreplicaset.datanode.command.CommandFlag.STALE;
import static io.redisreplicaset.datanode.command.CommandFlag.STEERS;
import static io.redisreplicaset.datanode.command.CommandSpec.named;

import io.redisreplicaset.datanode.acl.RuleText;
import io.redisreplicaset.datanode.acl.User;
import io.redisreplicaset.datanode.command.Client;
import io.redisreplicaset.datanode.command.ClientLine;
import io.redisreplicaset.datanode.command.CommandSpec;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.ErrorReply;
import io.redisreplicaset.datanode.command.HelpText;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.Tracking;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/// CLIENT: who is connected, names, kills and pauses.
final class ClientCommands {
    /// Names stay on the heap with their connection, and in the slow log and the ACL log beyond it.
    private static final int MOST_NAME_CHARACTERS = 1024;

    private ClientCommands() {}

    static void register(CommandTable table) {
        table.add(ConnectionCommands.connection("client", -2, "2.4.0", "Connections and who is behind them.")
                .sub(open("id", 2), in -> in.reply().integer(in.client().id()))
                .sub(open("getname", 2), ClientCommands::getName)
                .sub(open("setname", 3), ClientCommands::setName)
                .sub(open("setinfo", 4), ClientCommands::setInfo)
                .sub(open("info", 2), in -> in.reply().verbatim("txt", line(in, in.client()) + "\n"))
                .sub(open("list", -2).flags(ADMIN), ClientCommands::list)
                .sub(open("kill", -3).flags(ADMIN), ClientCommands::kill)
                .sub(open("pause", -3).flags(ADMIN), ClientCommands::pause)
                .sub(open("unpause", 2).flags(ADMIN), ClientCommands::unpause)
                .sub(open("unblock", -3).flags(ADMIN), ClientCommands::unblock)
                .sub(open("reply", 3), ClientCommands::reply)
                .sub(open("no-evict", 3).flags(ADMIN), ClientCommands::noEvict)
                .sub(open("no-touch", 3), ClientCommands::noTouch)
                .sub(open("tracking", -3), TrackingCommands::tracking)
                .sub(open("caching", 3), TrackingCommands::caching)
                .sub(open("trackinginfo", 2), TrackingCommands::info)
                .sub(
                        open("getredir", 2),
                        in -> in.reply().integer(Tracking.redirectOf(in.client().tracking())))
                .sub(
                        named("help", 2).flags(LOADING, STALE, STEERS).docs("connection", "5.0.0", "CLIENT HELP."),
                        ClientCommands::help)
                .container());
    }

    private static CommandSpec.Builder open(String name, int arity) {
        return named(name, arity)
                .flags(NOSCRIPT, LOADING, STALE, STEERS)
                .docs("connection", "2.4.0", "CLIENT " + name.toUpperCase(Locale.ROOT) + ".");
    }

    private static void getName(Invocation in) {
        if (in.client().name().isEmpty()) {
            in.reply().nil();
        } else {
            in.reply().bulk(in.client().name());
        }
    }

    private static void setName(Invocation in) {
        in.client().name(checkedName(in.text(2), "Client names"));
        in.reply().ok();
    }

    /// @throws ErrorReply the name is too long, or CLIENT LIST could not show it unambiguously
    static String checkedName(String name, String what) {
        if (name.length() > MOST_NAME_CHARACTERS) {
            throw new ErrorReply("ERR " + what + " cannot be longer than " + MOST_NAME_CHARACTERS + " characters.");
        }
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) < '!' || name.charAt(i) > '~') {
                throw new ErrorReply("ERR " + what + " cannot contain spaces, newlines or special characters.");
            }
        }
        return name;
    }

    private static void setInfo(Invocation in) {
        if (in.is(2, "lib-name")) {
            in.client().libraryName(checkedName(in.text(3), "lib-name"));
        } else if (in.is(2, "lib-ver")) {
            in.client().libraryVersion(checkedName(in.text(3), "lib-ver"));
        } else {
            throw new ErrorReply("ERR Unrecognized option '" + in.text(2) + "'");
        }
        in.reply().ok();
    }

    private static void list(Invocation in) {
        Predicate<Client> wanted = client -> true;
        if (in.count() == 4 && in.is(2, "type")) {
            wanted = ofType(in.text(3));
        } else if (in.count() > 3 && in.is(2, "id")) {
            List<Long> ids = new ArrayList<>();
            for (int i = 3; i < in.count(); i++) {
                ids.add(in.whole(i, Long.MIN_VALUE, Long.MAX_VALUE, "ERR Invalid client ID"));
            }
            wanted = client -> ids.contains(client.id());
        } else if (in.count() != 2) {
            throw ErrorReply.syntax();
        }
        StringBuilder lines = new StringBuilder();
        for (Client client : in.node().clients().all()) {
            if (wanted.test(client)) {
                lines.append(line(in, client)).append('\n');
            }
        }
        in.reply().verbatim("txt", lines.toString());
    }

    private static String line(Invocation in, Client client) {
        return ClientLine.of(client, in.nowMillis(), client.equals(in.client()) ? in.request() : null);
    }

    private static Predicate<Client> ofType(String type) {
        return switch (Ascii.lowerCase(type)) {
            case "normal" ->
                client -> client.kind() == Client.Kind.NORMAL
                        && client.subscriptions().count() == 0;
            case "master" -> Client::isUpstream;
            case "replica", "slave" -> Client::isReplica;
            case "pubsub" ->
                client -> client.kind() == Client.Kind.NORMAL
                        && client.subscriptions().count() > 0;
            default -> throw new ErrorReply("ERR Unknown client type '" + type + "'");
        };
    }

    private static void kill(Invocation in) {
        if (in.count() == 3) {
            String address = in.text(2);
            int killed =
                    killAll(in, client -> client.connection().remoteAddress().equals(address), false);
            if (killed == 0) {
                throw new ErrorReply("ERR No such client");
            }
            in.reply().ok();
            return;
        }
        Predicate<Client> wanted = client -> true;
        boolean sparesMe = true;
        for (int i = 2; i < in.count(); i += 2) {
            if (i + 1 == in.count()) {
                throw ErrorReply.syntax();
            }
            if (in.is(i, "skipme")) {
                sparesMe = skipMe(in, i + 1);
            } else {
                wanted = wanted.and(filter(in, i));
            }
        }
        in.reply().integer(killAll(in, wanted, sparesMe));
    }

    private static Predicate<Client> filter(Invocation in, int index) {
        String value = in.text(index + 1);
        return switch (Ascii.lowerCase(in.text(index))) {
            case "id" -> {
                long id = in.whole(index + 1, 1, Long.MAX_VALUE, "ERR client-id should be greater than 0");
                yield client -> client.id() == id;
            }
            case "type" -> ofType(value);
            case "addr" -> client -> client.connection().remoteAddress().equals(value);
            case "laddr" -> client -> client.connection().localAddress().equals(value);
            case "user" -> {
                User user = in.node().access().users().find(RuleText.of(in.bytes(index + 1)));
                if (user == null) {
                    throw new ErrorReply("ERR No such user '" + value + "'");
                }
                yield client -> client.user() == user;
            }
            default -> throw ErrorReply.syntax();
        };
    }

    private static boolean skipMe(Invocation in, int index) {
        if (in.is(index, "yes")) {
            return true;
        }
        if (in.is(index, "no")) {
            return false;
        }
        throw ErrorReply.syntax();
    }

    private static int killAll(Invocation in, Predicate<Client> wanted, boolean sparesMe) {
        int killed = 0;
        for (Client client : List.copyOf(in.node().clients().all())) {
            boolean isMe = client == in.client();
            if (!wanted.test(client) || (isMe && sparesMe)) {
                continue;
            }
            killed++;
            if (isMe) {
                client.closeAfterReply();
            } else {
                client.connection().close();
            }
        }
        return killed;
    }

    private static void pause(Invocation in) {
        if (in.count() > 4) {
            throw ErrorReply.subcommandSyntax(in.text(1), "CLIENT");
        }
        boolean onlyWrites = in.count() == 4 && in.is(3, "write");
        if (in.count() == 4 && !onlyWrites && !in.is(3, "all")) {
            throw new ErrorReply("ERR CLIENT PAUSE mode must be WRITE or ALL");
        }
        long millis = in.timeoutMillis(2);
        in.node().control().pauseClients(in.nowMillis() + millis, onlyWrites);
        in.reply().ok();
    }

    private static void unpause(Invocation in) {
        in.node().control().resumeClients();
        in.reply().ok();
    }

    private static void reply(Invocation in) {
        if (in.is(2, "on")) {
            in.client().replyMode(Client.ReplyMode.ON);
            in.reply().ok();
        } else if (in.is(2, "off")) {
            in.client().replyMode(Client.ReplyMode.OFF);
        } else if (in.is(2, "skip")) {
            if (in.client().replyMode() != Client.ReplyMode.OFF) {
                in.client().replyMode(Client.ReplyMode.SKIP_NEXT);
            }
        } else {
            throw ErrorReply.syntax();
        }
    }

    private static void unblock(Invocation in) {
        long id = in.whole(2);
        if (in.count() > 4 || (in.count() == 4 && !in.is(3, "timeout") && !in.is(3, "error"))) {
            throw new ErrorReply("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR");
        }
        Client client = in.node().clients().find(id);
        boolean isError = in.count() == 4 && in.is(3, "error");
        in.reply().integer(client != null && in.node().control().unblock(client, isError) ? 1 : 0);
    }

    private static void noEvict(Invocation in) {
        in.client().noEvict(isOn(in));
        in.reply().ok();
    }

    private static void noTouch(Invocation in) {
        in.client().noTouch(isOn(in));
        in.reply().ok();
    }

    private static boolean isOn(Invocation in) {
        if (!in.is(2, "on") && !in.is(2, "off")) {
            throw ErrorReply.syntax();
        }
        return in.is(2, "on");
    }

    private static void help(Invocation in) {
        HelpText.reply(in, """
                CACHING (YES|NO)
                    Whether this client keeps a copy of what the next command reads.
                GETREDIR
                    Which connection is told of changes in its place.
                GETNAME
                    The name of this connection.
                ID
                    Its id.
                INFO
                    Its line of LIST.
                KILL <ip:port>
                    Close the connection from an address.
                KILL <option> <value> [<option> <value> [...]]
                    Close all connections that every option fits: ID, TYPE, ADDR, LADDR, USER, SKIPME.
                LIST [options ...]
                    A line for each connection; TYPE or ID chooses some.
                UNPAUSE
                    Let go the requests that PAUSE holds back.
                PAUSE <timeout> [WRITE|ALL]
                    Hold requests back for so many milliseconds.
                REPLY (ON|OFF|SKIP)
                    Whether replies are sent.
                SETNAME <name>
                    Give this connection a name.
                UNBLOCK <clientid> [TIMEOUT|ERROR]
                    End the wait of a client that a command blocks.
                TRACKING (ON|OFF) [REDIRECT <id>] [BCAST] [PREFIX <prefix> [...]]
                         [OPTIN] [OPTOUT] [NOLOOP]
                    Whether to tell this client when values change that it keeps copies of.
                TRACKINGINFO
                    What it has asked for by TRACKING.
                NO-EVICT (ON|OFF)
                    Whether this client is spared where others are closed for their memory.
                SETINFO (LIB-NAME|LIB-VER) <value>
                    What library this client is.
                NO-TOUCH (ON|OFF)
                    Whether its commands leave the time of the last use of keys as it is.
                """);
    }
}
