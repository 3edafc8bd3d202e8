package io.redisreplicaset.operator.sim;

import io.redisreplicaset.datanode.membership.Effect;
import io.redisreplicaset.datanode.membership.NodeMeta;
import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.RuntimeChanges;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.SourceReport;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;

/// Subtle bugs that an implementation of the failover protocol could have. The simulation must detect each of them, or
/// a passing run proves nothing.
enum ProtocolBug implements Mutation {
    /// A node reports a promise but loses it in a restart.
    PROMISE_NOT_PERSISTED {
        @Override
        public NodeMeta written(NodeMeta meta, Optional<NodeMeta> onDisk) {
            boolean isPromise = !meta.promisedTo().isEmpty()
                    && onDisk.filter(old -> old.promisedEpoch() < meta.promisedEpoch())
                            .isPresent();
            return isPromise
                    ? new NodeMeta(
                            meta.setId(),
                            meta.nodeId(),
                            onDisk.get().promisedEpoch(),
                            onDisk.get().promisedTo(),
                            meta.cleanShutdown(),
                            meta.upstream())
                    : meta;
        }
    },

    /// A fenced replica keeps its link and continues to ack to the master of the previous epoch.
    ACK_AFTER_PROMISE {
        @Override
        public boolean carriesOut(Effect effect, List<Effect> all) {
            boolean isFence = all.stream().anyMatch(Effect.PersistMeta.class::isInstance)
                    && all.stream().noneMatch(Effect.SaveSnapshot.class::isInstance);
            return !(effect instanceof Effect.CloseUpstream && isFence);
        }
    },

    /// A replica that was merely ordered to follow in an epoch counts as holding that epoch's data.
    CONTACT_EPOCH {
        @Override
        public NodeStatus reportedStatus(NodeStatus status, SetIntent intent) {
            boolean isReplica = status.role() == NodeRole.REPLICA;
            return isReplica
                    ? with(
                            status,
                            Math.max(status.historyEpoch(), status.epoch()),
                            writeQuorum(status),
                            status.intact())
                    : status;
        }
    },

    /// A replica that is shutting down reports the fenced role with its link's epoch, as that epoch's master would.
    STOPPED_REPLICA_REPORTS_ITS_EPOCH {
        @Override
        public NodeStatus reportedStatus(NodeStatus status, SetIntent intent) {
            boolean isStoppedReplica = status.shuttingDown() && status.role() == NodeRole.FENCED && status.epoch() == 0;
            return isStoppedReplica ? withEpoch(status, status.historyEpoch()) : status;
        }
    },

    NOT_INTACT_VOTES_COUNT {
        @Override
        public NodeStatus reportedStatus(NodeStatus status, SetIntent intent) {
            return with(status, status.historyEpoch(), writeQuorum(status), true);
        }
    },

    /// A write commits with only `W - 1` voters.
    WRITE_QUORUM_OFF_BY_ONE {
        @Override
        public Action done(Action action, SetIntent intent) {
            return action
                            instanceof
                            Action.Promote(
                                    String node,
                                    long epoch,
                                    int quorum,
                                    List<String> voters,
                                    boolean _,
                                    boolean _)
                    ? new Action.Promote(node, epoch, Math.max(1, quorum - 1), voters, false, false)
                    : action;
        }

        @Override
        public NodeStatus reportedStatus(NodeStatus status, SetIntent intent) {
            return status.history().marker().voters().isEmpty()
                    ? status
                    : with(
                            status,
                            status.historyEpoch(),
                            intent.writeQuorumOf(
                                    status.history().marker().voters().size()),
                            status.intact());
        }
    },

    /// An election succeeds with one promise fewer than `N - W + 1`.
    ELECTION_QUORUM_OFF_BY_ONE {
        @Override
        public ClusterView seen(ClusterView view) {
            OptionalInt more = OptionalInt.of(
                    view.intent().writeQuorumOf(view.record().config().size()) + 1);
            return new ClusterView(
                    withGroups(view.record(), group -> looser(group, 1)),
                    view.observed(),
                    IntentChange.writeQuorum(view.intent(), more),
                    view.now());
        }

        @Override
        public NodeStatus reportedStatus(NodeStatus status, SetIntent intent) {
            int voters = status.history().marker().voters().size();
            return with(status, status.historyEpoch(), Math.min(voters, writeQuorum(status) + 1), status.intact());
        }

        @Override
        public Action done(Action action, SetIntent intent) {
            return switch (action) {
                case Action.Promote(String node, long epoch, int _, List<String> voters, boolean _, boolean _) ->
                    new Action.Promote(node, epoch, intent.writeQuorumOf(voters.size()), voters, false, false);
                case Action.SaveRecord(String version, SetRecord record, var events) ->
                    new Action.SaveRecord(
                            version,
                            withGroups(
                                    record,
                                    group -> looser(group, intent.writeQuorumOf(group.size()) - group.writeQuorum())),
                            events);
                case Action.Fence _,
                        Action.Follow _,
                        Action.Pause _,
                        Action.Expect _,
                        Action.Peers _,
                        Action.Permit _,
                        Action.SuspendPermit _,
                        Action.PollStatus _,
                        Action.TrySave _,
                        Action.DeferStop _,
                        Action.Label _,
                        Action.RouteClients _,
                        Action.CreateNode _,
                        Action.DeleteNode _,
                        Action.Emit _,
                        Action.WaitUntil _ -> action;
            };
        }
    },

    /// A node that returns with an empty disk votes and acks under the id of its lost disk.
    NEW_DISK_REUSES_NODE_ID {
        @Override
        public Optional<String> idOfNewDisk(Optional<String> idOfTheDiskBefore) {
            return idOfTheDiskBefore.filter(id -> !id.isEmpty());
        }
    },

    /// During an unfinished change of voters, an election needs a quorum of the old voters only.
    NO_JOINT_QUORUM {
        @Override
        public ClusterView seen(ClusterView view) {
            SetRecord record = view.record();
            boolean isElection = record.attempt()
                            .map(open -> open.kind() != FailoverKind.VOTERS)
                            .orElse(true)
                    && view.servingMaster().isEmpty();
            return isElection && !record.config().isEmpty()
                    ? view.with(record.withVoters(record.config(), Optional.empty()))
                    : view;
        }
    },

    /// The new voters take effect as soon as they are saved in the record.
    CHANGE_DONE_BEFORE_ITS_MARKER_IS_COMMITTED {
        @Override
        public Action done(Action action, SetIntent intent) {
            return action instanceof Action.SaveRecord(String version, SetRecord record, var events)
                            && record.unfinished().isPresent()
                    ? new Action.SaveRecord(
                            version, record.withVoters(record.unfinished().get(), Optional.empty()), events)
                    : action;
        }
    },

    /// The promotion target is saved even if the record has changed in the meantime.
    TARGET_WITHOUT_COMPARE_AND_SWAP {
        @Override
        public boolean comparesVersions(SetRecord next) {
            return next.attempt()
                    .map(Attempt::stage)
                    .filter(FailoverStage.PROMOTING::equals)
                    .isEmpty();
        }
    },

    /// A replica empties itself when a full sync begins.
    DATA_THROWN_AWAY_BEFORE_THE_SYNC_IS_COMPLETE {
        @Override
        public boolean keepsDataUntilTheSyncIsComplete() {
            return false;
        }
    };

    private static VoterGroup looser(VoterGroup group, int by) {
        return group.isEmpty()
                ? group
                : new VoterGroup(group.voters(), Math.min(group.size(), group.writeQuorum() + by));
    }

    private static SetRecord withGroups(SetRecord record, UnaryOperator<VoterGroup> change) {
        Optional<Attempt> attempt = record.attempt()
                .map(open -> new Attempt(
                        open.epoch(),
                        open.coordinator(),
                        open.kind(),
                        open.stage(),
                        open.from(),
                        open.target(),
                        open.votersToBe().map(change),
                        open.reason(),
                        open.detectMillis(),
                        open.startedAt()));
        return record.withVoters(
                        change.apply(record.config()), record.unfinished().map(change))
                .withAttempt(attempt);
    }

    private static int writeQuorum(NodeStatus reportedStatus) {
        return reportedStatus.history().marker().writeQuorum();
    }

    private static NodeStatus with(NodeStatus reportedStatus, long historyEpoch, int writeQuorum, boolean intact) {
        return with(reportedStatus, reportedStatus.epoch(), historyEpoch, writeQuorum, intact);
    }

    private static NodeStatus withEpoch(NodeStatus reportedStatus, long epoch) {
        return with(
                reportedStatus,
                epoch,
                reportedStatus.historyEpoch(),
                writeQuorum(reportedStatus),
                reportedStatus.intact());
    }

    private static NodeStatus with(
            NodeStatus reportedStatus, long epoch, long historyEpoch, int writeQuorum, boolean intact) {
        NodeStatus.History history = reportedStatus.history();
        NodeStatus.Marker marker = history.marker();
        return new NodeStatus(
                reportedStatus.nodeId(),
                reportedStatus.runId(),
                reportedStatus.role(),
                epoch,
                reportedStatus.promise(),
                new NodeStatus.History(
                        new NodeStatus.Marker(historyEpoch, marker.rootEpoch(), marker.voters(), writeQuorum),
                        history.offset(),
                        intact,
                        history.empty(),
                        history.loadedPercent()),
                reportedStatus.writes(),
                reportedStatus.link(),
                reportedStatus.disk(),
                reportedStatus.shuttingDown(),
                reportedStatus.priority(),
                reportedStatus.peers(),
                NodeStatus.Certificates.NONE,
                SourceReport.NONE,
                reportedStatus.timing(),
                reportedStatus.memory(),
                reportedStatus.activity(),
                reportedStatus.durability(),
                RuntimeChanges.NONE,
                reportedStatus.shard(),
                reportedStatus.replication(),
                reportedStatus.cpu());
    }
}
