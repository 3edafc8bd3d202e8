package io.redisreplicaset.operator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class ManifestObjectsTest {
    @Test
    void a_yaml_alias_resolves_to_the_latest_definition_of_its_anchor() throws ManifestException {
        assertThat(json("[&a 1, *a, &a b, *a, {*a : 3}]")).isEqualTo("[1,1,'b','b',{'b':3}]");
        assertThat(json("a: &size {m: [1]}\nb: *size")).isEqualTo("{'a':{'m':[1]},'b':{'m':[1]}}");
    }

    @Test
    void merge_keys_have_the_precedence_of_kubectl() throws ManifestException {
        assertThat(json("{a: 1, <<: {a: 2, b: 2}, b: 3}")).isEqualTo("{'a':2,'b':3}");
        assertThat(json("<<: [{a: 1}, {a: 2, b: 2}]")).isEqualTo("{'a':1,'b':2}");
        assertThat(json("{<<: {a: 1}, <<: {a: 2}}")).isEqualTo("{'a':2}");
        assertThat(json("[&m {<<: {a: 1}}, {<<: *m, a: 2}, *m]")).isEqualTo("[{'a':1},{'a':2},{'a':1}]");
        assertThat(json("'<<': {a: 1}")).isEqualTo("{'<<':{'a':1}}");
    }

    @Test
    void scalars_have_the_types_of_kubectl() throws ManifestException {
        assertThat(json("[yes, off, 010, 0x10, 1_000, 1.5, 1:30, 2020-01-01, ~, '', '1', !!str 1]"))
                .isEqualTo("[true,false,8,16,1000,1.5,'1:30','2020-01-01',null,'','1','1']");
        assertThat(json("a:")).isEqualTo("{'a':null}");
    }

    @Test
    void tabs_are_allowed_between_yaml_tokens_and_preserved_inside_scalars() throws ManifestException {
        assertThat(json("# 😀\na:\t'b\tc'\t# d\ne:\t[\n\t1,\t2]\t\nf: |2\n  \tg:\th\n"))
                .isEqualTo("{'a':'b\\tc','e':[1,2],'f':'\\tg:\\th\\n'}");
    }

    @Test
    void yaml_indented_with_tabs_is_rejected() {
        assertThat(refusal("a:\n\tb: 1")).startsWith("line 2, column 1: ").contains("TAB");
    }

    @Test
    void json_may_have_tabs_escaped_slashes_and_several_objects() throws ManifestException {
        assertThat(json("\uFEFF{\n\t\"a\":\t\"b\\/c\"\n}\n{}")).isEqualTo("{'a':'b/c'} {}");
    }

    @Test
    void empty_documents_are_skipped() throws ManifestException {
        assertThat(json("---\n# a\n---\nb: 1\n---\n")).isEqualTo("{'b':1}");
    }

    @Test
    void a_list_is_replaced_by_its_items() throws ManifestException {
        assertThat(json("{kind: List, items: [{kind: A}, {kind: B}]}")).isEqualTo("{'kind':'A'} {'kind':'B'}");
        assertThat(json("{apiVersion: v1, kind: PodList, items: [{}]}")).isEqualTo("{'kind':'Pod','apiVersion':'v1'}");
    }

    @Test
    void a_parse_error_reports_its_line_and_column() {
        assertThat(refusal("a: &b 1\n---\na: *b"))
                .isEqualTo("line 3, column 4: expected YAML, got an error: found undefined alias b");
        assertThat(refusal("a: &b [*b]"))
                .isEqualTo("line 1, column 4: expected a finite value, got &b, which contains itself");
        assertThat(refusal("<<: 1")).isEqualTo("line 1, column 1: expected a map or a list of maps after <<, got 1");
        assertThat(refusal("[a]: 1")).isEqualTo("line 1, column 1: expected a string as key, got a map or list");
        assertThat(refusal("a: .inf")).isEqualTo("line 1, column 4: expected a value that JSON can hold, got .inf");
        assertThat(refusal("{\"a\": 1, \"a\": 2}")).isEqualTo("line 1, column 10: expected unique keys, got a twice");
        assertThat(refusal("a: \"\\UFFFFFFFF\"")).contains("expected YAML");
    }

    @Test
    void yaml_alias_expansion_is_limited_by_size_and_not_by_alias_count() throws ManifestException {
        String tooLarge = "the file: expected aliases that expand to at most 4 MiB, got more";

        assertThat(json("- &a []\n" + "- *a\n".repeat(1000))).isEqualTo("[[]" + ",[]".repeat(1000) + "]");
        assertThat(refusal("- &a []\n" + "- &b [*a, *a]\n- &a [*b, *b]\n".repeat(30)))
                .isEqualTo(tooLarge);
        assertThat(refusal("- &a {}\n" + "- &b {<<: [*a, *a]}\n- &a {<<: [*b, *b]}\n".repeat(30)))
                .isEqualTo(tooLarge);
        assertThat(refusal("- &a " + "x".repeat(10_000) + "\n- *a".repeat(500))).isEqualTo(tooLarge);
    }

    @Test
    void nesting_is_bounded_with_and_without_aliases() {
        assertThat(refusal("- ".repeat(5000))).contains("Nesting Depth exceeded max 200");
        assertThat(refusal("- &a []\n" + "- &b [*a]\n- &a [*b]\n".repeat(110))).contains("at most 200 levels");
    }

    private static String json(String text) throws ManifestException {
        return ManifestObjects.read(text).stream()
                .map(JsonNode::toString)
                .collect(Collectors.joining(" "))
                .replace('"', '\'');
    }

    private static String refusal(String text) {
        return catchThrowableOfType(ManifestException.class, () -> ManifestObjects.read(text))
                .problem()
                .sentence();
    }
}
