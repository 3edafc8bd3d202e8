package io.redisreplicaset.operator.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.ShardedSetRules;
import io.redisreplicaset.operator.api.SpecRules;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ArchiveListCommandTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    private static final String BACKUP = "backup: {archive: {}, store: {claimName: store}}";
    private static final String WINDOWS = """
        path: shop/carts/archive-1, windows: [{from: "2027-01-02T08:00:00Z", to: "2027-01-02T10:00:00Z"},
          {from: "2027-01-02T10:00:30Z", to: "2027-01-02T12:00:00Z"}]\
        """;
    private static final String LOSS = ", losses: [{restoreTo: '2027-01-02T10:00:00Z', kind: Reset}]";

    @Test
    void after_a_loss_the_manifest_restores_the_time_before_it_into_a_set_like_the_original() throws PluginException {
        String spec = """
            replicas: 2, paused: true, config: {maxmemory-policy: allkeys-lru}, resources: {limits: {memory: 2Gi}},
              persistence: {enabled: true, size: 8Gi, fromVolumeSnapshot: old}, services: {type: LoadBalancer},
              tls: {secretName: carts-tls, clientAuth: Required}, source: {host: old},\
            """;

        String manifest = manifest(lines(spec, "archive: {" + WINDOWS + LOSS + "}"));

        assertThat(manifest).isEqualTo("""
            apiVersion: redisreplicaset.io/v1alpha1
            kind: RedisReplicaSet
            metadata: {name: carts-restored, namespace: shop}
            spec:
              replicas: 2
              persistence: {"enabled":true,"size":"8Gi","reclaimPolicy":"Retain"}
              config: {"maxmemory-policy":"allkeys-lru"}
              tls: {"allowPlain":false}
              resources: {"limits":{"memory":"2Gi"}}
              bootstrap:
                fromArchive:
                  store: {"claimName":"store"}
                  path: shop/carts/archive-1
                  until: {time: "2027-01-02T10:00:00Z"}  # before the loss; check its time
                  # or {time: "2027-01-02T12:00:00Z"}, the latest time\
            """);
        assertThat(SpecRules.problems(YAML.unmarshal(manifest, RedisReplicaSet.class), null))
                .isEmpty();
    }

    @Test
    void an_idle_set_shows_until_when_its_last_window_is_current() throws PluginException {
        assertThat(lines("", "archive: {" + WINDOWS + ", idleUntil: '2027-01-02T12:09:00Z'}"))
                .contains("Idle:     no write from the end of the last window to 2027-01-02T12:09:00Z");
    }

    @Test
    void the_later_of_a_loss_and_a_flush_is_suggested_and_the_other_is_named() throws PluginException {
        String flush = ", flushes: [{id: 20270102T110000Z-7, time: '2027-01-02T11:00:00Z', command: FLUSHALL}]";

        assertThat(manifest(lines("", "archive: {" + WINDOWS + LOSS + flush + "}")))
                .contains("until: {beforeFlush: 20270102T110000Z-7}", "# or {time: \"2027-01-02T10:00:00Z\"}");
        assertThat(manifest(lines("", "archive: {" + WINDOWS + LOSS + flush.replace("T11", "T09") + "}")))
                .contains("until: {time: \"2027-01-02T10:00:00Z\"}", "# or {beforeFlush: 20270102T090000Z-7}");
    }

    @Test
    void a_loss_or_flush_that_a_cut_over_has_undone_is_named_but_not_suggested() throws PluginException {
        String flush = ", flushes: [{id: 20270102T090000Z-7, time: '2027-01-02T09:00:00Z', command: FLUSHALL}]";
        String status = "origin: {kind: CutOver, from: 'carts-restored:6379', time: '2027-01-02T%s:00Z'}, archive: {"
                + WINDOWS + LOSS + flush + "}";

        assertThat(manifest(lines("", status.formatted("10:30"))))
                .contains(
                        "until: {time: \"2027-01-02T12:00:00Z\"}",
                        "# or {time: \"2027-01-02T10:00:00Z\"}",
                        "# or {beforeFlush: 20270102T090000Z-7}");
        assertThat(manifest(lines("", status.formatted("09:30")))).contains("until: {time: \"2027-01-02T10:00:00Z\"}");
    }

    @Test
    void a_flush_that_a_standby_has_replicated_is_suggested_after_its_cut_over() throws PluginException {
        String flush = ", flushes: [{id: 20270102T101500Z-7, time: '2027-01-02T10:15:00Z', command: FLUSHALL}]";
        String origin = "origin: {kind: CutOver, from: 'east:6379', time: '2027-01-02T10:30:00Z'}, ";

        assertThat(manifest(lines("", origin + "archive: {" + WINDOWS + flush + "}")))
                .contains("until: {beforeFlush: 20270102T101500Z-7}");
    }

    @Test
    void a_loss_after_an_undone_one_is_suggested_by_itself() throws PluginException {
        String losses = LOSS.replace("}]", "}, {restoreTo: '2027-01-02T10:45:00Z', kind: Reset}]");
        String origin = "origin: {kind: CutOver, from: 'carts-restored:6379', time: '2027-01-02T10:30:00Z'}, ";

        assertThat(manifest(lines("", origin + "archive: {" + WINDOWS + losses + "}")))
                .contains("until: {time: \"2027-01-02T10:45:00Z\"}");
    }

    @Test
    void a_loss_in_a_gap_is_suggested_although_the_archiver_does_not_list_it() throws PluginException {
        String reported = "lastDataLoss: {epoch: 2, how: empty, at: '2027-01-02T10:00:20Z'}, ";

        assertThat(manifest(lines("", reported + "archive: {" + WINDOWS + "}")))
                .contains("until: {time: \"2027-01-02T10:00:00Z\"}");
        assertThat(manifest(lines("", "archive: {" + WINDOWS + "}")))
                .endsWith("until: {time: \"2027-01-02T12:00:00Z\"}");
    }

    @Test
    void a_sharded_set_gets_its_shards_its_template_and_a_name_that_fits() throws PluginException {
        RedisShardedSet set = YAML.unmarshal(
                resource(
                        RedisShardedSet.KIND,
                        "c".repeat(46),
                        "shards: 4, adopt: old, template: {resources: {limits: {memory: 2Gi}}},",
                        "archive: {" + WINDOWS + "}"),
                RedisShardedSet.class);

        RedisShardedSet restored =
                YAML.unmarshal(manifest(ArchiveListCommand.lines(set, set.getStatus(), null)), RedisShardedSet.class);

        assertThat(ShardedSetRules.problems(restored, null)).isEmpty();
        assertThat(restored.getSpec().shards()).isEqualTo(4);
        assertThat(restored.getSpec().template()).isEqualTo(set.getSpec().template());
        assertThat(restored.getSpec().bootstrap()).isNotNull();
    }

    private static List<String> lines(String spec, String status) throws PluginException {
        RedisReplicaSet set = YAML.unmarshal(resource("RedisReplicaSet", "carts", spec, status), RedisReplicaSet.class);
        return ArchiveListCommand.lines(set, set.getStatus(), set.getStatus().lastDataLoss());
    }

    private static String resource(String kind, String name, String spec, String status) {
        return """
            apiVersion: redisreplicaset.io/v1alpha1
            kind: %s
            metadata: {name: %s, namespace: shop}
            spec: {%s %s}
            status: {%s}
            """.formatted(kind, name, spec, BACKUP, status);
    }

    private static String manifest(List<String> lines) {
        String text = String.join("\n", lines);
        return text.substring(text.indexOf("apiVersion"));
    }
}
