package io.redisreplicaset.datanode.replication.replica;

import io.redisreplicaset.datanode.login.LoginCall;
import io.redisreplicaset.datanode.replication.Capabilities;
import io.redisreplicaset.datanode.replication.Forks;
import io.redisreplicaset.datanode.replication.PsyncRequest;
import io.redisreplicaset.datanode.replication.ReplicationId;
import io.redisreplicaset.datanode.replication.SnapshotFraming;
import java.util.List;
import java.util.Optional;

/// The replica's side of the replication handshake: authentication, capabilities and PSYNC.
///
/// Each reply line from the upstream advances the link's state or fails the attempt.
public final class Handshake {
    /// The outcome of one reply line from the upstream.
    sealed interface Step {
        record To(LinkState state) implements Step {}

        /// The handshake failed, and the connection must be closed.
        record Failed(String why) implements Step {}
    }

    static final Step.Failed CYCLE = new Step.Failed(
            "MASTER replicates from this node, directly or indirectly: " + "refusing a replication cycle");

    /// The version that this replica reports to a Valkey master in `REPLCONF version`. It selects the newest Valkey
    /// RDB format that this server can read.
    public static final String VALKEY_RELEASE = "9.0.0";

    private final LinkActions actions;
    private HandshakeParameters parameters =
            new HandshakeParameters("", "", 0, "", Optional.empty(), false, List.of(), Capabilities.NONE);
    private PsyncRequest wanted = new PsyncRequest.Full();
    private LinkEvent.RequesterRole requesterRole = LinkEvent.RequesterRole.REPLICA;
    private boolean isLoggedIn;
    private boolean upstreamIsMember;
    private boolean upstreamIsDataNode;
    private boolean isOldProtocol;
    private boolean sendsVersion;
    private Optional<ReplicationId> announcedId = Optional.empty();
    private long announcedOffset = -1;

    /// @param actions collects the commands to send and the lines to log
    Handshake(LinkActions actions) {
        this.actions = actions;
    }

    /// Whether the upstream identified itself as a member of this replica set.
    boolean upstreamIsMember() {
        return upstreamIsMember;
    }

    /// Whether the upstream identified itself as a data node with extended types.
    boolean upstreamIsDataNode() {
        return upstreamIsDataNode;
    }

    /// Whether the upstream lacks PSYNC, and so supports neither ACKs nor partial syncs.
    boolean isOldProtocol() {
        return isOldProtocol;
    }

    /// Clears the information about the upstream after a disconnect.
    void forgetUpstream() {
        upstreamIsMember = false;
        isOldProtocol = false;
    }

    /// Makes the next handshake send `REPLCONF version`, in case the master is Valkey 9. Without that command,
    /// Valkey uses an old RDB format and aborts the sync at the first hash field with a TTL. The command is not
    /// sent by default because Redis counts it as an error.
    void fullSyncAborted() {
        sendsVersion = true;
    }

    void upstreamIsNew() {
        sendsVersion = false;
    }

    /// Sends the first command on a new connection.
    LinkState begin(LinkEvent.Opened opened) {
        parameters = opened.introduction();
        wanted = opened.wanted();
        requesterRole = opened.asker();
        isLoggedIn = false;
        Optional<LoginCall> login = parameters.login();
        if (login.isEmpty()) {
            return ping();
        }
        actions.send(new LinkCommand(login.get().hello()));
        return LinkState.AWAITING_LOGIN;
    }

    private LinkState ping() {
        actions.send(LinkCommand.of("PING"));
        return LinkState.AWAITING_PONG;
    }

    /// Handles one reply line, without CRLF. After PSYNC or SYNC, an empty line is a keepalive.
    Step next(LinkState state, String text) {
        return switch (state) {
            case AWAITING_LOGIN -> loginAnswered(text);
            case AWAITING_PONG -> pong(text);
            case AWAITING_AUTH ->
                text.startsWith("-")
                        ? new Step.Failed("Unable to AUTH to MASTER: " + text)
                        : new Step.To(LinkState.AWAITING_PORT);
            case AWAITING_PORT -> {
                logIfRejected("listening-port", text);
                yield new Step.To(
                        parameters.announcedAddress().isEmpty()
                                ? LinkState.AWAITING_CAPABILITIES
                                : LinkState.AWAITING_ADDRESS);
            }
            case AWAITING_ADDRESS -> {
                logIfRejected("ip-address", text);
                yield new Step.To(LinkState.AWAITING_CAPABILITIES);
            }
            case AWAITING_CAPABILITIES -> {
                logIfRejected("capa", text);
                upstreamIsDataNode = text.equals("+" + HandshakeParameters.DATA_NODE_REPLY);
                yield new Step.To(isLoggedIn ? LinkState.AWAITING_SET : sendVersionOrPsync());
            }
            case AWAITING_VERSION -> new Step.To(sendPsync());
            case AWAITING_SET -> setAnswered(text);
            case AWAITING_VERDICT -> text.isEmpty() ? new Step.To(state) : verdict(text);
            case AWAITING_SNAPSHOT -> text.isEmpty() ? new Step.To(state) : snapshotAnnounced(text);
            case NONE, CONNECT, CONNECTING, AWAITING_JUDGEMENT, RECEIVING_SNAPSHOT, LOADING_SNAPSHOT, CONNECTED ->
                new Step.Failed("Unexpected line from MASTER: '" + text + "'");
        };
    }

    private Step loginAnswered(String text) {
        if (text.startsWith("-") && parameters.holdsHistoryOfSet()) {
            return new Step.Failed("MASTER rejected the internal login, and this node may replicate only from its "
                    + "own set: " + text);
        }
        if (text.startsWith("-")) {
            actions.log("MASTER rejected the internal login, treating it as a standalone server: " + text);
            return new Step.To(ping());
        }
        Optional<LinkCommand> proof = parameters.proof(text.startsWith("+") ? text.substring(1) : text);
        if (proof.isEmpty()) {
            return new Step.Failed(
                    "MASTER failed to authenticate as a member of this set: " + LoginCall.POSSIBLE_CAUSES);
        }
        isLoggedIn = true;
        actions.add(new LinkAction.Send(parameters.toMember(proof.get())));
        return new Step.To(LinkState.AWAITING_AUTH);
    }

    private Step pong(String text) {
        // An authentication error also proves that the upstream is alive.
        boolean isAlive = text.startsWith("+")
                || text.startsWith("-NOAUTH")
                || text.startsWith("-NOPERM")
                || text.startsWith("-ERR operation not permitted");
        if (!isAlive) {
            return new Step.Failed("MASTER answered PING with '" + text + "'");
        }
        actions.add(new LinkAction.Send(parameters.toPlainServer(text.startsWith("-NOAUTH"))));
        return new Step.To(parameters.needsAuth() ? LinkState.AWAITING_AUTH : LinkState.AWAITING_PORT);
    }

    private LinkState sendVersionOrPsync() {
        if (!sendsVersion) {
            return sendPsync();
        }
        actions.send(LinkCommand.of("REPLCONF", "version", VALKEY_RELEASE));
        return LinkState.AWAITING_VERSION;
    }

    private void logIfRejected(String option, String text) {
        if (text.startsWith("-")) {
            actions.log("MASTER rejected REPLCONF " + option + ", continuing without it: " + text);
        }
    }

    private Step setAnswered(String text) {
        String[] words = text.split(" ", -1);
        if (words[0].equals("+REPLICASET") && words.length == 3 && isNonNegativeLong(words[1])) {
            actions.add(new LinkAction.Judge(Long.parseLong(words[1]), words[2]));
            return new Step.To(LinkState.AWAITING_JUDGEMENT);
        }
        return new Step.Failed("MASTER refuses this member of the set: " + text);
    }

    private static boolean isNonNegativeLong(String word) {
        try {
            return Long.parseLong(word) >= 0;
        } catch (NumberFormatException _) {
            return false;
        }
    }

    /// Continues with PSYNC if the upstream's epoch was accepted, and fails the handshake otherwise.
    Step judged(boolean mayBeFollowed) {
        if (!mayBeFollowed) {
            return new Step.Failed("MASTER is in an earlier epoch than this node");
        }
        upstreamIsMember = true;
        return new Step.To(sendPsync());
    }

    private LinkState sendPsync() {
        LinkCommand request = switch (wanted) {
            case PsyncRequest.Continue(ReplicationId id, long from) -> {
                actions.log("Asking MASTER for a partial sync of replication ID " + id + " from offset " + from);
                yield requesterRole == LinkEvent.RequesterRole.RESIGNING_MASTER
                        ? LinkCommand.of("PSYNC", id.hex(), Long.toString(from), "FAILOVER")
                        : LinkCommand.of("PSYNC", id.hex(), Long.toString(from));
            }
            case PsyncRequest.Full() -> {
                actions.log("Asking MASTER for a full sync: no replication ID to resume from");
                yield LinkCommand.of("PSYNC", "?", "-1");
            }
        };
        actions.send(request);
        return LinkState.AWAITING_VERDICT;
    }

    private Step verdict(String text) {
        return switch (PsyncReply.parse(text)) {
            case PsyncReply.FullResync(ReplicationId id, long _) when isOwn(id) -> CYCLE;
            case PsyncReply.Continue(Optional<ReplicationId> id, Forks _)
            when id.filter(this::isOwn).isPresent() -> CYCLE;
            case PsyncReply.FullResync(ReplicationId id, long offset) -> {
                announcedId = Optional.of(id);
                announcedOffset = offset;
                actions.log("Full resync from MASTER: replication ID " + id + " at offset " + offset);
                yield new Step.To(LinkState.AWAITING_SNAPSHOT);
            }
            case PsyncReply.Continue(Optional<ReplicationId> id, Forks forks) -> continued(id, forks, text);
            case PsyncReply.NotNow() -> new Step.Failed("MASTER can't serve a sync now: " + text);
            case PsyncReply.Malformed(String form) ->
                new Step.Failed("expected '" + form + "' from MASTER, got '" + text + "'");
            case PsyncReply.Refused() -> new Step.Failed("MASTER refused to sync: " + text);
            case PsyncReply.Unknown() -> fallBack(text);
        };
    }

    private boolean isOwn(ReplicationId id) {
        return requesterRole != LinkEvent.RequesterRole.REPLICA
                && wanted instanceof PsyncRequest.Continue(ReplicationId asked, long _)
                && asked.equals(id);
    }

    private Step fallBack(String text) {
        if (parameters.login().isPresent() || requesterRole == LinkEvent.RequesterRole.RESIGNING_MASTER) {
            // Do not fall back to the legacy SYNC in these two cases. A node in a replica set needs PSYNC's replication
            // ID and offset for safe failovers. The FAILOVER command needs PSYNC to ask the other node to take over.
            return new Step.Failed("MASTER refused to sync: " + text);
        }
        actions.warn("MASTER answered PSYNC with '" + text + "', falling back to SYNC");
        isOldProtocol = true;
        announcedId = Optional.empty();
        announcedOffset = -1;
        actions.add(new LinkAction.SendOldSync());
        return new Step.To(LinkState.AWAITING_SNAPSHOT);
    }

    private Step continued(Optional<ReplicationId> id, Forks forks, String text) {
        if (!(wanted instanceof PsyncRequest.Continue(ReplicationId asked, long _))) {
            return new Step.Failed("MASTER answered a full sync request with a partial sync: " + text);
        }
        actions.log("Successful partial resynchronization with master.");
        actions.add(new LinkAction.Resume(id.filter(found -> !found.equals(asked)), forks));
        return new Step.To(LinkState.CONNECTED);
    }

    private Step snapshotAnnounced(String text) {
        if (text.startsWith("-")) {
            return new Step.Failed("MASTER aborted the sync: " + text.substring(1));
        }
        Optional<SnapshotFraming> framing = SnapshotFraming.parse(text);
        if (framing.isEmpty()) {
            return new Step.Failed(
                    "expected '$<length>' or '$EOF:<mark>' from MASTER, got '" + text + "'; is it a Redis server?");
        }
        actions.add(new LinkAction.Receive(framing.get(), announcedId, announcedOffset));
        return new Step.To(LinkState.RECEIVING_SNAPSHOT);
    }
}
