package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.acl.InternalUser;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.BusyLimits;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.state.BusyClock;
import io.redisreplicaset.datanode.login.InternalLogin;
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

/// Answers the operator and the other nodes while the main thread is stuck in a long command. It uses the last saved
/// status ([StatusSnapshot]), and runs on a background thread unless a method says otherwise.
///
/// It handles `AUTH` and the REPLICASET subcommands `HEARTBEAT`, `STATUS` and `WATCH`. Other or invalid requests wait
/// for the main thread. The only state that it changes is a connection's [Login].
public final class BusyResponder {
    private static final List<String> ROLE_CHANGES = List.of("fence", "promote", "follow", "pause");

    /// A connection's login state. It is passed to and from the background thread that answers heartbeats while the
    /// main thread is busy.
    ///
    /// @param internal null unless the connection is logged in as the operator or another node
    /// @param challenge the pending authentication challenge; null for none
    public record Login(
            @Nullable InternalLogin internal, @Nullable LoginChallenge challenge, int protocol, boolean watches) {
        public static final Login ANONYMOUS = new Login(null, null, 2, false);

        public @Nullable InternalUser user() {
            return internal == null ? null : internal.user();
        }

        Login as(InternalLogin next) {
            return new Login(next, null, protocol, watches);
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

    /// Whether a background thread should answer heartbeats and status requests. True if the main thread is busy
    /// and a saved status is available.
    public boolean isNeeded() {
        return machine.snapshot() != null && busy.busyMillis(clock.nanos()) > 0;
    }

    /// Tries to answer `request` without the main thread.
    ///
    /// @param localAddress this node's address on the connection
    /// @return the updated login state; empty if only the main thread can answer, in which case nothing was written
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
        Optional<InternalLogin> plain =
                request.count() == 3 ? password.logIn(user, request.bytes(2)) : Optional.empty();
        if (plain.isPresent()) {
            reply.ok();
            return plain.map(login::as);
        }
        String step = request.count() == 4 ? request.text(2) : "";
        if (step.equals(LoginCall.HELLO) && InternalPassword.isNonce(request.text(3))) {
            LoginChallenge challenge = password.challenge(user, localAddress, request.text(3));
            reply.simple(challenge.reply());
            return Optional.of(new Login(login.internal(), challenge, login.protocol(), login.watches()));
        }
        LoginChallenge open = login.challenge();
        if (step.equals(LoginCall.PROOF) && open != null && open.verify(request.bytes(3))) {
            reply.ok();
            return Optional.of(login.as(open.login()));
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
            return Optional.of(new Login(login.internal(), login.challenge(), login.protocol(), true));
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

    /// Writes the node's status as a push message, for a client that subscribed with REPLICASET WATCH. Does nothing
    /// once the node has stopped.
    public void push(String event, Login login, RespWriter reply) {
        StatusSnapshot snapshot = machine.snapshot();
        if (snapshot != null) {
            reply.protocol(login.protocol());
            StatusWatchers.writeHeader(reply, event);
            snapshot.writeStatus(reply, busy, clock.nanos());
        }
    }

    /// Returns the client's login state, so that a background thread can serve it while the main thread is busy.
    /// Empty if that is not possible, for example inside MULTI. Main thread only.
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
                        client.isControl() ? client.internalLogin() : null,
                        client.challenge(),
                        client.protocol(),
                        client.isStatusWatcher()))
                : Optional.empty();
    }

    /// Copies the login state back to the client, after a background thread served it while the main thread was
    /// busy. Main thread only.
    public void restore(Client client, Login login) {
        InternalLogin internal = login.internal();
        if (internal != null) {
            client.loggedInInternally(internal);
        }
        client.challenge(login.challenge());
        if (login.watches()) {
            machine.watchers().register(client);
        }
    }
}
