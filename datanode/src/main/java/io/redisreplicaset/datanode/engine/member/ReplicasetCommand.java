package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.acl.InternalUser;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.MembershipControl;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.cluster.Broadcaster;
import io.redisreplicaset.datanode.command.cluster.ClusterErrors;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.ReplicaSetTlsMode;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.clients.ConnectionLimit;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.source.SourceCommand;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.membership.Ballot;
import io.redisreplicaset.datanode.membership.CoordinatorCommands;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.MetaQueue;
import io.redisreplicaset.datanode.membership.Outcome;
import io.redisreplicaset.datanode.membership.PeerAddress;
import io.redisreplicaset.datanode.membership.Permits;
import io.redisreplicaset.datanode.membership.SourceStage;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The REPLICASET command: permission checks, argument parsing and deferred replies. See
/// `docs/development/node-protocol.md`.
final class ReplicasetCommand implements MembershipControl {
    private final Clock clock;
    private final InternalPassword password;
    private final MemberMachine machine;
    private final ReloadByRestart reload;
    private @Nullable SourceCommand source;
    private Optional<Consumer<Invocation>> cut = Optional.empty();

    ReplicasetCommand(Clock clock, InternalPassword password, MemberMachine machine, ReloadByRestart reload) {
        this.clock = clock;
        this.password = password;
        this.machine = machine;
        this.reload = reload;
    }

    void connect(SourceCommand ofSource) {
        source = ofSource;
    }

    void connectCut(Consumer<Invocation> handler) {
        cut = Optional.of(handler);
    }

    private ShardControl shard() {
        return machine.shard().orElseThrow(ReplicasetCommand::notAShard);
    }

    private static ErrorReply notAShard() {
        return new ErrorReply("ERR This node is not in cluster mode: set replicaset-shard");
    }

    private SourceCommand source() {
        return Objects.requireNonNull(source, "connect() has not been called");
    }

    @Override
    public boolean isMember() {
        return true;
    }

    @Override
    public Optional<InternalPassword> password() {
        return Optional.of(password);
    }

    @Override
    public void run(Invocation in) {
        requirePermission(in);
        if (machine.ports().replication().isReplacingData() && changesUpstream(in)) {
            throw new ErrorReply("LOADING This node is loading a full sync from disk. Retry later");
        }
        if (in.node().scripts().isBusyChanging() && beginsRole(in)) {
            throw in.node().scripts().busy();
        }
        run(machine.membership().commands(), in, clock.nanos());
    }

    private static void requirePermission(Invocation in) {
        InternalUser user = in.client().user().internalUser();
        String subcommand = Ascii.lowerCase(in.text(1));
        // Ordinary users may run YIELD, subject to the ACL check already done. Another replica set that is importing
        // this one's data sends it to stop writes here.
        boolean isOfClients = subcommand.equals("yield");
        if (user == null && !isOfClients) {
            throw new ErrorReply("NOPERM REPLICASET is for the operator and the nodes of the set:"
                    + " send 'AUTH replicaset <password>' first");
        }
        if (user != null && (isOfClients || user.isBarredFrom(subcommand))) {
            throw new ErrorReply(
                    "NOPERM " + user.user().noPermissionTo("run the 'replicaset|" + subcommand + "' command"));
        }
    }

    private void run(CoordinatorCommands commands, Invocation in, long nowNanos) {
        switch (Ascii.lowerCase(in.text(1))) {
            case "status" -> {
                require(in, 2, 2);
                machine.writeStatus(in.reply());
            }
            case "fence" -> fence(commands, in, nowNanos);
            case "promote" -> promote(commands, in);
            case "follow" -> follow(commands, in);
            case "expect" -> expect(commands, in);
            case "pause" -> {
                require(in, 4, 4);
                machine.applyOrThrow(commands.pause(in.text(2), in.longArgument(3), nowNanos));
                machine.writeStatus(in.reply());
            }
            case "peers" -> {
                require(in, 3, Integer.MAX_VALUE);
                machine.applyOrThrow(commands.peers(in.text(2), peers(in)));
                in.reply().ok();
            }
            case "permit" -> permit(in);
            case "storage" -> storage(commands, in);
            case "verify" -> {
                require(in, 5, 5);
                machine.applyOrThrow(commands.expect(in.text(2)));
                in.node().replication().verify(in);
            }
            case "watch" -> {
                require(in, 2, 2);
                in.reply().ok();
                machine.watchers().add(in.client());
            }
            case "source" -> {
                require(in, 5, 7);
                source().run(in, epoch(in, 3));
                machine.watchers().push("link");
                machine.writeStatus(in.reply());
            }
            case "yield" -> {
                if (in.count() != 2) {
                    require(in, 4, 4);
                }
                source().yieldWrites(in);
                in.reply().ok();
            }
            case "heartbeat" -> heartbeat(in, nowNanos);
            case "client" -> {
                require(in, 4, 5);
                client(in, nowNanos);
            }
            case "carry" -> {
                require(in, 6, 6);
                in.secret(5);
                client(in, nowNanos);
                in.client().connection().acceptHandoff(in.bytes(5));
            }
            case "cut" -> {
                require(in, 3, 3);
                cut.orElseThrow(ReplicasetCommand::notAShard).accept(in);
            }
            case "slots" -> {
                require(in, 4, Integer.MAX_VALUE);
                machine.applyOrThrow(commands.expect(in.text(2)));
                shard().run(in);
            }
            case "migration", "import", "elected" -> {
                require(in, 4, Integer.MAX_VALUE);
                shard().run(in);
            }
            case "publish" -> {
                Broadcaster broadcaster = in.node().cluster().broadcaster().orElseThrow(ClusterErrors::down);
                broadcaster.receive(in.client(), in.request(), in.reply());
            }
            case "help" -> help(in);
            default -> throw ErrorReply.unknownSubcommand(in.text(1), "REPLICASET");
        }
    }

    /// Whether the subcommand may close the upstream link, and so abort a running full sync.
    private static boolean changesUpstream(Invocation in) {
        return in.count() > 1 && (in.is(1, "fence") || in.is(1, "promote") || in.is(1, "follow"));
    }

    /// Whether the subcommand can make this node start or resume writing, as master or as replica. FENCE is not
    /// listed, because it only stops writes.
    private static boolean beginsRole(Invocation in) {
        return in.count() > 1
                && Stream.of("promote", "follow", "pause", "source", "yield").anyMatch(word -> in.is(1, word));
    }

    private static void require(Invocation in, int min, int max) {
        if (in.count() < min || in.count() > max) {
            throw ErrorReply.wrongArity("replicaset|" + Ascii.lowerCase(in.text(1)));
        }
    }

    private static long epoch(Invocation in, int index) {
        return in.longArgument(
                index, 1, Long.MAX_VALUE - 1, "ERR epoch: expected a positive integer, got '" + in.text(index) + "'");
    }

    private void fence(CoordinatorCommands commands, Invocation in, long nowNanos) {
        boolean hasPermit = in.count() > 5;
        require(in, hasPermit ? 8 : 5, Integer.MAX_VALUE);
        long epoch = epoch(in, 3);
        String coordinator = in.text(4);
        Optional<Ballot.Grant> next = hasPermit
                ? Optional.of(new Ballot.Grant(epoch(in, 5), in.text(6), in.texts(7, in.count())))
                : Optional.empty();
        if (commands.asksForNewPromise(in.text(2), epoch, coordinator, next)) {
            reload.requireLoadedFiles();
        }
        machine.applyOrThrow(commands.fence(in.text(2), epoch, coordinator, next, nowNanos));
        // Cancel any CLIENT PAUSE, so that it does not delay writes or acks after this failover.
        in.node().control().resumeClients();
        replyWhenPersisted(in, "Nothing was promised", () -> commands.recheckPromise(epoch, coordinator));
    }

    /// Handles REPLICASET CLIENT, which another node sends before it forwards an application's traffic over this
    /// connection. From then on the connection is an ordinary client. It must authenticate, unless its session is
    /// restored from the old master.
    private void client(Invocation in, long nowNanos) {
        // An application's connection outlives the internal password, so it must keep nothing that the password gave.
        if (in.client().isReplica() || in.client().isStatusWatcher()) {
            throw new ErrorReply("ERR A connection that has sent PSYNC or WATCH can't become an application's");
        }
        if (in.client().hasRetiredLogin()) {
            throw new ErrorReply("NOPERM This connection's internal password is retired. Log in again");
        }
        machine.applyOrThrow(machine.membership().acceptProxiedClient(in.text(2), epoch(in, 3), nowNanos));
        Settings settings = in.node().settings();
        // Apply this node's TLS requirements to the client's original connection. The node that forwards the client
        // connected here with its own certificate, and may have weaker requirements.
        ReplicaSetTlsMode.ClientSecurity arrival = in.count() >= 5
                ? ReplicaSetTlsMode.ClientSecurity.of(in.text(4))
                : ReplicaSetTlsMode.ClientSecurity.PLAIN;
        Optional<String> refusal = ReplicaSetTlsMode.refusal(settings, arrival);
        if (refusal.isPresent()) {
            throw new ErrorReply(refusal.get());
        }
        // The slots above `maxclients` are reserved for internal connections.
        if (in.node().clients().size() > settings.getLong(Directives.MAX_CLIENTS)) {
            throw new ErrorReply(ConnectionLimit.REFUSAL);
        }
        in.node().access().assignDefaultUser(in.client());
        in.client().markProxied();
        in.reply().ok();
    }

    private void promote(CoordinatorCommands commands, Invocation in) {
        require(in, 7, Integer.MAX_VALUE);
        int writeQuorum = (int) in.longArgument(
                5, 1, Integer.MAX_VALUE, "ERR writeQuorum: expected a positive integer, got '" + in.text(5) + "'");
        boolean isProven = !in.is(in.count() - 1, "unproven");
        int end = in.count() - (isProven ? 0 : 1);
        boolean isClosed = in.is(end - 1, "yielded") || in.is(end - 1, "awaiting");
        List<String> voters = in.texts(6, isClosed ? end - 1 : end);
        Optional<SourceStage> closedAs = isClosed ? source().stageOfPromotion(in, end - 1) : Optional.empty();
        machine.applyPromotion(
                commands.promote(in.text(2), epoch(in, 3), in.text(4), writeQuorum, voters, closedAs), isProven);
        in.node().control().resumeClients();
        machine.writeStatus(in.reply());
    }

    private void follow(CoordinatorCommands commands, Invocation in) {
        require(in, 6, 6);
        machine.applyOrThrow(commands.follow(in.text(2), epoch(in, 3), in.text(4), port(in, 5)));
        replyWhenPersisted(in, "This node is replicating but can't acknowledge writes yet", Optional::empty);
    }

    private void permit(Invocation in) {
        Permits permits = machine.membership().permits();
        if (in.count() == 4 && in.is(3, "suspend")) {
            machine.applyOrThrow(permits.suspend(in.text(2)));
        } else {
            require(in, 6, 6);
            machine.applyOrThrow(permits.grant(in.text(2), epoch(in, 3), epoch(in, 4), in.text(5)));
        }
        machine.writeStatus(in.reply());
    }

    private void storage(CoordinatorCommands commands, Invocation in) {
        require(in, 4, 4);
        machine.applyOrThrow(commands.expect(in.text(2)));
        in.node().config().setFromProfile(List.of(Directives.DIR_MAX_BYTES.name(), in.text(3)));
        in.reply().ok();
    }

    private void expect(CoordinatorCommands commands, Invocation in) {
        require(in, 5, 5);
        machine.applyOrThrow(commands.expect(in.text(2)));
        long clients = machine.membership().isOrWasMaster()
                ? in.node().clients().all().stream().filter(Client::isOrdinary).count()
                : 0;
        machine.ports().nextMaster().expect(in.text(3), port(in, 4), (int) clients);
        machine.writeStatus(in.reply());
    }

    /// Waits until the election state is saved, then replies with the node's status. If saving fails, replies with
    /// the disk error.
    ///
    /// @param errorPrefix the start of that error message; it says what state the node is left in
    /// @param outdated called after saving; supplies an error if a later election has made the reply obsolete
    private void replyWhenPersisted(Invocation in, String errorPrefix, Supplier<Optional<Outcome.Refused>> outdated) {
        MetaQueue disk = machine.disk();
        var answer = new PromiseAnswer(disk, disk.newestNumber(), errorPrefix, outdated, machine::writeStatus);
        if (disk.isOnDisk(answer.number())) {
            machine.writeStatus(in.reply());
        } else {
            in.client().block(new BlockReason.ForDisk(answer));
        }
    }

    private static int port(Invocation in, int index) {
        return (int) in.longArgument(index, 1, 65535, "ERR port: expected 1 to 65535, got '" + in.text(index) + "'");
    }

    private static List<PeerAddress> peers(Invocation in) {
        if ((in.count() - 3) % 3 != 0) {
            throw new ErrorReply(
                    "ERR peers: expected 'name host port' for each, got " + (in.count() - 3) + " arguments");
        }
        List<PeerAddress> peers = new ArrayList<>();
        for (int i = 3; i < in.count(); i += 3) {
            try {
                peers.add(new PeerAddress(in.text(i), in.text(i + 1), port(in, i + 2)));
            } catch (IllegalArgumentException malformed) {
                throw new ErrorReply("ERR " + malformed.getMessage());
            }
        }
        return peers;
    }

    private void heartbeat(Invocation in, long nowNanos) {
        require(in, 6, 6);
        long promised = in.longArgument(
                5, 0, Long.MAX_VALUE, "ERR promisedEpoch: expected a non-negative integer, got '" + in.text(5) + "'");
        machine.applyOrThrow(machine.membership().heartbeat(in.text(2), promised, nowNanos));
        HeartbeatAnswer answer = machine.heartbeatAnswer();
        StatusSnapshot.writeHeartbeat(in.reply(), answer, answer.offset(), machine.activity(nowNanos));
    }

    private static void help(Invocation in) {
        List<String> lines = List.of(
                "REPLICASET <subcommand> [<arg> ...]. Subcommands are:",
                "STATUS",
                "    Return this node's role, epochs, replication state and health.",
                "FENCE <setId> <epoch> <coordinator> [<limit> <durability> <voter> [<voter> ...]]",
                "    Stop accepting writes, and promise to serve no lower epoch.",
                "PROMOTE <setId> <epoch> <coordinator> <writeQuorum> <voter> [<voter> ...] [YIELDED|AWAITING]"
                        + " [UNPROVEN]",
                "    Become the master of the epoch that was promised.",
                "FOLLOW <setId> <epoch> <host> <port>",
                "    Become a replica of that address.",
                "EXPECT <setId> <host> <port>",
                "    Open TLS connections in advance to a node that is about to become master.",
                "PAUSE <setId> <millis>",
                "    Pause writes for at most <millis>; 0 resumes them, even after an aborted " + "election.",
                "PEERS <setId> [<name> <host> <port> ...]",
                "    Set the nodes to exchange heartbeats with.",
                "PERMIT <setId> <epoch> <limit> <durability> | PERMIT <setId> SUSPEND",
                "    Let the voters of <epoch> elect a master in an epoch below <limit>, or stop voting.",
                "STORAGE <setId> <bytes>",
                "    Set dir-max-size to the space that the pod or its volume allows.",
                "VERIFY <setId> PREPARE|BEGIN|RESULT|RECORD <id>",
                "    Compute a digest of the data at the same replication offset on every member.",
                "PROFILE [TRY|KEEP <sealed>]",
                "    Apply settings, users and passwords; return the serial of the active profile.",
                "SOURCE <setId> <epoch> BEGIN|END|UNLINK|REPLACE <name>|FORCE <name>|LINK <sealed>|CUTOVER <how>",
                "    Replicate from an external server, or cut over from it.",
                "SOURCE <setId> <epoch> CLOSE <successorId> <successorName>",
                "    Restore a yield that was lost with the data.",
                "SLOTS <setId> REPORT|MAP|FREEZE|ASSIGN|MOVE|CANCEL [<arg> ...]",
                "    Report, assign or migrate the hash slots of a shard.",
                "CUT RESERVE|CHECK|HOLD|RELEASE|CONFIRM",
                "    Briefly pause a shard's writes, to back up all shards at one instant.",
                "YIELD [<successorId> <successorName>]",
                "    Stop accepting writes. Sent at cut-over by a set that imports from this one.",
                "WATCH",
                "    Push the status at every change.",
                "HEARTBEAT <setId> <nodeId> <name> <promisedEpoch>",
                "    Internal: check that a peer is alive.",
                "CLIENT <setId> <epoch> [plain|tls|certified]",
                "    Internal: proxy a client over this connection to the master of <epoch>.",
                "CARRY <setId> <epoch> plain|tls|certified <state>",
                "    Internal: like CLIENT, but restore the session and allow a later handoff.",
                "MIGRATION <kind> <migration> <neededBytes> <freeBytes> <reason>",
                "    Internal: a message from the master of another shard.",
                "IMPORT <id> <bytes> [<keys>]",
                "    Internal: the next part of a slot migration's data.",
                "PUBLISH <epoch> ALL|SHARD <channel> <message> [ALL|SHARD <channel> <message> ...]",
                "    Internal: Pub/Sub messages from another node of a sharded set.",
                "ELECTED <shard> <epoch> <nodeId> [service|pod]",
                "    Internal: a shard has a later master than the routing map.",
                "HELP",
                "    Print this help.");
        in.reply().lines(lines);
    }
}
