package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.Azurite;
import io.redisreplicaset.operator.app.RrsMain;
import io.redisreplicaset.operator.archiver.RestoredData;
import io.redisreplicaset.operator.archiver.TestArchive;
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

/// Backs up and archives a real data node to Azurite, and loads what is restored.
final class LocalAzureIT {
    @TempDir
    private Path directory;

    @Test
    void a_backup_and_an_archive_restore_their_data() throws Exception {
        RunningSet set = RunningSet.start(directory, RunningSet.spec(1));
        try (Azurite azure = Azurite.start(directory.resolve("azurite"))) {
            List<String> store = azure.options(directory.resolve("keys"));
            set.awaitHealthy(1);

            restoresBackup(set, store, azure.endpoint() + "/" + Azurite.CONTAINER + "/shop/a.rdb");
            assertThat(azure.container().listBlobs()).isEmpty();
            restoresArchive(set, store);
        } finally {
            set.stop();
        }
    }

    private void restoresBackup(RunningSet set, List<String> store, String url) throws IOException {
        String node = "127.0.0.1:" + set.nodePort("cache-0");
        Path password = Files.writeString(directory.resolve("password"), SetUser.BACKUP.password(set.password()));
        Path restored = Files.createDirectory(directory.resolve("restored"));
        assertThat(TestNodeClient.ask(set.port(), "SET", "k", "backed up")).isEqualTo("OK");

        transfer(
                "save",
                store,
                "--path=shop/a.rdb",
                "--node=" + node,
                "--master=" + node,
                "--password-file=" + password);
        transfer("restore", store, "--path=" + url, "--into=" + restored);
        transfer("remove", store, "--path=" + url);

        assertThat(value(new RestoredData(restored, 0))).isEqualTo("backed up");
    }

    private void restoresArchive(RunningSet set, List<String> store) throws IOException {
        try (TestArchive archive = TestArchive.in(store, Files.createDirectory(directory.resolve("archive")))) {
            archive.of(Optional.empty(), List.of(set.nodePort("cache-0")), set.password())
                    .start("--interval-seconds=1");
            archive.awaitNow();
            assertThat(TestNodeClient.ask(set.port(), "SET", "k", "archived")).isEqualTo("OK");
            archive.awaitNow();
            archive.kill();

            assertThat(value(archive.restore())).isEqualTo("archived");
        }
    }

    private static String value(RestoredData data) throws IOException {
        return data.inDataNode(node -> TestNodeClient.ask(node, "GET", "k"));
    }

    private static void transfer(String command, List<String> store, String... options) {
        StringWriter output = new StringWriter();
        String[] arguments = Stream.of(List.of("transfer", command), store, List.of(options))
                .flatMap(List::stream)
                .toArray(String[]::new);

        int exitCode = RrsMain.line().setOut(new PrintWriter(output, true)).execute(arguments);

        assertThat(exitCode).as("%s", output).isZero();
    }
}
