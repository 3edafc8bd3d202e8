package io.redisreplicaset.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Each `package-info.java` must list every file of its package with its purpose, and no file that does not exist.
final class PackageTableTest {
    private static final Path SOURCES = Path.of("src/main/java");
    private static final String MAP = "package-info.java";

    /// Matches a link to a class of the same package, anywhere in the comment.
    private static final Pattern LINK = Pattern.compile("\\[([A-Z][A-Z0-9]*[a-z]\\w*)[#\\]]");

    /// Matches the name of a package-private class. It counts only in the first column of a table.
    private static final Pattern PLAIN_NAME = Pattern.compile("`([A-Z][A-Z0-9]*[a-z]\\w*)`");

    /// Returns the packages that have a `package-info.java`. [ArchitectureTest] checks that all have one.
    private static List<Path> packages() throws IOException {
        try (Stream<Path> paths = Files.walk(SOURCES)) {
            return paths.filter(path -> Files.exists(path.resolve(MAP)))
                    .sorted()
                    .toList();
        }
    }

    private static Set<String> filesOf(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".java") && !name.equals(MAP))
                    .map(name -> name.substring(0, name.length() - ".java".length()))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
    }

    private static Set<String> filesNamedBy(Path map) throws IOException {
        Set<String> names = new TreeSet<>();
        for (String line : Files.readAllLines(map)) {
            if (line.startsWith("///")) {
                addAll(LINK.matcher(line), names);
            }
            if (line.startsWith("/// | ")) {
                addAll(PLAIN_NAME.matcher(line.split("\\|", 3)[1]), names);
            }
        }
        return names;
    }

    private static void addAll(Matcher found, Set<String> names) {
        while (found.find()) {
            names.add(found.group(1));
        }
    }

    @Test
    void each_package_info_lists_exactly_the_files_of_its_package() throws IOException {
        assertThat(packages()).isNotEmpty();
        for (Path directory : packages()) {
            assertThat(filesNamedBy(directory.resolve(MAP)))
                    .as("files that %s names", directory.resolve(MAP))
                    .isEqualTo(filesOf(directory));
        }
    }
}
