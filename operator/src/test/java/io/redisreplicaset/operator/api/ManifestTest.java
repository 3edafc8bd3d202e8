package io.redisreplicaset.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ManifestTest {
    @Test
    void a_short_file_is_a_whole_set() {
        Manifest manifest = Manifest.read("""
                # A comment
                apiVersion: redisreplicaset.io/v1alpha1
                kind: RedisReplicaSet
                metadata:
                  name: cache
                spec:
                  replicas: 5
                """);

        assertThat(manifest).isInstanceOfSatisfying(Manifest.Accepted.class, accepted -> {
            assertThat(accepted.set().getMetadata().getName()).isEqualTo("cache");
            assertThat(accepted.set().getSpec().replicas()).isEqualTo(5);
            assertThat(accepted.set().getSpec().durability()).isEqualTo(Durability.ASYNC);
        });
    }

    @Test
    void a_misspelled_field_is_reported_with_the_valid_names() {
        assertThat(refusal("spec: {topology: {kind: Chain}}"))
                .isEqualTo("spec.topology.kind: wanted one of maxFanOut, type, zoneSpread, got an unknown field");
    }

    @Test
    void a_field_beside_the_spec_is_reported() {
        assertThat(refusal("replicas: 3\nspec: {}"))
                .isEqualTo("replicas: wanted one of apiVersion, kind, metadata, spec, got an unknown field");
    }

    @Test
    void a_file_without_a_spec_is_reported() {
        assertThat(refusal("")).isEqualTo("spec: wanted a map, got nothing");
    }

    @Test
    void a_number_that_should_be_quoted_is_reported() {
        assertThat(refusal("spec: {config: {timeout: [10]}}"))
                .isEqualTo("spec.config.timeout: wanted a string (in quotes), got [10]");
    }

    @Test
    void a_rule_that_the_spec_breaks_is_reported() {
        assertThat(refusal("spec: {replicas: 1, durability: Quorum}"))
                .isEqualTo("spec.durability: wanted Async, or 3 replicas or more, got Quorum with 1");
    }

    @Test
    void a_field_that_stands_twice_is_reported_with_its_line() {
        assertThat(refusal("spec:\n  replicas: 3\n  replicas: 5"))
                .startsWith("line 6, column ")
                .contains("replicas");
    }

    @Test
    void text_that_is_no_yaml_is_reported_with_its_line() {
        assertThat(refusals("spec: [1, 2\nkind: {")).startsWith("line 2, column ");
    }

    @Test
    void another_kind_is_reported() {
        assertThat(refusals("{apiVersion: v1, kind: Pod, metadata: {name: cache}, spec: {}}"))
                .isEqualTo(
                        "apiVersion: wanted redisreplicaset.io/v1alpha1, got v1; kind: wanted RedisReplicaSet, got Pod");
    }

    @Test
    void a_file_of_two_sets_is_reported() {
        assertThat(refusal("---\nkind: Secret\n---\n{kind: RedisReplicaSet, metadata: {name: orders}}"))
                .isEqualTo("the file: wanted one RedisReplicaSet, got RedisReplicaSet/cache, RedisReplicaSet/orders");
    }

    @Test
    void a_file_without_a_set_is_reported() {
        assertThat(refusals("{kind: A}\n---\n{kind: B}\n")).isEqualTo("the file: wanted one RedisReplicaSet, got A, B");
    }

    @Test
    void a_spec_that_is_cut_by_a_separator_is_reported() {
        assertThat(refusal("spec:\n  replicas: 3\n---\n  durability: Quorum"))
                .isEqualTo("the file: wanted a kind in every document, got a document without one");
    }

    @Test
    void a_set_with_aliases_is_found_in_a_list() {
        List<String> leftOut = new ArrayList<>();
        Manifest manifest = Manifest.read("""
                apiVersion: v1
                kind: List
                items:
                - {apiVersion: v1, kind: Secret, metadata: {name: &app orders}}
                - apiVersion: redisreplicaset.io/v1alpha1
                  kind: RedisReplicaSet
                  metadata: {name: *app}
                  spec:
                    config: {maxmemory: &m 100mb, repl-backlog-size: *m}
                    resources: {requests: &size {memory: 512Mi}, limits: *size}
                """, leftOut::add);

        assertThat(manifest).isInstanceOfSatisfying(Manifest.Accepted.class, accepted -> {
            assertThat(accepted.set().getMetadata().getName()).isEqualTo("orders");
            assertThat(accepted.set().getSpec().config()).containsEntry("repl-backlog-size", "100mb");
            assertThat(leftOut).containsExactly("Secret/orders");
        });
    }

    @Test
    void an_empty_file_is_reported() {
        assertThat(refusals("# nothing\n")).isEqualTo("the file: wanted one RedisReplicaSet, got 0 documents");
    }

    @Test
    void a_name_that_the_first_release_allowed_is_still_accepted() {
        assertThat(Manifest.read("""
                apiVersion: redisreplicaset.io/v1alpha1
                kind: RedisReplicaSet
                metadata: {name: cache-sentinel}
                spec: {}
                """)).isInstanceOf(Manifest.Accepted.class);
    }

    @Test
    void a_set_without_a_name_is_reported() {
        assertThat(refusals("{apiVersion: redisreplicaset.io/v1alpha1, kind: RedisReplicaSet, spec: {}}"))
                .startsWith("metadata.name: wanted a DNS label");
    }

    @Test
    void only_the_reader_of_both_kinds_accepts_a_sharded_set() {
        String sharded = """
                apiVersion: redisreplicaset.io/v1alpha1
                kind: RedisShardedSet
                metadata: {name: orders}
                spec: {shards: 3}
                """;
        Problem wrongKind = new Problem("kind", "RedisReplicaSet", "RedisShardedSet");

        assertThat(AnyManifest.read(sharded)).isInstanceOf(AnyManifest.Sharded.class);
        assertThat(Manifest.read(sharded)).isEqualTo(new Manifest.Refused(List.of(wrongKind)));
    }

    private static String refusal(String rest) {
        return refusals("""
                apiVersion: redisreplicaset.io/v1alpha1
                kind: RedisReplicaSet
                metadata: {name: cache}
                """ + rest);
    }

    private static String refusals(String yaml) {
        return switch (Manifest.read(yaml)) {
            case Manifest.Accepted accepted -> throw new AssertionError("accepted " + accepted.set());
            case Manifest.Refused refused ->
                String.join(
                        "; ", refused.problems().stream().map(Problem::sentence).toList());
        };
    }
}
