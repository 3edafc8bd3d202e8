package io.redisreplicaset.operator.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// `config/default` installs what the chart installs.
final class KustomizeTest {
    @TestFactory
    Stream<DynamicTest> kustomize_and_the_helm_chart_render_the_same_objects() throws Exception {
        Manifests kustomize = kustomize("config/default");
        Manifests chart = Manifests.ofChart("crds: {keep: false}");
        return chart.documents().stream().map(document -> {
            String kind = document.path("kind").asText();
            String name = document.at("/metadata/name").asText();
            return dynamicTest(
                    kind + " " + name,
                    () -> assertThat(body(kustomize.one(kind, name))).isEqualTo(body(document)));
        });
    }

    @Test
    void kustomize_adds_only_a_restricted_namespace_to_the_objects_of_the_chart() throws Exception {
        assertThat(kustomize("config/default").documents())
                .hasSize(Manifests.ofChart("").documents().size() + 1);
        assertThat(kustomize("config/default").all("Namespace"))
                .singleElement()
                .satisfies(namespace -> assertThat(namespace
                                .at("/metadata/labels/pod-security.kubernetes.io~1enforce")
                                .asText())
                        .isEqualTo("restricted"));
    }

    @TestFactory
    Stream<DynamicTest> every_kustomization_builds() {
        return Stream.of("crds", "config/crd", "config/rbac", "config/manager", "config/samples")
                .map(directory -> dynamicTest(
                        directory,
                        () -> assertThat(kustomize(directory).documents()).isNotEmpty()));
    }

    /// The object without the labels in which Helm and kustomize record their own names and versions.
    private static JsonNode body(JsonNode document) {
        ObjectNode body = document.deepCopy();
        ObjectNode metadata = (ObjectNode) body.get("metadata");
        metadata.remove("labels");
        for (var label : document.at("/metadata/labels").properties()) {
            if (label.getKey().startsWith("rbac.authorization.k8s.io/")) {
                metadata.withObject("/labels").set(label.getKey(), label.getValue());
            }
        }
        return body;
    }

    private static Manifests kustomize(String directory) throws Exception {
        Optional<Manifests> manifests = Manifests.ofKustomize(directory);
        Assumptions.assumeTrue(manifests.isPresent(), "no kubectl on this machine");
        return manifests.orElseThrow();
    }
}
