package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.acl.InternalUser;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.BusyLimits;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.state.BusyClock;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.login.LoginCall;
import io.redisreplicaset.datanode.login.LoginChallenge;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Answers the operator and the peers from the last [StatusSnapshot] while the main thread is busy. It runs on the
/// standby thread, except where a method says otherwise.
///
/// It knows the login, `HEARTBEAT`, `STATUS` and `WATCH`, and changes nothing but the [Login] of a connection. All
/// other requests, and all invalid ones, are left to the main thread.
public final class BusyResponder {
    private static final List<String> ROLE_CHANGES = List.of("fence", "promote", "follow", "pause");

    /// The connection state that the main thread and the standby thread share.
    ///
    /// @param user null unless the connection is authenticated as an internal user
    /// @param challenge the pending authentication challenge; null for none
    public record Login(
            @Nullable InternalUser user, @Nullable LoginChallenge challenge, int protocol, boolean watches) {
        public static final Login ANONYMOUS = new Login(null, null, 2, false);

        Login as(InternalUser newUser) {
            return new Login(newUser, null, protocol, watches);
        }
    }

    private final Clock clock;
    private final BusyClock busy;
    private final InternalPassword password;
    private final MemberMachine machine;
    private final long detectionMillis;

    /// The current replication offset, written by the main thread.
    private final AtomicLong streamOffset = new AtomicLong();

    BusyResponder(
            Settings settings,
            Clock clock,
            BusyClock busy,
            ReplicationStream stream,
            InternalPassword password,
            MemberMachine machine) {
        this.clock = clock;
        this.busy = busy;
        this.password = password;
        this.machine = machine;
        this.detectionMillis = BusyLimits.of(settings).detectionMillis();
        stream.onOffset(streamOffset::setOpaque);
    }

    /// Whether the standby thread should answer heartbeats and status requests: the main thread is busy, and has
    /// published a status to answer from.
    public boolean isNeeded() {
        return machine.snapshot() != null && busy.busyMillis(clock.nanos()) > 0;
    }

    /// Writes the reply to `request`.
    ///
    /// @param localAddress this end of the connection
    /// @return the connection's new state; empty if nothing was written and the main thread has to answer
    public Optional<Login> answer(Request request, Login login, String localAddress, RespWriter reply) {
        StatusSnapshot snapshot = machine.snapshot();
        reply.protocol(login.protocol());
        if (request.count() == 0) {
            return Optional.of(login);
        }
        if (snapshot == null || request.count() < 2 || request.argumentBytes() > Request.MAX_TEXT_BYTES) {
            return Optional.empty();
        }
        if (request.is(0, "auth")) {
            return InternalUser.named(request.text(1))
                    .flatMap(user -> logIn(request, user, login, localAddress, reply));
        }
        InternalUser user = login.user();
        String subcommand = Ascii.lowerCase(request.text(1));
        return user != null && request.is(0, "replicaset") && !user.isBarredFrom(subcommand)
                ? answer(subcommand, request, login, snapshot, reply)
                : Optional.empty();
    }

    private Optional<Login> logIn(
            Request request, InternalUser user, Login login, String localAddress, RespWriter reply) {
        if (request.count() == 3 && password.is(user, request.bytes(2))) {
            reply.ok();
            return Optional.of(login.as(user));
        }
        String step = request.count() == 4 ? request.text(2) : "";
        if (step.equals(LoginCall.HELLO) && InternalPassword.isNonce(request.text(3))) {
            LoginChallenge challenge = password.challenge(user, localAddress, request.text(3));
            reply.simple(challenge.reply());
            return Optional.of(new Login(login.user(), challenge, login.protocol(), login.watches()));
        }
        LoginChallenge open = login.challenge();
        if (step.equals(LoginCall.PROOF) && open != null && open.verify(request.bytes(3))) {
            reply.ok();
            return Optional.of(login.as(open.user()));
        }
        return Optional.empty();
    }

    private Optional<Login> answer(
            String subcommand, Request request, Login login, StatusSnapshot snapshot, RespWriter reply) {
        long nowNanos = clock.nanos();

        if (subcommand.equals("status") && request.count() == 2) {
            snapshot.writeStatus(reply, busy, nowNanos);
        } else if (subcommand.equals("watch") && request.count() == 2) {
            reply.ok();
            push("watching", login, reply);
            return Optional.of(new Login(login.user(), login.challenge(), login.protocol(), true));
        } else if (subcommand.equals("heartbeat")
                && request.count() == 6
                && request.text(2).equals(snapshot.setId())) {
            snapshot.writeHeartbeat(reply, streamOffset.getOpaque(), busy, nowNanos);
        } else if (ROLE_CHANGES.contains(subcommand) && busy.absentMillis(nowNanos) >= detectionMillis) {
            reply.error("BUSY This data node is running a long command. Retry");
        } else {
            return Optional.empty();
        }
        return Optional.of(login);
    }

    /// Writes a status push for a REPLICASET WATCH client, unless the data node has stopped.
    public void push(String event, Login login, RespWriter reply) {
        StatusSnapshot snapshot = machine.snapshot();
        if (snapshot != null) {
            reply.protocol(login.protocol());
            StatusWatchers.writeHeader(reply, event);
            snapshot.writeStatus(reply, busy, clock.nanos());
        }
    }

    /// The client's state for the standby thread; empty if that thread cannot take the client over. Main thread only.
    public Optional<Login> loginOf(Client client) {
        boolean isAtRest = client.kind() == Client.Kind.NORMAL
                && !client.isBlocked()
                && !client.isClosing()
                && client.heldBytes() == 0
                && client.transaction() == null
                && client.replyMode() == Client.ReplyMode.ON
                && !client.isInSubscribedMode();
        return isAtRest
                ? Optional.of(new Login(
                        client.user().internalUser(), client.challenge(), client.protocol(), client.isStatusWatcher()))
                : Optional.empty();
    }

    /// Applies the standby thread's changes to the client. Main thread only.
    public void restore(Client client, Login login) {
        InternalUser user = login.user();
        if (user != null) {
            client.loggedIn(user.user());
        }
        client.challenge(login.challenge());
        if (login.watches()) {
            machine.watchers().register(client);
        }
    }
}
