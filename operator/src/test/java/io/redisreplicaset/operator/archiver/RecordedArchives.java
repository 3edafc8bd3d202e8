package io.redisreplicaset.operator.archiver;

import io.redisreplicaset.operator.CommittedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// A copy of the recorded archives of format 4. The README beside them describes them.
record RecordedArchives(Path directory) {
    static final String SET = "shop/cache";
    static final String SHARDED_SET = "shop/orders";

    /// One line of a file `points`.
    record Point(long millis, List<String> digests) {
        String option() {
            return TestArchive.time(millis);
        }
    }

    static RecordedArchives copyTo(Path directory) throws IOException {
        RecordedArchives copy = new RecordedArchives(directory);
        copy(new CommittedFile("operator/src/test/resources/format-4/archives").path(), copy.store());
        return copy;
    }

    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = to.resolve(from.relativize(file));
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
    }

    Path store() {
        return directory.resolve("store");
    }

    TestArchive at(String path) throws IOException {
        return TestArchive.at(store(), path, Files.createTempDirectory(directory, "work"));
    }

    Point point(String set, String name) throws IOException {
        List<String> words = Files.readAllLines(store().resolve(set).resolve("points")).stream()
                .map(line -> List.of(line.split(" ", -1)))
                .filter(line -> line.getFirst().equals(name))
                .findFirst()
                .orElseThrow();
        return new Point(Instant.parse(words.get(1)).toEpochMilli(), words.subList(2, words.size()));
    }

    /// The first file of a set whose path contains this text.
    Path file(String set, String part) throws IOException {
        try (Stream<Path> files = Files.walk(store().resolve(set))) {
            return files.filter(
                            file -> Files.isRegularFile(file) && file.toString().contains(part))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
        }
    }
}
