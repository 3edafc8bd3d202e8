package io.redisreplicaset.operator.reconcile.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import org.junit.jupiter.api.Test;

final class ObjectDriftTest {
    private static final ObjectMapper YAML = new YAMLMapper();

    @Test
    void server_defaults_are_not_drift() throws JsonProcessingException {
        assertThat(holds(
                        "{spec: {ports: [{name: redis, port: 6379}]}}",
                        "{spec: {clusterIP: 10.0.0.1, ports: [{name: redis, port: 6379, nodePort: 31000}]}}"))
                .isTrue();
    }

    @Test
    void a_changed_field_is_drift() throws JsonProcessingException {
        assertThat(holds("{spec: {selector: {set: cache}}}", "{spec: {selector: {set: other}}}"))
                .isFalse();
    }

    @Test
    void a_removed_field_is_drift() throws JsonProcessingException {
        assertThat(holds("{spec: {selector: {set: cache}}}", "{spec: {}}")).isFalse();
    }

    @Test
    void an_added_list_element_is_drift() throws JsonProcessingException {
        assertThat(holds("{ports: [{port: 1}]}", "{ports: [{port: 1}, {port: 2}]}"))
                .isFalse();
    }

    @Test
    void an_empty_desired_object_never_drifts() throws JsonProcessingException {
        assertThat(holds("{metadata: {annotations: {}}, status: {}}", "{metadata: {}}"))
                .isTrue();
    }

    @Test
    void the_hash_changes_only_when_the_desired_object_changes() {
        assertThat(ObjectDrift.hash("{\"a\":1}"))
                .hasSize(16)
                .isEqualTo(ObjectDrift.hash("{\"a\":1}"))
                .isNotEqualTo(ObjectDrift.hash("{\"a\":2}"));
    }

    private static boolean holds(String wanted, String actual) throws JsonProcessingException {
        return ObjectDrift.isSubset(tree(wanted), tree(actual));
    }

    private static JsonNode tree(String yaml) throws JsonProcessingException {
        return YAML.readTree(yaml);
    }
}
