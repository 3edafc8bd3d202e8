package io.redisreplicaset.datanode.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the check of files, and its arguments. `MigrationMatrixIT` checks running servers.
final class CheckCommandTest {
    private static final String FIXTURES = "src/test/resources/rdb/";

    @TempDir
    Path directory = Path.of("");

    private CheckRun check(String records) throws IOException {
        byte[] rdb = HexFormat.of().parseHex("524544495330303134" + records.replace(" ", ""));
        return CheckRun.of(Files.write(directory.resolve("dump.rdb"), rdb).toString());
    }

    @Test
    void reports_every_incompatibility_in_an_rdb_file() {
        CheckRun run = CheckRun.of(FIXTURES + "redis-8.8-new-types.rdb");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.lines())
                .containsExactlyInAnyOrder(
                        "refused: key 'array' of database 0, an array, but arrays are not supported (type 28)",
                        "refused: key 'two?lines' of database 0, an array, but arrays are not supported (type 28)",
                        "refused: key 'vectors' of database 0, a module value of 'vectorset', but vector sets are not supported (type 7)",
                        "setting: database 20 needs `databases 21` or more",
                        "Supported keys: 4. Findings: 4.");
    }

    @Test
    void names_the_feature_of_each_unsupported_key() {
        assertThat(CheckRun.of(FIXTURES + "redis-8.8-other-types.rdb").lines())
                .map(line -> line.replaceAll("refused: key ('.*') of .*, but (.*) are not supported.*", "$1 $2"))
                .containsExactlyInAnyOrder(
                        "'cms' Count-Min sketches",
                        "'vectors' vector sets",
                        "'cuckoo' Cuckoo filters",
                        "'topk' Top-K sketches",
                        "'tdigest' t-digest sketches",
                        "'array' arrays",
                        "Supported keys: 1. Findings: 6.");
    }

    @ParameterizedTest
    @CsvSource({"redis-8.8-json.rdb", "valkey-9.1-json.rdb", "redis-8.8-bloom.rdb"})
    void json_and_bloom_keys_are_no_findings(String name) {
        assertThat(CheckRun.of(FIXTURES + name).exitCode()).isZero();
    }

    @Test
    void a_search_module_is_a_finding_only_if_it_has_an_index() {
        assertThat(CheckRun.of(FIXTURES + "search-2.10-no-index.rdb").exitCode())
                .isZero();
        assertThat(CheckRun.of(FIXTURES + "search-2.10-index.rdb").lines())
                .containsExactly("dropped: search index 'items'", "Supported keys: 2. Findings: 1.");
    }

    /// Its indexes have every type of field, stop words, a filter and several prefixes.
    @Test
    void names_every_index_alias_and_dictionary() {
        assertThat(CheckRun.of(FIXTURES + "search-2.10-many.rdb").lines())
                .containsExactlyInAnyOrder(
                        "dropped: search index 'plain'",
                        "dropped: search index 'rich'",
                        "dropped: search index 'docs'",
                        "dropped: search index '12'",
                        "dropped: synonyms of search index 'rich'",
                        "dropped: alias 'current' of search index 'rich'",
                        "dropped: alias 'latest' of search index 'rich'",
                        "dropped: alias 'd' of search index 'docs'",
                        "dropped: search dictionary 'slang'",
                        "dropped: search dictionary 'names'",
                        "Supported keys: 1. Findings: 10.");
    }

    @Test
    void checking_a_compatible_rdb_file_exits_with_status_0() {
        assertThat(CheckRun.of(FIXTURES + "function.rdb").exitCode()).isZero();
    }

    @Test
    void reports_a_function_library_that_fails_to_load() throws IOException {
        String source = HexFormat.of().formatHex("#!lua name=a\nnext_api()".getBytes(UTF_8));

        assertThat(check("F5 17" + source + "FF 0000000000000000").lines().getFirst())
                .startsWith("refused: function library '#!lua name=a'")
                .contains("next_api");
    }

    @Test
    void checking_a_truncated_rdb_file_exits_with_status_2_and_prints_only_an_error() throws IOException {
        CheckRun run = check("00 016B 0176");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.lines()).isEmpty();
        assertThat(run.error()).contains("incomplete", "got the end");
    }

    @ParameterizedTest
    @CsvSource({
        "missing.rdb, missing.rdb",
        "a.rdb b.rdb, expected only a file",
        "redis://user:secret@127.0.0.1:0, REDISCLI_AUTH",
        "redis://127.0.0.1:0 --cacert ca.crt, only rediss://",
        "rediss://127.0.0.1:0 --cacert, and a file",
        "rediss://127.0.0.1:0 --cacert missing.crt, missing.crt"
    })
    void invalid_arguments_exit_with_status_2_and_print_the_reason(String arguments, String reason) {
        CheckRun run = CheckRun.of(arguments.split(" ", -1));

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.error()).contains(reason).doesNotContain("secret");
    }
}
