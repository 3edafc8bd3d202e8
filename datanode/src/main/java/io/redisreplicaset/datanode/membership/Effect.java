package io.redisreplicaset.datanode.membership;

import java.util.List;

/// What the shell must do after the machine has decided. Effects are carried out in the order given, each completed
/// before the next begins, and the command that caused them is answered only after the last: the order is the
/// safety. Only [PersistMeta] does not hold up those behind it. What is merely [Told] changes nothing.
///
/// There is no effect that opens or closes writes, or makes clients wait. The machine moves
/// [NodeMembership#writesOpenUntilNanos()] and its verdicts itself, closing before the first effect and opening after
/// [AppendMarker] was confirmed, so no forgotten effect can leave a gate open.
public sealed interface Effect {
    /// What others hear of a change that the machine has made already. The node would be as safe if nobody heard it.
    sealed interface Told extends Effect {}

    /// Begin to write and fsync, and call [NodeMembership#persisted] when that is done. The node goes on meanwhile: it
    /// tells of no promise, and acks no epoch, before that. What caused the write is answered behind it; where the
    /// disk refuses, with an error, since an amnesiac promise can elect two masters. Then try again.
    record PersistMeta(NodeMeta meta) implements Effect {}

    /// Answer each parked command with `error` (it was not executed, so a retry is safe), leave each executed but
    /// unanswered one without an answer (its outcome is unknown), and close every ordinary client's connection.
    record DropClients(String error) implements Effect {}

    /// The mastership ends as it was planned. Clients that asked for the master, and not for this node, go on at the
    /// next one with all that was not executed here. The others are dropped, as by [DropClients].
    record CarryClients(String error) implements Effect {}

    /// Close the link to the upstream, and do not open it again. Nothing that it sent and that was not applied yet
    /// may be applied afterwards, and no ack for it may be sent.
    record CloseUpstream() implements Effect {}

    /// Open a link to the upstream, closing another one first, and open it again whenever it is lost. The handshake
    /// tells [ReplicaSide#upstreamAnswered].
    record ConnectUpstream(Upstream upstream) implements Effect {}

    /// Begin a new replication id whose secondary id is the present one, and let go of all replicas so that they
    /// learn it.
    record ShiftReplicationId() implements Effect {}

    /// Append the marker to the stream and tell [NodeMembership#markerAppended] where it ends.
    record AppendMarker(HistoryMarker marker) implements Effect {}

    /// Keep exactly these heartbeat connections.
    record ExchangeHeartbeats(List<PeerAddress> peers) implements Effect {
        public ExchangeHeartbeats {
            peers = List.copyOf(peers);
        }
    }

    /// Write the data to disk, fsynced. Where that fails, the effects after it are not carried out.
    record SaveSnapshot() implements Effect {}

    /// Push the status to all watchers, under this word.
    record Notify(StatusEvent event) implements Told {}

    /// Write it to the log.
    record Log(ClientNews news) implements Told {}
}
