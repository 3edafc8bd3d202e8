package io.redisreplicaset.datanode.command.family.connection;

import static io.redisreplicaset.datanode.command.CommandBuilder.define;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.ALLOW_BUSY;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.FAST;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.HEALTH_CHECK;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.LOADING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NOSCRIPT;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.NO_AUTH;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STALE;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.STREAM_FRAMING;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.SUBSCRIBED;
import static io.redisreplicaset.datanode.command.spec.CommandFlag.TRANSACTION;

import io.redisreplicaset.datanode.acl.InternalUser;
import io.redisreplicaset.datanode.acl.RuleText;
import io.redisreplicaset.datanode.acl.User;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.family.shared.ModuleList;
import io.redisreplicaset.datanode.command.spec.CommandGroup;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.login.InternalLogin;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.resp.MapWriter;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.resp.ServerVersion;
import java.util.Optional;

/// AUTH, HELLO, SELECT, PING and the like.
public final class ConnectionCommands {
    private ConnectionCommands() {}

    public static void register(CommandTable table) {
        table.add(define(CommandGroup.CONNECTION, "ping", -1, "1.0.0", "Returns PONG, or the argument if given.")
                .arguments("[message]")
                .complexity("O(1)")
                .hints("request_policy:all_shards", "response_policy:all_succeeded")
                .flags(FAST, STREAM_FRAMING, SUBSCRIBED, HEALTH_CHECK)
                .runs(ConnectionCommands::ping));
        table.add(define(CommandGroup.CONNECTION, "echo", 2, "1.0.0", "Returns the argument.")
                .arguments("message")
                .complexity("O(1)")
                .flags(LOADING, STALE, FAST)
                .runs(in -> in.reply().bulk(in.bytes(1))));
        table.add(define(CommandGroup.CONNECTION, "select", 2, "1.0.0", "Switches this connection to another database.")
                .arguments("index:integer")
                .complexity("O(1)")
                .flags(LOADING, STALE, FAST, STREAM_FRAMING)
                .runs(ConnectionCommands::select));
        table.add(define(
                        CommandGroup.CONNECTION,
                        "auth",
                        -2,
                        "1.0.0",
                        "Logs in with a password, or with a user name and password.")
                .arguments("[username@6.0.0] password")
                .complexity("O(N)")
                .flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY)
                .runs(ConnectionCommands::auth));
        table.add(define(
                        CommandGroup.CONNECTION,
                        "hello",
                        -1,
                        "6.0.0",
                        "Selects the RESP version and returns server information.")
                .arguments("""
                        [arguments(protover:integer [AUTH=auth(username password)] [SETNAME=clientname])]
                        """)
                .complexity("O(1)")
                .flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY)
                .runs(ConnectionCommands::hello));
        table.add(define(CommandGroup.CONNECTION, "quit", -1, "1.0.0", "Closes the connection.")
                .complexity("O(1)")
                .deprecated("7.2.0", "closing the connection")
                .flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY, TRANSACTION, SUBSCRIBED)
                .runs(in -> {
                    in.reply().ok();
                    in.client().closeAfterReply();
                }));
        table.add(define(CommandGroup.CONNECTION, "reset", 1, "6.2.0", "Restores the initial state of this connection.")
                .complexity("O(1)")
                .flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, ALLOW_BUSY, TRANSACTION, SUBSCRIBED)
                .runs(ConnectionCommands::reset));
        ClientCommands.register(table);
    }

    private static void ping(Invocation in) {
        if (in.count() > 2) {
            throw ErrorReply.wrongArity("ping");
        }
        RespWriter reply = in.reply();
        if (in.client().isInSubscribedMode()) {
            reply.array(2);
            reply.bulk("pong");
            reply.bulk(in.count() == 2 ? in.bytes(1) : new byte[0]);
        } else if (in.count() == 2) {
            reply.bulk(in.bytes(1));
        } else {
            reply.simple("PONG");
        }
    }

    private static void select(Invocation in) {
        long index = in.longArgument(1);
        if (index != (int) index) {
            throw new ErrorReply(
                    "ERR value is out of range, value must between " + Integer.MIN_VALUE + " and " + Integer.MAX_VALUE);
        }
        in.database(in.node().database(index));
        in.client().database((int) index);
        in.reply().ok();
    }

    private static void auth(Invocation in) {
        for (int i = 1; i < in.count(); i++) {
            in.secret(i);
        }
        Optional<InternalPassword> internal = in.node().membership().password();
        if (internal.isPresent() && InternalAuthCommand.matches(in)) {
            InternalAuthCommand.run(in, internal.get());
            return;
        }
        if (in.count() > 3) {
            throw ErrorReply.syntax();
        }
        if (in.count() == 2 && in.node().access().defaultNeedsNoPassword()) {
            throw new ErrorReply("ERR AUTH <password> called without any password configured for the default user."
                    + " Are you sure your configuration is correct?");
        }
        String user = in.count() == 3 ? RuleText.of(in.bytes(1)) : "default";
        authenticate(in, user, in.bytes(in.count() - 1));
        in.reply().ok();
    }

    private static void authenticate(Invocation in, String name, byte[] password) {
        Optional<InternalLogin> internal = InternalUser.named(name)
                .flatMap(named -> in.node().membership().password().flatMap(known -> known.logIn(named, password)));
        if (internal.isPresent()) {
            in.client().loggedInInternally(internal.get());
            return;
        }
        User user = in.node().access().users().authenticate(name, password);
        if (user == null) {
            in.node().access().logFailedLogin(in, name);
            throw new ErrorReply("WRONGPASS invalid username-password pair or user is disabled.");
        }
        in.client().loggedIn(user);
    }

    private static void hello(Invocation in) {
        int protocol = in.client().protocol();
        int next = 1;
        if (in.count() > 1) {
            if (!in.request().isLong(1)) {
                throw new ErrorReply("ERR Protocol version is not an integer or out of range");
            }
            long wanted = in.request().asLong(1);
            if (wanted != 2 && wanted != 3) {
                throw new ErrorReply("NOPROTO unsupported protocol version");
            }
            protocol = (int) wanted;
            next = 2;
        }
        String name = null;
        int userAt = 0;
        for (; next < in.count(); next++) {
            if (in.is(next, "auth") && next + 2 < in.count()) {
                in.secret(next + 1);
                in.secret(next + 2);
                userAt = next + 1;
                next += 2;
            } else if (in.is(next, "setname") && next + 1 < in.count()) {
                name = ClientCommands.checkedName(in.text(++next), "Client names");
            } else {
                throw new ErrorReply("ERR Syntax error in HELLO option '" + in.text(next) + "'");
            }
        }
        if (userAt > 0) {
            authenticate(in, RuleText.of(in.bytes(userAt)), in.bytes(userAt + 1));
        }
        if (!in.client().isAuthenticated()) {
            throw new ErrorReply(
                    "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto>"
                            + " AUTH <user> <pass> option can be used to authenticate the client and select the RESP"
                            + " protocol version at the same time");
        }
        if (name != null) {
            in.node().clients().name(in.client(), name);
        }
        in.client().protocol(protocol);
        replyHello(in, protocol);
    }

    private static void replyHello(Invocation in, int protocol) {
        RespWriter reply = in.reply();
        reply.protocol(protocol);
        MapWriter fields = new MapWriter(reply);
        fields.text("server", "redis");
        fields.text("version", ServerVersion.REDIS_COMPATIBLE);
        fields.integer("proto", protocol);
        fields.integer("id", in.client().id());
        String mode = in.node().cluster().isEnabled() ? "cluster" : "standalone";
        fields.text("mode", in.isAtSentinel() ? "sentinel" : mode);
        if (!in.isAtSentinel()) {
            fields.text("role", in.node().replication().claimsMaster() ? "master" : "replica");
        }
        ModuleList.write(fields.field("modules"), in.commands().dataTypes());
        String zone = in.node().settings().get(Directives.AVAILABILITY_ZONE);
        if (!zone.isEmpty()) {
            fields.text("availability_zone", zone);
        }
        fields.end();
    }

    private static void reset(Invocation in) {
        Client client = in.client();
        if (client.isReplica()) {
            throw new ErrorReply("ERR can only reset normal client connections");
        }
        client.transaction(null);
        in.node().watches().unwatchAll(client);
        in.node().pubSub().unsubscribeAll(client);
        in.node().invalidations().stop(client);
        client.monitor(false);
        client.noTouch(false);
        client.noEvict(false);
        client.readOnly(false);
        client.importSource(false);
        client.database(0);
        client.protocol(2);
        in.node().clients().name(client, "");
        client.replyMode(Client.ReplyMode.ON);
        in.node().access().assignDefaultUser(client);
        in.reply().protocol(2);
        in.reply().simple("RESET");
    }
}
