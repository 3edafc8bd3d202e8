package io.redisreplicaset.operator.sim;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.StorageKind;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;

/// Applies a user's edits to the desired state.
public final class IntentChange {
    private StorageKind disks;
    private int replicas;
    private Durability durability;
    private OptionalInt writeQuorum;
    private boolean failoverEnabled;
    private boolean selfElection;
    private String revision;
    private Optional<String> switchoverTo;
    private OptionalLong allowDataLoss;
    private Optional<Duration> acceptDataLossAfter;

    private IntentChange(SetIntent intent) {
        disks = intent.disks();
        replicas = intent.replicas();
        durability = intent.durability();
        writeQuorum = intent.writeQuorum();
        failoverEnabled = intent.failoverEnabled();
        selfElection = intent.selfElection();
        revision = intent.revision();
        switchoverTo = intent.switchoverTo();
        allowDataLoss = intent.allowDataLoss();
        acceptDataLossAfter = intent.acceptDataLossAfter();
    }

    static SetIntent replicas(SetIntent intent, int replicas) {
        return edit(intent, next -> next.replicas = replicas);
    }

    static SetIntent revision(SetIntent intent, String revision) {
        return edit(intent, next -> next.revision = revision);
    }

    /// The mode is part of a pod's revision, so changing it starts a rolling update.
    static SetIntent durability(SetIntent intent, Durability mode) {
        return edit(intent, next -> {
            next.durability = mode;
            next.revision = intent.revision() + "-" + mode.word();
        });
    }

    static SetIntent switchover(SetIntent intent, Optional<String> target) {
        return edit(intent, next -> next.switchoverTo = target);
    }

    static SetIntent writeQuorum(SetIntent intent, OptionalInt quorum) {
        return edit(intent, next -> next.writeQuorum = quorum);
    }

    public static SetIntent allowDataLoss(SetIntent intent, long epoch) {
        return edit(intent, next -> next.allowDataLoss = OptionalLong.of(epoch));
    }

    static SetIntent acceptDataLossAfter(SetIntent intent, Duration delay) {
        return edit(intent, next -> next.acceptDataLossAfter = Optional.of(delay));
    }

    static SetIntent selfElection(SetIntent intent, boolean isOn) {
        return edit(intent, next -> next.selfElection = isOn);
    }

    static SetIntent disableFailover(SetIntent intent) {
        return edit(intent, next -> next.failoverEnabled = false);
    }

    /// The operator marks a set that is created on the volumes of an earlier one.
    static SetIntent inheritVolumes(SetIntent intent) {
        return edit(intent, next -> next.disks = StorageKind.INHERITED_VOLUMES);
    }

    private static SetIntent edit(SetIntent intent, Consumer<IntentChange> change) {
        IntentChange next = new IntentChange(intent);
        change.accept(next);
        return new SetIntent(
                intent.setName(),
                next.replicas,
                next.durability,
                next.writeQuorum,
                intent.topology(),
                intent.detectionTimeout(),
                intent.busyTimeout(),
                next.disks,
                next.failoverEnabled,
                next.selfElection,
                next.revision,
                next.switchoverTo,
                next.allowDataLoss,
                next.acceptDataLossAfter,
                false,
                intent.maintenance(),
                intent.isRestored(),
                false,
                intent.followsSource(),
                intent.writeFence(),
                intent.namespace());
    }
}
