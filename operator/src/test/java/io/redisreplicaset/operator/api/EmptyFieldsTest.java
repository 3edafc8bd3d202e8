package io.redisreplicaset.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.redisreplicaset.operator.CommittedFile;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class EmptyFieldsTest {
    private static final String EMPTY_ARCHIVE = "{\"spec\": {\"backup\": {\"archive\": null}}}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        backup: {archive: }                 | spec.backup.archive              | Write 'archive: {}' to turn it on
        template: {tls: ~}                  | spec.template.tls                | Write 'tls: {}' to turn it on
        bootstrap: {fromArchive: {until: }} | spec.bootstrap.fromArchive.until | Indent its fields under it
        config: {save: }                    | spec.config.save                 | Write 'save: ""' for an empty value
        """)
    void the_warning_names_the_field_and_what_to_write(String spec, String field, String advice) {
        assertThat(warnings(spec))
                .containsExactly(field + " is empty (null), so it has no effect. " + advice + ", or remove the line");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "tls: {}", "resources:", "failover:", "podLabels: {tls: }", "config: {save: ''}"})
    void a_field_that_is_set_or_turns_nothing_on_gets_no_warning(String spec) {
        assertThat(warnings(spec)).isEmpty();
    }

    @Test
    void on_kubernetes_the_last_applied_manifest_counts_until_the_field_is_set() {
        assertThat(EmptyFields.warnings(applied(EMPTY_ARCHIVE, "backup: {store: {claimName: c}}")))
                .hasSize(1);
        assertThat(EmptyFields.warnings(applied(EMPTY_ARCHIVE, "backup: {store: {claimName: c}, archive: {}}")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "null", "[1]", "{\"spec\": null}"})
    void an_annotation_that_is_no_manifest_is_ignored(String annotation) {
        assertThat(EmptyFields.warnings(applied(annotation, "{}"))).isEmpty();
    }

    @Test
    void the_listed_blocks_exist_and_no_switch_has_a_required_field() throws IOException {
        JsonNode single = schema(CrdDocument.PATH);
        JsonNode sharded = schema(CrdDocument.PATH.replace("redisreplicasets.", "redisshardedsets."));

        assertThat(EmptyFields.BLOCKS).allMatch(path -> block(single, path).has("properties"));
        assertThat(EmptyFields.SWITCHES).allSatisfy(path -> {
            JsonNode block = block(block(single, path).isObject() ? single : sharded, path);
            assertThat(block.has("properties") && !block.has("required")).isTrue();
        });
    }

    private static JsonNode schema(String crd) throws IOException {
        return CrdDocument.YAML
                .readTree(new CommittedFile(crd).text())
                .at("/spec/versions/0/schema/openAPIV3Schema/properties/spec");
    }

    private static JsonNode block(JsonNode schema, String path) {
        return schema.at("/properties/" + path.replace(".", "/properties/"));
    }

    private static List<String> warnings(String spec) {
        return EmptyFields.warnings(SpecYaml.tree(spec), MissingNode.getInstance());
    }

    private static RedisReplicaSet applied(String annotation, String spec) {
        RedisReplicaSet set = new RedisReplicaSet();
        set.setMetadata(new ObjectMetaBuilder()
                .addToAnnotations("kubectl.kubernetes.io/last-applied-configuration", annotation)
                .build());
        set.setSpec(SpecYaml.spec(spec));
        set.setStatus(StatusTest.full());
        return set;
    }
}
