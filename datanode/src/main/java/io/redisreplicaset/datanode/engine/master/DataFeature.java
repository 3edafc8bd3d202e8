package io.redisreplicaset.datanode.engine.master;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.replication.PsyncVerdict;
import io.redisreplicaset.datanode.replication.replica.HandshakeParameters;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ExtendedTypes;
import java.util.List;
import java.util.stream.Stream;

/// Something in the data that not every replica supports. A replica without it may skip its commands and carry on, so
/// it must never receive them.
sealed interface DataFeature {
    /// All features of this release.
    List<DataFeature> ALL = Stream.<DataFeature>concat(
                    Stream.of(new FieldTtls()), ExtendedTypes.all().stream().map(Type::new))
            .toList();

    /// The word that a replica announces with `REPLCONF capa`.
    String capability();

    /// Completes "the data has".
    String description();

    boolean isIn(Keyspace keyspace);

    /// Grows whenever the data gains the feature.
    long version(Keyspace keyspace);

    /// Whether the configuration vouches for a replica that has not announced the capability.
    boolean isAssumedFor(ReplicaPeer peer, Settings settings);

    /// Says how to get this replica going again.
    String advice(ReplicaPeer peer);

    /// Why a replica gets a full sync if only the backlog has the feature.
    PsyncVerdict.Reason fullSyncReason();

    /// Redis 7.4 supports these, but cannot be told apart from 7.0.
    record FieldTtls() implements DataFeature {
        @Override
        public String capability() {
            return HandshakeParameters.FIELD_TTL_CAPABILITY;
        }

        @Override
        public String description() {
            return "hash fields with TTLs";
        }

        @Override
        public boolean isIn(Keyspace keyspace) {
            return keyspace.hasFieldTtls();
        }

        @Override
        public long version(Keyspace keyspace) {
            return keyspace.fieldTtlVersion();
        }

        @Override
        public boolean isAssumedFor(ReplicaPeer peer, Settings settings) {
            return false;
        }

        @Override
        public String advice(ReplicaPeer peer) {
            return "use Redis 8.0 or later, or HPERSIST them";
        }

        @Override
        public PsyncVerdict.Reason fullSyncReason() {
            return PsyncVerdict.Reason.FIELDS_EXPIRED;
        }
    }

    /// A Redis server does not announce its modules, and its version says nothing about them.
    record Type(ExtendedType type) implements DataFeature {
        @Override
        public String capability() {
            return type.capability();
        }

        @Override
        public String description() {
            return type.displayName() + " keys";
        }

        @Override
        public boolean isIn(Keyspace keyspace) {
            return keyspace.holds(type);
        }

        @Override
        public long version(Keyspace keyspace) {
            return keyspace.additionsOf(type);
        }

        @Override
        public boolean isAssumedFor(ReplicaPeer peer, Settings settings) {
            return !isOurs(peer)
                    && !peer.isValkey
                    && settings.get(Directives.REPL_OUTSIDE_TYPES).contains(capability());
        }

        private static boolean isOurs(ReplicaPeer peer) {
            return peer.isDataNode || peer.hello != null;
        }

        @Override
        public String advice(ReplicaPeer peer) {
            if (peer.isStandby()) {
                return "upgrade all data nodes of the standby set, or delete those keys";
            }
            if (isOurs(peer)) {
                return "upgrade that data node, or delete those keys";
            }
            return peer.isValkey
                    ? "Valkey's modules differ from Redis's, so use Redis 8, or delete those keys"
                    : "if every outside replica has Redis's module for them, add '" + capability() + "' to "
                            + Directives.REPL_OUTSIDE_TYPES.name() + " on its master";
        }

        @Override
        public PsyncVerdict.Reason fullSyncReason() {
            return PsyncVerdict.Reason.DATA_TYPE;
        }
    }
}
