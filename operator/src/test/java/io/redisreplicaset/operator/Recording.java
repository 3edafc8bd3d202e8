package io.redisreplicaset.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.ThrowingConsumer;

/// The recorded output of one release, and the state it left in clusters and on disks. `make release` writes it with
/// `-Drrs.record=VERSION`. It never changes afterwards, so a failing test means that the code has broken upgrades.
@NullMarked
public record Recording(Path directory) {
    private static final Path ALL = new CommittedFile("operator/src/test/resources/releases").path();

    /// Returns the recording being written, or empty without `-Drrs.record`.
    public static Optional<Recording> inProgress() {
        return Optional.ofNullable(System.getProperty("rrs.record")).map(name -> new Recording(ALL.resolve(name)));
    }

    /// Returns one test per recorded release, or none with `-Drrs.record`.
    public static Stream<DynamicTest> each(ThrowingConsumer<Recording> test) throws IOException {
        if (inProgress().isPresent()) {
            return Stream.empty();
        }
        try (Stream<Path> directories = Files.list(ALL)) {
            List<Recording> all = directories.sorted().map(Recording::new).toList();
            assertThat(all).isNotEmpty();
            return all.stream().map(each -> dynamicTest(each.release(), () -> test.accept(each)));
        }
    }

    /// Writes `lines` to a file of the new recording. Does nothing without `-Drrs.record`.
    public static void offer(String file, List<String> lines) throws IOException {
        Optional<Recording> recording = inProgress();
        if (recording.isPresent()) {
            Files.write(Files.createDirectories(recording.get().directory).resolve(file), lines);
        }
    }

    public String release() {
        return directory.getFileName().toString();
    }

    public List<String> lines(String file) throws IOException {
        return Files.readAllLines(directory.resolve(file));
    }
}
