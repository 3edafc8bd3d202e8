package io.redisreplicaset.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// A file generated from the code. It is committed so that users and clusters can read it, and a test fails when it is
/// out of date.
@NullMarked
public record CommittedFile(String pathFromRoot) {
    private static final String REGENERATE = "rrs.regenerate";

    /// Returns the root directory of the repository.
    public static Path repository() {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(directory.resolve(".mvn"))) {
            directory = directory.getParent();
            if (directory == null) {
                throw new IllegalStateException("not run inside of the repository");
            }
        }
        return directory;
    }

    /// Whether the run was started with `-Drrs.regenerate`.
    public static boolean isRegenerating() {
        return System.getProperty(REGENERATE) != null;
    }

    public Path path() {
        return repository().resolve(pathFromRoot);
    }

    public String text() {
        try {
            return Files.readString(path());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Asserts that the file's content equals `wanted`. With `-Drrs.regenerate`, writes the file instead.
    ///
    /// @param test the calling test class, for the command in the failure message
    public void mustBe(String wanted, Class<?> test) {
        if (isRegenerating()) {
            try {
                Files.createDirectories(path().getParent());
                Files.writeString(path(), wanted);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return;
        }
        assertThat(Files.exists(path()) ? text() : "(no such file)")
                .as(
                        "%s is behind the code. Regenerate it and commit: mvn -pl operator -am test -Dtest=%s"
                                + " -Dsurefire.failIfNoSpecifiedTests=false -D%s",
                        pathFromRoot, test.getSimpleName(), REGENERATE)
                .isEqualTo(wanted);
    }

    /// Like [#mustBe], for a handwritten page that ends with a generated table.
    public void mustEndWithTable(String header, String rows, Class<?> test) {
        String page = text();
        assertThat(page).as(pathFromRoot).containsOnlyOnce(header);
        mustBe(page.substring(0, page.indexOf(header)) + header + rows, test);
    }
}
