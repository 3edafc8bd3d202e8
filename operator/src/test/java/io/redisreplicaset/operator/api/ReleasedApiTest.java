package io.redisreplicaset.operator.api;

import static io.redisreplicaset.operator.api.SpecYaml.tree;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.Recording;
import io.redisreplicaset.operator.desired.PodRevision;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Every spec that a release accepted must stay valid and keep its meaning. Fields and values may be added.
final class ReleasedApiTest {
    private static final String FIELDS = "fields.tsv";
    private static final String SPECS = "specs.tsv";

    @TestFactory
    Stream<DynamicTest> no_released_crd_field_is_removed_or_restricted() throws IOException {
        Map<String, JsonNode> today = new TreeMap<>();
        documents("crds", "*.redisreplicaset.io.yaml").forEach(crd -> today.putAll(SchemaFields.of(crd)));
        Recording.offer(
                FIELDS,
                today.entrySet().stream()
                        .map(field -> field.getKey() + "\t" + field.getValue())
                        .toList());

        return Recording.each(release -> {
            for (String line : release.lines(FIELDS)) {
                String[] field = line.split("\t", 2);
                JsonNode now = Objects.requireNonNull(today.get(field[0]), field[0] + " is gone");
                assertThat(SchemaFields.narrowed(
                                asUsersWriteIt(field[0], tree(field[1])), asUsersWriteIt(field[0], now)))
                        .as("%s was %s, and is %s", field[0], field[1], now)
                        .isEmpty();
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> specs_of_earlier_releases_are_accepted_and_restart_no_pod() throws IOException {
        Recording.offer(SPECS, specs().map(spec -> revision(spec) + "\t" + spec).toList());

        return Recording.each(release -> {
            for (String line : release.lines(SPECS)) {
                String[] then = line.split("\t", 2);
                assertThat(SpecRules.problems(SpecYaml.set("cache", then[1]), null))
                        .as(then[1])
                        .isEmpty();
                assertThat(revision(then[1])).as("the revision of %s", then[1]).isEqualTo(then[0]);
            }
        });
    }

    /// With the CRD of a release, the operator omits optional status fields and conditions that the CRD rejects. It
    /// cannot omit a required field, nor shorten a value.
    @TestFactory
    Stream<DynamicTest> no_status_limit_or_required_enum_is_wider_than_in_a_released_crd() throws IOException {
        Map<String, JsonNode> today = new TreeMap<>();
        documents("crds", "*.redisreplicaset.io.yaml").forEach(crd -> today.putAll(SchemaFields.of(crd)));
        return Recording.each(release -> {
            Set<String> required = new HashSet<>();
            for (String line : release.lines(FIELDS)) {
                String[] field = line.split("\t", 2);
                String path = field[0];
                JsonNode then = tree(field[1]);
                then.path("required").forEach(name -> required.add(path + "." + name.asText()));
                if (path.matches("[^.]+\\.status\\..*") && !path.matches(".*\\.conditions(\\[]\\.type)?")) {
                    var widened = SchemaFields.narrowed(Objects.requireNonNull(today.get(path), path), then);
                    assertThat(widened).as("widened in %s", path).doesNotContain("maxLength", "maxItems", "maximum");
                    if (required.contains(path) || path.endsWith("[]")) {
                        assertThat(widened)
                                .as("widened in the required %s", path)
                                .doesNotContain("enum");
                    }
                }
            }
        });
    }

    /// The default of `status` as a whole changes the meaning of no manifest: the API server drops a status that a user
    /// sends with the object.
    private static JsonNode asUsersWriteIt(String path, JsonNode field) {
        return path.matches("[^.]+\\.status") ? field.<ObjectNode>deepCopy().without("default") : field;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {type: integer}      | {type: string}     | type
            {default: 3}         | {default: 5}       | default
            {maximum: 9}         | {maximum: 7}       | maximum
            {}                   | {maxLength: 7}     | maxLength
            {minimum: 0}         | {minimum: 1}       | minimum
            {enum: [A, B]}       | {enum: [A, C]}     | enum
            {}                   | {required: [size]} | required
            """)
    void the_compatibility_check_detects_a_stricter_schema(String then, String now, String keyword) {
        assertThat(SchemaFields.narrowed(tree(then), tree(now))).containsExactly(keyword);
    }

    private static String revision(String spec) {
        return PodRevision.of(SpecYaml.spec(spec), "image");
    }

    /// Returns the specs of the samples and of all valid cases in the validation tests.
    private static Stream<String> specs() throws IOException {
        Stream<JsonNode> samples = documents("config/samples", "*.yaml").stream()
                .filter(sample -> sample.path("kind").asText().equals("RedisReplicaSet"));
        JsonNode valid = tree(new CommittedFile("operator/src/test/resources/specs/valid.yaml").text());
        return Stream.concat(samples, valid.valueStream())
                .filter(each -> each.hasNonNull("spec"))
                .map(each -> each.path("spec").toString())
                .distinct()
                .sorted();
    }

    private static List<JsonNode> documents(String directory, String glob) throws IOException {
        List<JsonNode> documents = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(new CommittedFile(directory).path(), glob)) {
            for (Path file : files) {
                documents.addAll(new YAMLMapper()
                        .readerFor(JsonNode.class)
                        .<JsonNode>readValues(file.toFile())
                        .readAll());
            }
        }
        return documents;
    }
}
