package io.redisreplicaset.operator.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.CommittedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Links between the repository's files resolve. External URLs are not fetched.
final class MarkdownLinksTest {
    private static final Path ROOT = CommittedFile.repository();
    private static final Set<String> GENERATED_DIRECTORIES = Set.of("target", "local-data", "node_modules");

    @Test
    void every_link_and_anchor_resolves() throws IOException {
        List<Path> pages = markdownFiles(ROOT);

        assertThat(pages).contains(ROOT.resolve("README.md"), ROOT.resolve("docs/quickstart.md"));
        assertThat(pages.stream().flatMap(page -> MarkdownPage.read(page).brokenLinks().stream()))
                .isEmpty();
    }

    @Test
    void the_readme_links_to_every_page_of_the_manual() throws IOException {
        List<String> links = MarkdownPage.read(ROOT.resolve("README.md")).localLinks();

        assertThat(markdownFiles(ROOT.resolve("docs")).stream()
                        .map(page -> ROOT.relativize(page).toString())
                        .filter(page -> !links.contains(page)))
                .as("pages to add to the table under Documentation in README.md")
                .isEmpty();
    }

    @Test
    void a_missing_file_or_anchor_is_reported_and_code_is_ignored(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("other.md"), "# The `CA`'s key\n## Twice\n## Twice\n```\n# Comment\n```\n");
        Path page = Files.writeString(directory.resolve("page.md"), """
                # Here
                [a](other.md#the-cas-key) [b](other.md#twice-1) [c](#here) [d](https://example.com) `[e](code.md)`
                [f](gone.md) [g](other.md#comment) [h](#there)
                """);

        assertThat(MarkdownPage.read(page).brokenLinks())
                .satisfiesExactly(
                        first -> assertThat(first).contains("gone.md: no such file"),
                        second -> assertThat(second).contains("other.md#comment"),
                        third -> assertThat(third).contains("#there"));
    }

    private static List<Path> markdownFiles(Path directory) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.sorted().toList()) {
                String name = entry.getFileName().toString();
                if (name.endsWith(".md")) {
                    found.add(entry);
                } else if (Files.isDirectory(entry) && !name.startsWith(".") && !GENERATED_DIRECTORIES.contains(name)) {
                    found.addAll(markdownFiles(entry));
                }
            }
        }
        return found;
    }
}
