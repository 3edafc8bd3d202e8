package io.redisreplicaset.datanode.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.membership.NodeMeta;
import io.redisreplicaset.datanode.membership.NodeMetaSlots;
import io.redisreplicaset.datanode.persistence.disk.FaultyVolume;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Creates and updates `node.meta`, failing each file-system call in turn and simulating a power loss before every
/// call.
final class MetaFileCrashTest {
    private static final int PROMISES = 5;

    @TempDir
    Path root = Path.of("");

    private final class Scenario {
        final Path directory = Files.createTempDirectory(root, "life");
        final FaultyVolume volume = new FaultyVolume();
        long answered;
        int calls;

        /// @param refused the number of the call that fails, or 0
        Scenario(int refused) throws IOException {
            volume.allowsOverwrites = true;
            volume.refuses = _ -> {
                cutPower();
                return ++calls == refused;
            };
        }

        /// @param restarts whether the process exits at the failed call and a new one reopens the file
        Scenario execute(boolean restarts) throws IOException {
            try (FileChannel lock = FileChannel.open(Files.createFile(directory.resolve("lock")))) {
                MetaFile file = null;
                for (long epoch = 1; epoch <= PROMISES; epoch++) {
                    try {
                        file = file == null ? MetaFile.read(volume, directory, lock) : file;
                        file.write(new NodeMeta(
                                "set", "a".repeat(40), epoch, "operator", Optional.empty(), Optional.empty()));
                        answered = epoch;
                    } catch (IOException refused) {
                        file = restarts ? null : file;
                    }
                    cutPower();
                }
            }
            return this;
        }

        void cutPower() {
            for (Map<Path, String> files : volume.crashStates()) {
                long found = Optional.ofNullable(files.get(directory.resolve("node.meta")))
                        .flatMap(text -> NodeMetaSlots.read(text.getBytes(StandardCharsets.ISO_8859_1))
                                .newest())
                        .map(NodeMeta::promisedEpoch)
                        .orElse(0L);
                assertThat(found).as("the promise after call %d", calls).isGreaterThanOrEqualTo(answered);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_acknowledged_epoch_survives_a_failure_of_any_disk_operation(boolean restarts) throws IOException {
        Scenario undisturbed = new Scenario(0).execute(restarts);
        assertThat(undisturbed.answered).isEqualTo(PROMISES);

        for (int call = 1; call <= undisturbed.calls; call++) {
            assertThat(new Scenario(call).execute(restarts).answered).isGreaterThanOrEqualTo(PROMISES - 1);
        }
    }
}
