package io.redisreplicaset.operator.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The README's first command, `make run`.
final class CloneIT {
    /// `--assume-old` keeps make from running Maven in the checkout whose classes this test runs from.
    @Test
    void make_run_starts_a_local_set_that_fails_over(@TempDir Path directory) throws Exception {
        Installation.failsOver(Shell.in(directory), """
                exec make -C "$PROJECT" --assume-old=operator/target/dist/built run ARGS="--dir '$PWD/data' --port $PORT"
                """);
    }

    /// The clone holds the last commit, without uncommitted changes.
    @Test
    @Tag("long")
    void a_fresh_clone_builds_and_its_local_set_fails_over(@TempDir Path directory) throws Exception {
        Shell shell = Shell.in(directory);
        assumeTrue(shell.run("test -e \"$PROJECT/.git\"").exitCode() == 0, "the sources are not in a git repository");

        shell.succeed("git clone --quiet --depth 1 \"file://$PROJECT\" 'my clone' && make -C 'my clone' build");

        Installation.failsOver(shell, "exec make -C 'my clone' run ARGS=\"--dir ../data --port $PORT\"");
        assertThat(shell.succeed("git -C 'my clone' status --porcelain")).isEmpty();
    }
}
