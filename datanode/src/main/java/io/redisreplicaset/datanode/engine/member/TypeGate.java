package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.engine.state.TypesRecord;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.membership.HistoryMarker;
import io.redisreplicaset.datanode.membership.MemberTypes;
import io.redisreplicaset.datanode.membership.MemberTypes.Obstacle;
import io.redisreplicaset.datanode.membership.NodeMembership;
import io.redisreplicaset.datanode.membership.PeerAddress;
import io.redisreplicaset.datanode.membership.Role;
import io.redisreplicaset.datanode.replication.Capabilities;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ExtendedTypes;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Keeps a master from storing the first key of a data type until every member can hold it. An older member could not
/// follow any further, and the set might lose its quorum.
///
/// ```
///   heartbeats, handshakes --> MemberTypes --.
///   TypesRecord, for unseen members ---------+--> refusal; a changed TypesRecord
///   routing map, for other shards -----------'
/// ```
/// Once the data has such a key, the older member is cut off anyway, so writes go on.
final class TypeGate {
    private final NodeLog log;
    private final Keyspace keyspace;
    private final TypesRecord record;
    private final MemberMachine machine;
    private final MemberTypes members = new MemberTypes();
    private boolean isRecordDue;
    private long recordedEpoch;

    TypeGate(NodeLog log, Dataset dataset, MemberMachine machine) {
        this.log = log;
        this.keyspace = dataset.keyspace();
        this.record = dataset.runtimeState().typesRecord();
        this.machine = machine;
        record.keepWhile(this::isMaster);
    }

    void announced(String name, String nodeId, Capabilities types) {
        isRecordDue |= members.announced(name, nodeId, types);
    }

    /// Why a client may not write keys of this type.
    Optional<String> refusalOfWrite(ExtendedType type) {
        if (isOpen(type)) {
            return Optional.empty();
        }
        return obstacleTo(type)
                .or(() -> machine.shard()
                        .flatMap(shard -> shard.memberOfOtherShardWithout(type.capability()))
                        .map(Obstacle.Older::new))
                .map(obstacle -> describe(type, obstacle));
    }

    /// Why an import or a slot migration may not bring keys of this type. Other shards do not matter for that.
    Optional<String> refusalOfImport(ExtendedType type) {
        return isOpen(type) ? Optional.empty() : obstacleTo(type).map(obstacle -> describe(type, obstacle));
    }

    /// The types without a [#refusalOfImport].
    Capabilities importable() {
        return typesWhere(type -> refusalOfImport(type).isEmpty());
    }

    private boolean isOpen(ExtendedType type) {
        return keyspace.holds(type) || !isMaster();
    }

    private boolean isMaster() {
        NodeMembership membership = machine.membershipIfLoaded();
        return membership != null && membership.role() == Role.MASTER;
    }

    /// The data of a new lineage has never been on an older member, even if it came from an older backup.
    private Optional<Obstacle> obstacleTo(ExtendedType type) {
        boolean beginsLineage = machine.membership()
                .marker()
                .filter(marker -> marker.epoch() == marker.rootEpoch())
                .isPresent();
        return members.obstacleTo(
                type.capability(), others(), beginsLineage || record.types().has(type.capability()));
    }

    private MemberTypes.Others others() {
        NodeMembership membership = machine.membership();
        return new MemberTypes.Others(
                membership.peerAddresses().stream().map(PeerAddress::name).toList(),
                membership.marker().map(HistoryMarker::voters).orElse(List.of()).stream()
                        .filter(voter -> !voter.equals(membership.nodeId()))
                        .toList());
    }

    private static String describe(ExtendedType type, Obstacle obstacle) {
        String keys = type.displayName() + " keys can't be stored until every member can hold them: ";
        return switch (obstacle) {
            case Obstacle.Older(String name) -> keys + name + " runs an older release. Upgrade its image";
            case Obstacle.Unseen(String label) ->
                keys + label + " has not answered, and may run an older release. Start it with the new image,"
                        + " or remove it from the set";
        };
    }

    private static Capabilities typesWhere(Predicate<ExtendedType> condition) {
        return new Capabilities(ExtendedTypes.all().stream()
                .filter(condition)
                .map(ExtendedType::capability)
                .toList());
    }

    void onPeersChanged() {
        isRecordDue = true;
    }

    /// Updates the record after a change of the members, the voters or the master.
    void endOfIteration(NodeMembership membership, SetMembership stream) {
        if (!isRecordDue && membership.upstreamEpoch() == recordedEpoch) {
            return;
        }
        recordedEpoch = membership.upstreamEpoch();
        members.retain(others());
        Capabilities common = isMaster() ? typesWhere(type -> obstacleTo(type).isEmpty()) : record.types();
        isRecordDue = !common.equals(record.types()) && !stream.insertIntoStream(() -> replicate(common));
    }

    private void replicate(Capabilities common) {
        record.replicate(common);
        log.notice("Data types that all members can hold: " + (common.names().isEmpty() ? "none" : common.text()));
    }
}
