package io.redisreplicaset.operator.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.topology.SetFixture;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.KubernetesNodes;
import io.redisreplicaset.operator.topology.model.NodeFailure;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The page of a set in trouble, in a real browser. The screenshot goes to `target/page-content.png`.
final class PageContentIT {
    private static final String REASON = "cache-2 finds no host: 0/3 nodes are available: 1 Insufficient memory,"
            + " 2 node(s) had untolerated taint {dedicated: <b>batch</b>}. preemption: 0/3 nodes are available:"
            + " 1 No preemption victims found for incoming pod, 2 Preemption is not helpful for scheduling.";

    @Test
    void the_web_page_shows_memory_placement_and_untruncated_reasons(@TempDir Path directory) throws IOException {
        Browser.assumeInstalled();
        try (PageServer server = new PageServer(0, () -> Instant.EPOCH);
                Browser browser = Browser.start(directory, 1280, 900)) {
            server.show(new DashboardSource(() -> List.of(set()), Optional.empty()));
            browser.open(server.address());

            browser.awaitText(".node[data-name=cache-2] .note", REASON);
            browser.screenshot(CommittedFile.repository().resolve("operator/target/page-content.png"));
            assertThat(browser.text("#phase-reason")).isEqualTo(REASON);
            assertThat(browser.clipped("#phase-reason, .node, .note, .placement, #scroller"))
                    .isEmpty();
            assertThat(browser.text("#events p")).isEqualTo(REASON + " " + REASON);
            assertThat(browser.text(".node[data-name=cache-0] .memory.bad")).contains("250.0 MiB of 256.0 MiB");
            assertThat(browser.text(".node[data-name=cache-1] .memory"))
                    .as("of an earlier release")
                    .isEmpty();
            assertThat(browser.text(".placement").lines())
                    .containsExactly("ip-10-0-12-34.eu-central-1.compute.internal · eu-central-1a", "worker-2");
            assertThat(browser.errors()).isEmpty();
        }
    }

    @Test
    void the_web_page_shows_shards_slots_and_migrations(@TempDir Path directory) throws IOException {
        Browser.assumeInstalled();
        RedisShardedSet resource = new KubernetesSerialization().unmarshal("""
            metadata: {name: catalog}
            status:
              phase: Scaling
              phaseReason: migrating 2731 slots from shard 1 to shard 2
              servedSlots: 16384
              shards:
                - {index: 0, name: cache, phase: Degraded, slots: 0-5461, slotCount: 5462}
                - {index: 1, name: catalog-s1, phase: Running, slots: 8192-16383, slotCount: 8192}
                - {index: 2, name: catalog-s2, phase: Running, slots: 5462-8191, slotCount: 2730}
              migrations: [{source: 1, target: 2, slots: 13653-16383, stage: Copying, percent: 40}]
            """, RedisShardedSet.class);
        var sharded = new DashboardShardedSet("shop/", "Service catalog", resource, new SetJournal());
        try (PageServer server = new PageServer(0, () -> Instant.EPOCH);
                Browser browser = Browser.start(directory, 1280, 900)) {
            server.show(new DashboardSource(() -> List.of(set()), () -> List.of(sharded), Optional.empty()));
            browser.open(server.address());

            browser.awaitText("#migrations", "shard 1 → shard 2", "Copying, 40 % copied");
            browser.screenshot(CommittedFile.repository().resolve("operator/target/page-shards.png"));
            assertThat(browser.text("#sets")).isEqualTo("shop/catalog");
            assertThat(browser.text(".shard[aria-current]")).contains("cache", "5,462 slots: 0-5461");
            assertThat(browser.text("#name")).isEqualTo("shop/cache");
            assertThat(browser.errors()).isEmpty();
        }
    }

    private static DashboardSet set() {
        RedisReplicaSet resource = SpecYaml.set("cache", "{}");
        resource.setStatus(resource.getStatus().toBuilder()
                .phase(Phase.DEGRADED)
                .phaseReason(REASON)
                .build());
        SetFixture sketch = SetFixture.running(3)
                .with(0, node -> node.memory = new NodeStatus.Memory(250 << 20, 256 << 20, Optional.empty()))
                .with(2, node -> node.silent())
                .with(2, node -> node.failure = Optional.of(new NodeFailure(REASON, false)));
        sketch.hosts = new KubernetesNodes(
                Map.of("cache-0", "eu-central-1a", "cache-2", "the-zone-of-its-last-pod"),
                Map.of(),
                Map.of("cache-0", "ip-10-0-12-34.eu-central-1.compute.internal", "cache-1", "worker-2"));
        SetJournal journal = new SetJournal();
        journal.add(Action.emit(Reason.NODE_FAILED, REASON + " " + REASON), Instant.EPOCH);
        return new DashboardSet("shop/cache", "Service cache", resource, () -> Optional.of(sketch.view()), journal);
    }
}
