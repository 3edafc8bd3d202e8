package io.redisreplicaset.datanode.persistence.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.redisreplicaset.datanode.text.Ascii;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Replaces a snapshot file repeatedly, failing each file-system call in turn and simulating a power loss before every
/// call.
final class SnapshotCrashTest {
    private static final String NAME = "dump.rdb";
    private static final List<String> VERSIONS = List.of("no file", "the first", "a longer second", "the third");

    @TempDir
    Path root = Path.of("");

    private final class Scenario {
        final Path directory = Files.createTempDirectory(root, "life");
        final FaultyVolume volume = new FaultyVolume();
        final ManualDiskWorker worker = new ManualDiskWorker();
        final SnapshotDisk disk = new SnapshotDisk(volume, worker, Runnable::run, 4711);
        int reported;
        int failures;
        int calls;

        /// @param refused the number of the call that fails, or 0
        Scenario(int refused) throws IOException {
            volume.refuses = _ -> {
                cutPower();
                return ++calls == refused;
            };
        }

        Scenario execute(boolean isReceived) throws IOException {
            for (int version = 1; version < VERSIONS.size(); version++) {
                if (isReceived) {
                    receive(version);
                } else {
                    save(version);
                }
                cutPower();
            }
            List<String> _ = disk.removeLeftovers(directory.toString());
            assertThat(directory.toFile().list()).containsExactly(NAME);
            return this;
        }

        void save(int version) {
            SharedSnapshotFile file = disk.share(directory.toString());
            file.saveAs(NAME);
            try {
                file.begin();
                for (byte[] block : blocksOf(version)) {
                    file.write(block, block.length);
                }
                file.end();
                reported = version;
            } catch (IOException refused) {
                file.discard();
                failures++;
            }
        }

        /// Writes a full-sync snapshot completely under a temporary name, then renames it to the node's RDB file.
        void receive(int version) {
            String name = disk.temporaryName();
            BackgroundSnapshotFile.Listener listener = new BackgroundSnapshotFile.Listener() {
                @Override
                public void onWritable() {}

                @Override
                public void committed() {
                    disk.rename(
                            directory.toString(),
                            name,
                            NAME,
                            refusal -> refusal.ifPresentOrElse(this::failed, () -> reported = version));
                }

                @Override
                public void failed(String reason) {
                    failures++;
                }
            };
            BackgroundSnapshotFile file = disk.createInBackground(directory.toString(), name, listener);
            blocksOf(version).forEach(block -> file.add(Unpooled.wrappedBuffer(block)));
            file.commit();
            worker.run();
        }

        void cutPower() {
            for (Map<Path, String> files : volume.crashStates()) {
                assertThat(files.getOrDefault(directory.resolve(NAME), VERSIONS.getFirst()))
                        .as("after call %d", calls)
                        .isIn(VERSIONS.subList(reported, VERSIONS.size()));
            }
        }
    }

    private static List<byte[]> blocksOf(int version) {
        String text = VERSIONS.get(version);
        return List.of(Ascii.bytes(text.substring(0, 4)), Ascii.bytes(text.substring(4)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_disk_failure_at_any_step_leaves_a_complete_rdb_no_older_than_the_last_successful_save(boolean isReceived)
            throws IOException {
        Scenario undisturbed = new Scenario(0).execute(isReceived);
        assertThat(undisturbed.reported).isEqualTo(VERSIONS.size() - 1);

        for (int call = 1; call <= undisturbed.calls; call++) {
            assertThat(new Scenario(call).execute(isReceived).failures)
                    .as("call %d is refused", call)
                    .isOne();
        }
    }
}
