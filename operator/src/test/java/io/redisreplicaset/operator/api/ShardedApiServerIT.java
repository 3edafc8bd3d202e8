package io.redisreplicaset.operator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.FieldValidateable;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.desired.ShardSets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A real API server and [ShardedSetRules] must agree on every sharded set.
final class ShardedApiServerIT {
    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    @BeforeAll
    static void installCrd() {
        String crd = new CommittedFile("crds/redisshardedsets.redisreplicaset.io.yaml").text();
        SERVER.client().resource(crd).forceConflicts().serverSideApply();
        await().ignoreExceptions()
                .until(() -> resource("orders", "{shards: 1}").dryRun().create() != null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            orders    | {shards: 0}                                                 | spec.shards
            orders    | {shards: 65}                                                | spec.shards
            orders    | {}                                                          | spec.shards
            orders    | {shards: 1, shard: 2}                                       | spec.shard
            orders-s1 | {shards: 1}                                                 | metadata.name
            orders    | {shards: 1, external: {type: ClusterIP}}                    | spec.external.type
            orders    | {shards: 1, external: {type: NodePort}}                     | spec.external.announcedHost
            orders    | {shards: 1, external: {announcedHost: a b}}                 | spec.external.announcedHost
            orders    | {shards: 1, external: {basePort: 65500}}                    | spec.external.basePort
            orders    | {shards: 1, external: {labels: {a b: c}}}                   | spec.external.labels
            orders    | {shards: 1, external: {loadBalancerSourceRanges: [all]}}    | loadBalancerSourceRanges
            orders    | {shards: 1, adopt: orders}                                  | spec.adopt
            orders    | {shards: 1, backup: {store: {}}}                            | spec.backup.store
            orders    | {shards: 1, adopt: a, bootstrap: {fromBackup: {name: b}}}   | spec.bootstrap
            orders    | {shards: 1, template: {replica: 3}}                         | spec.template.replica
            orders    | {shards: 1, template: {replicas: 2, durability: Quorum}}    | spec.template.durability
            orders    | {shards: 1, template: {config: {port: 1}}}                  | spec.template.config
            orders    | {shards: 1, template: {shard: {of: orders, index: 0}}}      | spec.template.shard
            orders    | {shards: 1, template: {source: {host: old}}}                | spec.template.source
            orders    | {shards: 1, adopt: cache, source: {host: old}}              | spec.source
            orders    | {shards: 1, source: {host: old, port: 0}}                   | spec.source.port
            orders    | {shards: 1, template: {services: {allNodes: {}}}}           | template.services.allNodes
            orders    | {shards: 1, template: {services: {master: {type: NodePort}}}} | services.master.type
            a2345678901234567890123456789012345678901234567 | {shards: 1}           | metadata.name
            """)
    void the_api_server_and_the_operator_reject_an_invalid_spec_with_the_field_name(
            String name, String spec, String field) {
        assertThatThrownBy(resource(name, spec).fieldValidation(FieldValidateable.Validation.STRICT)::create)
                .hasMessageContaining(field);
        assertThat(AnyManifest.read(manifest(name, spec)))
                .isInstanceOfSatisfying(
                        Manifest.Refused.class,
                        refused -> assertThat(refused.problems().getFirst().field())
                                .contains(field));
    }

    @Test
    void the_api_server_and_the_operator_apply_the_same_defaults() {
        String longest = "a".repeat(Bounds.SHARDED_SET_NAME_CHARS);
        var stored = resource(longest, "{shards: 64}").dryRun().create();
        RedisShardedSet read = ((AnyManifest.Sharded) AnyManifest.read(manifest(longest, "{shards: 64}"))).set();

        assertThat(new JsonMapper().convertValue(stored, RedisShardedSet.class).getSpec())
                .isEqualTo(read.getSpec());
        assertThat(SpecRules.problems(ShardSets.set(read, 63), null)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            template: {}                        | template: {tls: {allowPlain: true}}      |
            template: {tls: {allowPlain: true}} | template: {replicas: 5}                  |
            template: {}                        | template: {tls: {}}                      | spec.template.tls
            template: {tls: {}}                 | template: {}                             | spec.template.tls
            bootstrap: {fromBackup: {name: b}}  | template: {}                             |
            template: {}                        | bootstrap: {fromBackup: {name: b}}       | spec.bootstrap
            adopt: cache                        | template: {}                             | spec.adopt
            template: {}                        | template: {auth: {secretRef: {name: a}}} |
            template: {} | template: {persistence: {enabled: true, size: 1Gi}} |
            template: {persistence: {enabled: true, size: 1Gi}} | template: {} | spec.template.persistence.enabled
            """)
    void the_api_server_and_the_operator_agree_on_which_updates_are_valid(
            String from, String to, @Nullable String field) {
        String before = "{shards: 1, " + from + "}";
        String after = "{shards: 2, " + to + "}";
        List<Problem> problems = ShardedSetRules.problems(
                SpecYaml.shardedSet("orders", after),
                SpecYaml.shardedSet("orders", before).getSpec());
        var set = resource("orders", before);
        set.create();
        try {
            set.subresource("status")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": {\"term\": 1, \"shardCount\": 1}}");
            if (field == null) {
                resource("orders", after).update();
                assertThat(problems).isEmpty();
            } else {
                assertThatThrownBy(resource("orders", after)::update).hasMessageContaining(field);
                assertThat(problems).extracting(Problem::field).containsExactly(field);
            }
        } finally {
            set.delete();
        }
    }

    private static String manifest(String name, String spec) {
        return """
                apiVersion: redisreplicaset.io/v1alpha1
                kind: RedisShardedSet
                metadata: {name: %s, namespace: default}
                spec: %s
                """.formatted(name, spec);
    }

    private static Resource<GenericKubernetesResource> resource(String name, String spec) {
        JsonNode tree = SpecYaml.tree(manifest(name, spec));
        return SERVER.client()
                .genericKubernetesResources(ResourceDefinitionContext.fromResourceType(RedisShardedSet.class))
                .resource(new JsonMapper().convertValue(tree, GenericKubernetesResource.class));
    }
}
