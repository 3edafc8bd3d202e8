package io.redisreplicaset.operator.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.RealNode;
import java.io.IOException;
import java.nio.file.Path;

/// The programs and CRDs of one release.
///
/// @param image the name by which pods ask for this release's data node
record Release(Path operator, Path node, Path crds, String image) {
    static final Release CURRENT = new Release(
            new CommittedFile("operator/target/dist/bin/rrs").path(),
            RealNode.PROGRAM,
            new CommittedFile("crds").path(),
            "registry.example.com/node:new");

    /// The pods in the recorded sets use this image too.
    static final String OLD_IMAGE = "registry.example.com/node:old";

    /// Builds a released commit from the git history, unless it is cached.
    static Release ofCommit(String commit) throws IOException, InterruptedException {
        Process build = new ProcessBuilder(
                        new CommittedFile("config/upgrade/build").path().toString(), commit)
                .redirectErrorStream(true)
                .start();
        String output = new String(build.getInputStream().readAllBytes(), UTF_8);
        assertThat(build.waitFor()).as(output).isZero();
        Path directory = Path.of(output.lines().toList().getLast());
        return unpacked(directory, directory.resolve("crds"));
    }

    /// An unpacked release archive. It has no CRDs, so the current ones are used.
    static Release ofArchive(Path directory) {
        return unpacked(directory, CURRENT.crds);
    }

    private static Release unpacked(Path directory, Path crds) {
        return new Release(
                directory.resolve("operator/bin/rrs"), directory.resolve("node/bin/rrs-node"), crds, OLD_IMAGE);
    }

    Release withCrds(Path other) {
        return new Release(operator, node, other, image);
    }

    Release withImage(String other) {
        return new Release(operator, node, crds, other);
    }
}
