package io.redisreplicaset.operator.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.CommittedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// The benchmarks page stays short enough to read, and to measure again for each release.
final class BenchmarksPageTest {
    private static final int MAX_WORDS = 3_500;

    /// As `wc -w` counts them, so the bars of a table are words too.
    private static final Pattern WORD = Pattern.compile("\\S+");

    @Test
    void the_page_stays_within_its_word_limit() throws IOException {
        String page = Files.readString(CommittedFile.repository().resolve("docs/benchmarks.md"));

        assertThat(WORD.matcher(page).results().count())
                .as("words in docs/benchmarks.md: leave out whole cases, and move methods to the script's --help")
                .isLessThanOrEqualTo(MAX_WORDS);
    }
}
