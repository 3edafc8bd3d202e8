package io.redisreplicaset.operator.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.SetRecord;
import org.junit.jupiter.api.Test;

/// Sets whose record is empty although their disks hold data: deleted and created again, or their status was lost.
final class RetainedVolumesSimTest {
    private static final SimSettings QUORUM = SimSettings.of(3, Durability.QUORUM);
    private static final long LATE = 20 * VirtualTime.SECOND;

    private final Schedule at = new Schedule(QUORUM, Mutation.NONE).started();

    private int write(String node, String... without) {
        at.cut(node, without);
        ScriptedClient client = at.clientOf(node);
        int write = client.write();
        at.until(() -> client.isDone(write));
        return write;
    }

    private boolean masterHolds(int write) {
        String master = at.sim()
                .store()
                .record()
                .master()
                .map(MasterRecord::node)
                .orElseThrow()
                .name();
        return at.node(master).data().end().writes().get(write);
    }

    /// n-0 and n-2 hold a write. n-0 is killed and restarts with less data, n-1 never had the write, and the volume
    /// of n-2 attaches after the bootstrap timeout.
    @Test
    void the_election_waits_for_a_late_volume_with_the_latest_writes() {
        int write = write("n-0", "n-1");
        at.coordinator("alpha").crash();
        at.sim().cluster().delete("n-1");
        at.sim().cluster().delete("n-2");
        at.sim().cluster().evict(at.pod("n-0"));
        at.until(() -> at.sim().cluster().pods().isEmpty());
        at.healAll();

        at.sim().store().forget();
        at.sim().cluster().attachesLate("n-2", LATE);
        at.coordinator("alpha").begin();
        at.awaitConvergence();

        assertThat(masterHolds(write)).isTrue();
    }

    /// Two volumes are replaced by empty ones, which is more than the set tolerates. The third attaches late. Its
    /// data began in epoch 1, like that of any set, but must be distinguished from the new data and stay on its
    /// disk.
    @Test
    void empty_volumes_do_not_overwrite_the_data_of_a_volume_that_attaches_late() {
        at.sim().rules().ignore(Rules.Rule.NO_ACKNOWLEDGED_WRITE_IS_LOST);
        int write = write("n-0");
        at.coordinator("alpha").crash();
        at.sim().cluster().destroy(at.pod("n-1"), true);
        at.sim().cluster().destroy(at.pod("n-2"), true);
        at.sim().cluster().delete("n-0");
        at.until(() -> at.sim().cluster().pods().isEmpty());

        at.sim().store().forget();
        at.sim().cluster().attachesLate("n-0", LATE);
        at.coordinator("alpha").begin();
        at.advance(40_000);

        assertThat(at.sim().store().record().master()).isPresent();
        assertThat(at.node("n-0").data().end().writes().get(write)).isTrue();
    }

    /// The master still serves when the status is lost, and one of the voters that it names will never answer.
    @Test
    void a_status_lost_after_a_disk_replacement_is_rebuilt() {
        at.loseDisk("n-2");
        at.immediatelyWhen(
                () -> at.sim()
                        .cluster()
                        .pod("n-2")
                        .filter(this::isKnownToTheMaster)
                        .isPresent(),
                () -> at.sim().store().forget());

        at.awaitConvergence();

        assertThat(at.isMasterOf("n-0", at.sim().store().record().epoch())).isTrue();
    }

    private boolean isKnownToTheMaster(Pod pod) {
        return at.node("n-0").membership().peerAddresses().stream()
                .anyMatch(peer -> peer.host().equals(pod.host()));
    }

    /// The master is partitioned, and the record lost, just after it begins an epoch that no other node knows.
    @Test
    void the_epoch_of_a_partitioned_master_is_not_reused_after_the_status_is_lost() {
        at.sim().changeIntent(intent -> IntentChange.replicas(intent, 2));
        at.immediatelyWhen(() -> at.isMasterOf("n-0", 2), () -> {
            at.coordinator("alpha").crash();
            at.cut("n-0", "alpha", "n-1", "n-2");
        });

        at.sim().changeIntent(intent -> IntentChange.replicas(intent, 3));
        at.sim().store().forget();
        at.coordinator("alpha").begin();
        at.until(() -> at.sim().store().record().master().isPresent());
        at.healAll();

        at.awaitConvergence();
    }

    /// n-0 and n-2 hold a write. n-2 is scaled away, and the status is lost before the other two commit the voter
    /// change. Then n-0 dies. One of two voters can normally elect a master, but here n-1 must not be enough.
    @Test
    void a_voter_change_in_progress_when_the_status_is_lost_is_not_treated_as_complete() {
        int write = write("n-0", "n-1");
        at.sim().changeIntent(intent -> IntentChange.replicas(intent, 2));
        at.immediatelyWhen(() -> at.isMasterOf("n-0", 2), () -> at.sim().store().forget());
        at.until(() -> at.sim().store().record().master().isPresent());
        at.kill("n-0");
        at.resetLink("n-1");
        at.healAll();
        at.advance(30_000);

        boolean isBlocked =
                at.sim().cluster().process("n-1").filter(NodeProcess::isMaster).isEmpty();
        assertThat(isBlocked || masterHolds(write)).isTrue();
    }

    /// n-0 is partitioned during epoch 2, in which n-1, n-3 and n-4 hold a write. The status is lost, and those
    /// three are unreachable. n-0 still reports itself as master. Only n-2, which holds nothing, shows a promise of
    /// a later epoch.
    @Test
    void no_write_is_lost_if_the_operator_loses_the_status_and_reaches_a_long_deposed_master() {
        Schedule five = new Schedule(SimSettings.of(5, Durability.QUORUM), Mutation.NONE).started();
        five.cut("n-0", "alpha", "n-1", "n-2", "n-3", "n-4");
        five.immediatelyWhen(() -> five.isMasterOf("n-1", 2), () -> five.cut("n-2", "n-1", "n-3", "n-4"));
        ScriptedClient client = five.clientOf("n-1");
        int write = client.write();
        five.until(() -> client.isDone(write));
        five.coordinator("alpha").crash();
        five.cut("alpha", "n-1", "n-3", "n-4");

        five.kill("n-2");
        five.sim().store().forget();
        five.heal("n-0", "alpha");
        five.coordinator("alpha").begin();
        five.advance(30_000);
        five.healAll();
        five.advance(30_000);
    }

    /// n-0 was master of epoch 1, and n-1 and n-2 hold a write of epoch 2. A status of epoch 1 is restored from a
    /// backup while only n-0 is reachable, which has just learned that it was deposed.
    @Test
    void a_deposed_master_is_not_reelected_by_its_own_vote_after_an_old_status_is_restored() {
        SetRecord old = at.sim().store().record();
        at.cut("n-0", "alpha", "n-1", "n-2");
        at.until(() -> at.isMasterOf("n-1", 2));
        ScriptedClient client = at.clientOf("n-1");
        int write = client.write();
        at.until(() -> client.isDone(write));
        at.coordinator("alpha").crash();
        at.cut("alpha", "n-1", "n-2");
        at.heal("n-0", "n-2");
        at.until(() -> !at.node("n-0").isMaster());
        at.cut("n-0", "n-2");

        at.sim().store().restore(old);
        at.heal("n-0", "alpha");
        at.coordinator("alpha").begin();
        at.advance(5_000);
        at.healAll();
        at.awaitConvergence();

        assertThat(masterHolds(write)).isTrue();
    }
}
