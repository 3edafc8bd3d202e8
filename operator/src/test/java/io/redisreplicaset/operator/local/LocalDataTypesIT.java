package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.app.RrsMain;
import io.redisreplicaset.operator.archiver.RestoredData;
import io.redisreplicaset.operator.archiver.TestArchive;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.SetUser;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Backs up and archives a set with JSON documents and Bloom filters, and loads what is restored.
final class LocalDataTypesIT {
    @TempDir
    private Path directory;

    @Test
    void a_backup_and_a_point_in_time_restore_json_and_bloom_keys() throws Exception {
        RunningSet set = RunningSet.start(directory, RunningSet.spec(1));
        try (TestArchive archive = TestArchive.onVolume(directory.resolve("store"), directory.resolve("archive"))) {
            set.awaitHealthy(1);
            write(set, "JSON.SET doc $ {\"n\":1,\"list\":[]}", "BF.RESERVE seen 0.0001 2", "BF.ADD seen based");
            RestoredData backup = backUpAndRestore(set);

            archive.of(Optional.empty(), List.of(set.nodePort("cache-0")), set.password())
                    .start("--interval-seconds=1");
            archive.awaitNow();
            write(set, "JSON.NUMINCRBY doc $.n 0.5", "JSON.ARRAPPEND doc $.list true", "BF.MADD seen a b logged");
            // A restore may end up to an interval before its target.
            archive.awaitNow();
            long millis = archive.awaitNow();
            write(set, "JSON.DEL doc $.n", "BF.ADD seen late");
            archive.awaitNow();
            archive.kill();

            assertThat(backup.inDataNode(LocalDataTypesIT::contents)).isEqualTo("{\"n\":1,\"list\":[]} 1 0 0");
            assertThat(archive.restore(TestArchive.time(millis)).inDataNode(LocalDataTypesIT::contents))
                    .isEqualTo("{\"n\":1.5,\"list\":[true]} 1 1 0");
        } finally {
            set.stop();
        }
    }

    private static void write(RunningSet set, String... commands) throws IOException {
        for (String command : commands) {
            assertThat(TestNodeClient.ask(set.port(), command.split(" ", -1)))
                    .as(command)
                    .doesNotContain("ERR");
        }
    }

    private static String contents(NodeConnection node) throws IOException {
        return TestNodeClient.ask(node, "JSON.GET", "doc") + " "
                + TestNodeClient.ask(node, "BF.MEXISTS", "seen", "based", "logged", "late");
    }

    private RestoredData backUpAndRestore(RunningSet set) throws IOException {
        String node = "127.0.0.1:" + set.nodePort("cache-0");
        Path password = Files.writeString(directory.resolve("password"), SetUser.BACKUP.password(set.password()));
        Path restored = Files.createDirectory(directory.resolve("restored"));
        transfer("save", "--node=" + node, "--master=" + node, "--password-file=" + password);
        transfer("restore", "--into=" + restored);
        return new RestoredData(restored, 0);
    }

    private void transfer(String... words) {
        StringWriter output = new StringWriter();
        String[] arguments = Stream.of(
                        List.of("transfer"), List.of(words), List.of("--folder=" + directory, "--path=a.rdb"))
                .flatMap(List::stream)
                .toArray(String[]::new);

        int exitCode = RrsMain.line().setOut(new PrintWriter(output, true)).execute(arguments);

        assertThat(exitCode).as("%s", output).isZero();
    }
}
