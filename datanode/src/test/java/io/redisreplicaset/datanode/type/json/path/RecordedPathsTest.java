package io.redisreplicaset.datanode.type.json.path;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.type.json.store.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Compares with RedisJSON's recorded replies. `-Drrs.json.paths=FILE` names another recording.
final class RecordedPathsTest {
    private static final Path RECORDING =
            Path.of(System.getProperty("rrs.json.paths", "src/test/resources/json/paths.tsv"));

    @Test
    void each_path_gets_the_matches_or_the_error_that_it_gets_in_redis() throws IOException {
        List<String> differences = new ArrayList<>();
        int compared = 0;
        try (var documents = new Documents()) {
            JsonNode document = JsonNode.NULL;
            for (String line : Files.readAllLines(RECORDING)) {
                String[] fields = line.split("\t", 2);
                if (fields.length == 2) {
                    String reply = Documents.get(document, fields[0]).replace(PathScanner.NEWER_SYNTAX_HINT, "");
                    if (!reply.equals(fields[1])) {
                        differences.add("\n" + document + "\n  " + line + "\n  here: " + reply);
                    }
                    compared++;
                } else if (!line.startsWith("#")) {
                    document = documents.of(line);
                }
            }
        }

        assertThat(differences).isEmpty();
        assertThat(compared).isGreaterThan(400);
    }
}
