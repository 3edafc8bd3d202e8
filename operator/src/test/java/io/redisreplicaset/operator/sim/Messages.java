package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.ReplicaHello;
import io.redisreplicaset.datanode.membership.ReplicaSide.Ack;
import io.redisreplicaset.datanode.replication.Forks;
import io.redisreplicaset.datanode.replication.PsyncRequest;
import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.List;

/// The messages on replication, heartbeat and client connections.
final class Messages {
    private Messages() {}

    /// Messages between a replica and its upstream, named after the real commands and replies.
    sealed interface OfReplication {
        record Hello(ReplicaHello hello) implements OfReplication {}

        record Introduced(long epoch) implements OfReplication {}

        record Refused(String error) implements OfReplication {}

        record Psync(PsyncRequest request) implements OfReplication {}

        /// @param end the last entry that both sides should hold, sent so that this can be verified
        record Continue(ReplicationId id, Forks forks, Entry end) implements OfReplication {}

        record FullResync() implements OfReplication {}

        record Snapshot(NodeData.Saved saved) implements OfReplication {}

        record Stream(List<Entry> entries) implements OfReplication {
            public Stream {
                entries = List.copyOf(entries);
            }
        }

        record Acks(List<Ack> acks) implements OfReplication {
            public Acks {
                acks = List.copyOf(acks);
            }
        }
    }

    /// Heartbeat messages between two data nodes.
    sealed interface OfHeartbeat {
        record Question(String nodeId, long promisedEpoch) implements OfHeartbeat {}

        record Answer(HeartbeatAnswer answer) implements OfHeartbeat {}
    }

    /// Messages between a client and a data node.
    sealed interface OfClient {
        /// @param id the id of the write, or 0 for a read
        record Command(int id) implements OfClient {
            boolean isWrite() {
                return id > 0;
            }
        }

        /// @param value the write id that a read returned, or 0 if there is none
        /// @param epoch the epoch in which the reply was sent, which may be later than that of the execution
        record Done(int value, boolean byMaster, long epoch) implements OfClient {}

        /// The command was not executed.
        record Refused(String error) implements OfClient {}
    }
}
