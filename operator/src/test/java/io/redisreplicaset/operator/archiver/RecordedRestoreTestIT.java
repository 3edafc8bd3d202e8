package io.redisreplicaset.operator.archiver;

import static io.redisreplicaset.operator.archiver.RecordedArchives.SET;
import static io.redisreplicaset.operator.archiver.RecordedArchives.SHARDED_SET;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.ShortLivedJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `rrs-node --restore-test` on the archives of release 0.4.0, which have no digests.
final class RecordedRestoreTestIT {
    @TempDir
    private Path directory;

    @Test
    void a_set_is_compared_by_its_key_count_only() throws IOException {
        RecordedArchives recorded = RecordedArchives.copyTo(directory);

        assertThat(test(recorded.at(SET).restore(recorded.point(SET, "written").option())))
                .matches("0 Loaded [1-9]\\d* keys in \\d+ ms, and compared \\[KeyCount]");
    }

    @Test
    void so_is_a_shard() throws IOException {
        RecordedArchives recorded = RecordedArchives.copyTo(directory);
        String point = recorded.point(SHARDED_SET, "written").option();

        assertThat(test(recorded.at(SHARDED_SET).restore(point, "--shard=1"), "--replicaset-shard", "1"))
                .matches("0 Loaded [1-9]\\d* keys in \\d+ ms, and compared \\[KeyCount]");
    }

    /// Returns the exit code and the report.
    private String test(RestoredData data, String... directives) throws IOException {
        Path report = directory.resolve("report");
        List<String> command = new ArrayList<>(List.of(
                RealNode.PROGRAM.toString(),
                "--restore-test",
                "id",
                report.toString(),
                "--dir",
                data.directory().toString()));
        command.addAll(List.of(directives));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile());
        builder.environment().put("RRS_NODE_JAVA_OPTS", ShortLivedJvm.OPTIONS);
        int code = builder.start().onExit().join().exitValue();
        return code + " " + Files.readString(Files.exists(report) ? report : directory.resolve("log"));
    }
}
