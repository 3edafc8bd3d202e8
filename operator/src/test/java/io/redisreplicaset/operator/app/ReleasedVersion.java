package io.redisreplicaset.operator.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.CommittedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The releases, oldest first, as docs/upgrading.md lists them.
enum ReleasedVersion {
    V0_1_0("3b9a05b0"),
    V0_2_0("22403a76"),
    V0_3_0("ca130796"),
    V0_4_0("de48747e");

    private final String commit;

    ReleasedVersion(String commit) {
        this.commit = commit;
    }

    Release build() throws IOException, InterruptedException {
        return Release.ofCommit(commit);
    }

    /// Extracts one of the release's directories from the git history, and returns the copy.
    Path extract(String path, Path parent) throws IOException, InterruptedException {
        Path root = Files.createTempDirectory(parent, commit);
        Process git = new ProcessBuilder(
                        "sh", "-c", "git archive $0 $1 | tar -x -C \"$2\"", commit, path, root.toString())
                .directory(CommittedFile.repository().toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(git.getInputStream().readAllBytes(), UTF_8);
        assertThat(git.waitFor()).as(output).isZero();
        return root.resolve(path);
    }
}
