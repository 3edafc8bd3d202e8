package io.redisreplicaset.datanode.engine.master;

import io.redisreplicaset.datanode.acl.InternalUser;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.membership.ReplicaHello;
import io.redisreplicaset.datanode.replication.CommitNotice;
import io.redisreplicaset.datanode.replication.master.ArchiveFeed;
import io.redisreplicaset.datanode.replication.master.CommitFeed;
import io.redisreplicaset.datanode.replication.replica.HandshakeParameters;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.value.ExtendedTypes;
import java.util.ArrayList;
import java.util.List;

/// Handles REPLCONF: a replica's address and capabilities before PSYNC, and its acknowledgements afterwards.
public final class ReplconfHandler {
    /// The maximum length of a replica's announced address. Any DNS name is much shorter.
    private static final int MAX_ADDRESS_LENGTH = 1024;

    private static final int MEMBER_ACK_ARGUMENTS = 5;

    /// A capability that only Redis 8.0 and later announce, used to detect that version.
    private static final String REDIS_8 = "rdb-channel-repl";

    /// The options of REPLCONF.
    public enum Option {
        LISTENING_PORT,
        IP_ADDRESS,
        CAPA,
        VERSION,
        RDB_ONLY,
        RDB_FILTER_ONLY,
        ACK,
        GETACK,
        REPLICASET,
        REPLICASET_ACK,
        REPLICASET_AWAIT,
        REPLICASET_ARCHIVE;

        private static final Option[] ALL = values();

        private final String word = Ascii.lowerCase(name()).replace('_', '-');

        public String word() {
            return word;
        }

        private static Option at(Invocation in, int index) {
            for (Option option : ALL) {
                if (in.is(index, option.word)) {
                    return option;
                }
            }
            throw new ErrorReply("ERR Unrecognized REPLCONF option: " + in.text(index));
        }
    }

    /// Callbacks for the REPLCONF options that affect more than the replica's own state.
    public interface Effects {
        /// The replica acknowledged the replication stream up to `offset`.
        void acked(ReplicaPeer peer, long offset);

        /// Called when node `nodeId` of the replica set acknowledges `offset`. That node is either `peer` or
        /// one of its sub-replicas.
        void memberAcked(ReplicaPeer peer, String nodeId, long epoch, long offset);

        /// Called when a replica asks to be notified once a quorum has `offset`. Until then, it or its
        /// sub-replicas delay Pub/Sub messages.
        void awaitsCommit(ReplicaPeer peer, long offset);

        /// The upstream requested an acknowledgement (GETACK).
        void ackWanted();

        /// A direct or chained replica sent a probe to detect a replication cycle.
        void probed(String probe);

        /// Called when a replica identifies itself as a node of the replica set, with `REPLCONF replicaset`.
        ///
        /// @return the reply, including its leading `+` or `-`
        String onHello(ReplicaPeer peer, ReplicaHello hello);
    }

    private ReplconfHandler() {}

    public static void handle(Invocation in, ReplicaPeer peer, Effects effects) {
        if (in.count() % 2 == 0) {
            throw ErrorReply.syntax();
        }
        for (int i = 1; i < in.count(); i += 2) {
            switch (Option.at(in, i)) {
                case LISTENING_PORT -> {
                    peer.listeningPort =
                            (int) in.longArgument(i + 1, 0, 65535, "ERR value is not an integer or out of range");
                    peer.hasAnnouncedNoPort = peer.listeningPort == 0;
                }
                case IP_ADDRESS -> peer.announcedAddress = address(in, i + 1);
                case CAPA -> capability(in, i + 1, peer);
                case VERSION -> peer.isValkey = true; // only Valkey sends this option
                case RDB_ONLY ->
                    peer.wantsSnapshotOnly =
                            in.longArgument(i + 1, 0, 1, "ERR value is not an integer or out of range") == 1;
                case RDB_FILTER_ONLY -> filter(in.text(i + 1), peer);
                case ACK -> {
                    ack(in, i, peer, effects);
                    return;
                }
                case GETACK -> {
                    effects.ackWanted();
                    return;
                }
                case REPLICASET -> {
                    handleHello(in, i, peer, effects);
                    return;
                }
                case REPLICASET_ACK -> {
                    memberAck(in, i, peer, effects);
                    return;
                }
                case REPLICASET_ARCHIVE -> {
                    if (in.client().user().internalUser() != InternalUser.BACKUP) {
                        throw new ErrorReply("NOPERM REPLCONF replicaset-archive is for the set's archiver");
                    }
                    if (!in.client().isReplica()) {
                        peer.becomeArchiver(in.is(i + 1, "backlog") ? null : new ArchiveFeed());
                    }
                }
                case REPLICASET_AWAIT -> {
                    if (in.client().isReplica() && in.request().isLong(i + 1)) {
                        effects.awaitsCommit(peer, in.request().asLong(i + 1));
                    }
                    return;
                }
            }
        }
        if (in.count() > 1 && in.is(1, Option.CAPA.word()) && isDataNodeWithTypes(peer)) {
            in.reply().simple(HandshakeParameters.DATA_NODE_REPLY);
        } else {
            in.reply().ok();
        }
    }

    private static boolean isDataNodeWithTypes(ReplicaPeer peer) {
        return peer.isDataNode
                && ExtendedTypes.all().stream().anyMatch(type -> peer.capabilities.contains(type.capability()));
    }

    private static String address(Invocation in, int index) {
        String address = in.text(index);
        if (address.length() > MAX_ADDRESS_LENGTH) {
            throw new ErrorReply("ERR REPLCONF ip-address: expected at most " + MAX_ADDRESS_LENGTH + " characters, got "
                    + address.length());
        }
        // Reject characters that would break the comma-separated `slaveN:` line of INFO, which shows this address.
        if (address.chars().anyMatch(c -> c <= ' ' || c == ',')) {
            throw new ErrorReply("ERR REPLCONF ip-address: must not contain spaces, control characters or commas");
        }
        return address;
    }

    /// Records a REPLCONF capability. Unknown ones, which a newer replica may send, are ignored.
    private static void capability(Invocation in, int index, ReplicaPeer peer) {
        for (DataFeature feature : DataFeature.ALL) {
            if (in.is(index, feature.capability())) {
                peer.capabilities.add(feature.capability());
            }
        }
        if (in.is(index, "eof")) {
            peer.supportsEof = true;
        } else if (in.is(index, "psync2")) {
            peer.supportsPsync2 = true;
        } else if (in.is(index, HandshakeParameters.FIELD_TTL_CAPABILITY)) {
            peer.isDataNode = true;
        } else if (in.is(index, HandshakeParameters.FORKS_CAPABILITY)) {
            peer.supportsForks = true;
        } else if (in.is(index, REDIS_8)) {
            peer.capabilities.add(HandshakeParameters.FIELD_TTL_CAPABILITY);
        } else if (in.is(index, CommitNotice.CAPABILITY)
                && isFromANode(in)
                && !in.client().isReplica()) {
            peer.commits = new CommitFeed();
        }
    }

    /// Parses `rdb-filter-only`, which is `functions` or empty. Either way the RDB has no keys.
    private static void filter(String wanted, ReplicaPeer peer) {
        for (String each : wanted.strip().split("\\s+", -1)) {
            if (!each.isEmpty() && !each.equalsIgnoreCase("functions")) {
                throw new ErrorReply("ERR Unsupported rdb-filter-only option: " + each);
            }
        }
        peer.wantsNoKeys = true;
        peer.wantsFunctions = !wanted.isBlank();
    }

    private static void ack(Invocation in, int index, ReplicaPeer peer, Effects effects) {
        // An ACK from a non-replica is ignored. ACKs never get a reply.
        if (in.client().isReplica() && in.request().isLong(index + 1)) {
            boolean hasFile = in.count() > index + 3
                    && in.is(index + 2, "fack")
                    && in.request().isLong(index + 3);
            peer.syncedOffset = hasFile ? in.request().asLong(index + 3) : -1;
            effects.acked(peer, in.request().asLong(index + 1));
            if (in.is(in.count() - 2, "probe")) {
                effects.probed(in.text(in.count() - 1));
            }
        }
    }

    private static void handleHello(Invocation in, int index, ReplicaPeer peer, Effects effects) {
        // Reject with NOPERM rather than ERR. A replica takes ERR to mean that this is a plain Redis server, and would
        // replicate from it without checking for an outdated master.
        if (in.node().membership().isMember() && !isFromANode(in)) {
            throw new ErrorReply("NOPERM REPLCONF replicaset is for the nodes of the set");
        }
        List<String> arguments = new ArrayList<>();
        for (int i = index + 1; i < in.count(); i++) {
            arguments.add(in.text(i));
        }
        ReplicaHello hello;
        try {
            hello = ReplicaHello.parse(arguments);
        } catch (IllegalArgumentException malformed) {
            throw new ErrorReply("ERR " + malformed.getMessage());
        }
        String reply = effects.onHello(peer, hello);
        if (reply.startsWith("-")) {
            throw new ErrorReply(reply.substring(1));
        }
        in.reply().simple(reply.substring(1));
    }

    private static boolean isFromANode(Invocation in) {
        return in.client().user().internalUser() == InternalUser.NODE;
    }

    private static void memberAck(Invocation in, int index, ReplicaPeer peer, Effects effects) {
        boolean isWellFormed = in.count() == MEMBER_ACK_ARGUMENTS
                && in.request().isLong(index + 2)
                && in.request().isLong(index + 3);
        // Accept acks only from authenticated nodes of the replica set. Otherwise an outside client could fake the
        // write quorum.
        if (in.client().isReplica() && isFromANode(in) && isWellFormed) {
            effects.memberAcked(
                    peer,
                    in.text(index + 1),
                    in.request().asLong(index + 2),
                    in.request().asLong(index + 3));
        }
    }
}
