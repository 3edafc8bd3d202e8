package io.redisreplicaset.operator.sim;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.TopologyType;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Golden-file tests of common scenarios. Each expected trace is a file in `src/test/resources/scenarios`.
final class ScenarioTest {
    private static final SimSettings QUORUM = SimSettings.of(3, Durability.QUORUM);

    @Test
    void bootstrap_matches_its_golden_trace() {
        GoldenTrace story = GoldenTrace.of(QUORUM, "A set of three begins");
        Schedule at = story.schedule();

        story.then("The resource is created.", at::started).mustBe("first-start");
    }

    @Test
    void failover_of_a_killed_master_matches_its_golden_trace() {
        GoldenTrace story = GoldenTrace.ofRunning(QUORUM, "The master's process is killed and comes back with nothing");
        Schedule at = story.schedule();

        story.then("n-0 is killed; its machine starts it again.", () -> {
                    at.kill("n-0");
                    at.awaitConvergence();
                })
                .mustBe("kill-of-the-master");
    }

    @Test
    void failover_of_a_frozen_master_matches_its_golden_trace() {
        GoldenTrace story =
                GoldenTrace.ofRunning(QUORUM, "The master stands still, and does not know it when it goes on");
        Schedule at = story.schedule();
        ScriptedClient client = at.clientOf("n-0");

        story.then("n-0 is stopped. Nothing is closed, so only silence speaks.", () -> {
                    at.pod("n-0").freeze();
                    client.write();
                    at.until(() -> at.isMasterOf("n-1", 2));
                })
                .then("n-0 goes on. A write has been waiting in its socket.", () -> {
                    at.pod("n-0").thaw();
                    at.awaitConvergence();
                })
                .mustBe("frozen-master");
    }

    @Test
    void a_switchover_matches_its_golden_trace() {
        GoldenTrace story = GoldenTrace.ofRunning(QUORUM, "The user wants n-2 to be master");
        Schedule at = story.schedule();

        story.then("Annotation switchover-to: n-2.", () -> {
                    at.sim().changeIntent(intent -> IntentChange.switchover(intent, Optional.of("n-2")));
                    at.until(() -> at.isMasterOf("n-2", 2));
                    at.awaitConvergence();
                })
                .mustBe("planned-switchover");
    }

    @Test
    void a_switchover_behind_a_service_matches_its_golden_trace() {
        GoldenTrace story = GoldenTrace.ofRunning(
                QUORUM.routingClients(), "The user wants n-2 to be master, and clients come by a Service");
        Schedule at = story.schedule();

        story.then("Annotation switchover-to: n-2.", () -> {
                    at.sim().changeIntent(intent -> IntentChange.switchover(intent, Optional.of("n-2")));
                    at.until(() -> at.isMasterOf("n-2", 2));
                    at.awaitConvergence();
                })
                .mustBe("planned-switchover-service");
    }

    @Test
    void repair_of_a_replication_chain_matches_its_golden_trace() {
        GoldenTrace story = GoldenTrace.ofRunning(
                SimSettings.of(4, Durability.QUORUM).with(TopologyType.CHAIN), "The second of a chain of four fails");
        Schedule at = story.schedule();
        at.advance(2_000);

        story.then("The chain is 0, 1, 2, 3. n-1 is stopped.", () -> {
                    at.pod("n-1").freeze();
                    at.advance(6_000);
                })
                .then("n-1 goes on.", () -> {
                    at.pod("n-1").thaw();
                    at.advance(4_000);
                    at.awaitConvergence();
                })
                .mustBe("chain-repair");
    }

    @Test
    void scaling_up_and_down_matches_its_golden_trace() {
        GoldenTrace story = GoldenTrace.ofRunning(QUORUM, "Three become five, and three again");
        Schedule at = story.schedule();

        story.then("replicas: 5", () -> {
                    at.sim().changeIntent(intent -> IntentChange.replicas(intent, 5));
                    at.awaitConvergence();
                })
                .then("replicas: 3", () -> {
                    at.sim().changeIntent(intent -> IntentChange.replicas(intent, 3));
                    at.awaitConvergence();
                })
                .mustBe("scale-up-and-down");
    }

    @Test
    void an_operator_crash_during_a_failover_matches_its_golden_trace() {
        GoldenTrace story = GoldenTrace.ofRunning(QUORUM, "The coordinator ends between the target and the promotion");
        Schedule at = story.schedule();

        story.then("n-0 is killed; alpha ends right after it has written down who is next.", () -> {
                    at.kill("n-0");
                    at.immediatelyWhen(
                            () -> at.isAt(FailoverStage.PROMOTING),
                            () -> at.coordinator("alpha").crash());
                    at.advance(1_000);
                })
                .then("alpha begins again and knows nothing.", () -> {
                    at.coordinator("alpha").begin();
                    at.awaitConvergence();
                })
                .mustBe("coordinator-crash");
    }

    @Test
    void a_blocked_failover_matches_its_golden_trace() {
        GoldenTrace story = GoldenTrace.ofRunning(QUORUM, "More is lost than a quorum of two of three can bear");
        Schedule at = story.schedule();
        at.writeWithout("n-0", "n-2");

        story.then("A write is on n-0 and n-1 only. Both lose their disks.", () -> {
                    at.loseDisk("n-0");
                    at.loseDisk("n-1");
                    at.healAll();
                    at.advance(8_000);
                })
                .then("Nothing was fenced, nothing was chosen. The user gives up what is lost.", () -> {
                    long epoch = at.sim().store().record().epoch();
                    at.sim().changeIntent(intent -> IntentChange.allowDataLoss(intent, epoch));
                    at.sim().rules().ignore(Rules.Rule.NO_ACKNOWLEDGED_WRITE_IS_LOST);
                    at.awaitConvergence();
                })
                .mustBe("blocked-failover");
    }
}
