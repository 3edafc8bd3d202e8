package io.redisreplicaset.datanode.engine.aof;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs an AOF through its life cycle, with a crash before each file system call and with each call failing in turn.
/// `-Daof.all=true` combines every failure with every crash.
final class AofCrashTest {
    @TempDir
    Path root = Path.of("");

    private final Map<Map<Path, String>, Found> known = new HashMap<>();

    private record Found(long count, long offset, boolean isKnownComplete) {}

    /// Increments counters across a first start, AOF rewrites and a full sync.
    private final class Scenario {
        final Path directory = Files.createTempDirectory(root, "life");
        final AofNode node = new AofNode(directory, true);
        final Map<Long, Long> countAt = new HashMap<>(Map.of(0L, 0L));
        final List<ClientUnderTest> writers = new ArrayList<>();
        long answered;
        int calls;
        boolean isDiskFixed;

        /// @param refused the number of the call that fails, or 0
        Scenario(int refused, boolean crashesEverywhere) throws IOException {
            node.volume.refuses = _ -> {
                if (crashesEverywhere) {
                    crash();
                }
                return !isDiskFixed && ++calls == refused;
            };
        }

        void live() {
            if (node.started().isServing) {
                count();
                whileBaseIsWritten(() -> node.client.send("BGREWRITEAOF"));
                whileBaseIsWritten(node.file::dataIsReplaced);
                isDiskFixed = true;
                node.advanceTime(10_000);
                count();
                assertThat(answered).as(node.log()).isEqualTo(countAt.size() - 1);
            }
            crash();
            node.end();
        }

        void whileBaseIsWritten(Runnable cause) {
            node.snapshotRunner.hangs = true;
            cause.run();
            count();
            count();
            node.snapshotRunner.hangs = false;
            node.advanceTime(1000);
            count();
        }

        void count() {
            ClientUnderTest writer = node.node.client();
            writers.add(writer);
            recordReplies(writer.sendPipeline("MULTI", "INCR a", "INCR b", "EXEC"));
            countAt.putIfAbsent(node.offset(), (long) countAt.size());
            node.runUntilIdle();
            writers.forEach(each -> recordReplies(each.received()));
        }

        void recordReplies(String replies) {
            Matcher count = Pattern.compile(":(\\d+)]").matcher(replies);
            if (count.find()) {
                answered = Math.max(answered, Long.parseLong(count.group(1)));
            }
        }

        void crash() {
            writers.forEach(each -> recordReplies(each.received()));
            for (Map<Path, String> files : node.volume.crashStates()) {
                Map<Path, String> relative = within(directory, files);
                Found found = known.computeIfAbsent(relative, AofCrashTest.this::restartOn);
                assertThat(found.count)
                        .as("after call %d: %s", calls, relative)
                        .isGreaterThanOrEqualTo(answered)
                        .isEqualTo(countAt.get(found.offset));
                assertThat(found.offset).isGreaterThanOrEqualTo(node.storedOffset);
                assertThat(found.isKnownComplete || answered == 0).isTrue();
            }
        }
    }

    /// Makes the paths relative and empties temporary files. Startup never reads those, so fewer distinct directory
    /// states need a restart.
    private static Map<Path, String> within(Path directory, Map<Path, String> files) {
        Map<Path, String> relative = new HashMap<>();
        files.forEach((path, text) ->
                relative.put(directory.relativize(path), path.toString().contains("/temp-") ? "" : text));
        return relative;
    }

    private Path directoryWith(Map<Path, String> files) throws IOException {
        Path directory = Files.createTempDirectory(root, "crash");
        for (Map.Entry<Path, String> file : files.entrySet()) {
            Path path = directory.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue(), StandardCharsets.ISO_8859_1);
        }
        return directory;
    }

    private Found restartOn(Map<Path, String> files, String... configuration) {
        try {
            Path directory = directoryWith(files);
            Files.createDirectories(directory.resolve("appendonlydir"));
            AofNode again = AofNode.member(directory, configuration);
            assertThat(again.isServing).as("%s on %s", again.log(), files).isTrue();
            long offset = again.offset();
            String next = again.ask("INCR a");
            assertThat(again.ask("INCR b")).isEqualTo(next);
            again.end();
            return new Found(Long.parseLong(next.substring(1)) - 1, offset, again.start.isKnownComplete());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void a_crash_at_any_disk_operation_loses_no_acknowledged_write() throws IOException {
        Scenario life = new Scenario(0, true);

        life.live();

        assertThat(life.answered).isEqualTo(8);
        System.out.println(life.calls + " calls, " + known.size() + " different folders");
    }

    @Test
    void with_everysec_a_power_failure_loses_at_most_one_second_of_writes() throws IOException {
        int writesASecond = 4;
        Path directory = Files.createTempDirectory(root, "life");
        AofNode node = AofNode.member(directory, "appendfsync everysec");
        long maxLost = 0;

        for (int answered = 1; answered <= 3 * writesASecond; answered++) {
            assertThat(node.client.sendPipeline("MULTI", "INCR a", "INCR b", "EXEC"))
                    .contains(":" + answered + "]");
            node.advanceTime(1000 / writesASecond);
            for (Map<Path, String> files : node.volume.crashStates()) {
                Found found = known.computeIfAbsent(within(directory, files), this::restartOn);
                maxLost = Math.max(maxLost, answered - found.count);
            }
        }

        assertThat(maxLost).isPositive().isLessThanOrEqualTo(writesASecond);
        node.end();
    }

    @Test
    void the_node_recovers_from_any_failed_disk_operation_without_data_loss() throws IOException {
        Scenario undisturbed = new Scenario(0, false);
        undisturbed.live();

        for (int call = 1; call <= undisturbed.calls; call++) {
            new Scenario(call, Boolean.getBoolean("aof.all")).live();
        }
        System.out.println(known.size() + " different folders");
    }

    // ------------------------------------------------------------------ file changes during startup

    /// Returns every directory state that a crash can leave during startup on these files: before each file system
    /// call and at the end, also when any one call fails.
    ///
    /// @param requiredCall a file system call that must occur, to prove that startup took the path under test
    private Set<Map<Path, String>> remainsOfStart(Map<Path, String> files, String requiredCall, String... configuration)
            throws IOException {
        Set<Map<Path, String>> remains = new HashSet<>();
        List<String> undisturbed = start(files, 0, remains, configuration);
        assertThat(undisturbed).contains(requiredCall);
        for (int call = 1; call <= undisturbed.size(); call++) {
            List<String> _ = start(files, call, remains, configuration);
        }
        return remains;
    }

    /// @param refused the number of the call that fails, or 0
    /// @return the calls
    private List<String> start(
            Map<Path, String> files, int refused, Set<Map<Path, String>> remains, String... configuration)
            throws IOException {
        Path directory = directoryWith(files);
        AofNode node = new AofNode(directory, true, configuration);
        Runnable crash = () -> node.volume.crashStates().forEach(left -> remains.add(within(directory, left)));
        List<String> calls = new ArrayList<>();
        node.volume.adopt(directory);
        node.volume.refuses = call -> {
            crash.run();
            calls.add(call);
            return calls.size() == refused;
        };
        assertThat(node.started().isServing || refused > 0).as(node.log()).isTrue();
        crash.run();
        node.end();
        return calls;
    }

    /// Returns the files of a member that has incremented its counters twice and exited.
    private Map<Path, String> countedToTwo() throws IOException {
        Path directory = Files.createTempDirectory(root, "life");
        AofNode node = AofNode.member(directory);
        for (int i = 0; i < 2; i++) {
            node.client.sendPipeline("MULTI", "INCR a", "INCR b", "EXEC");
            node.runUntilIdle();
        }
        node.end();
        assertThat(node.volume.crashStates()).hasSize(1);
        return within(directory, node.volume.crashStates().iterator().next());
    }

    @Test
    void a_legacy_single_file_aof_survives_a_crash_at_any_point_of_its_upgrade() throws IOException {
        String commands = "*2\r\n$4\r\nINCR\r\n$1\r\na\r\n*2\r\n$4\r\nINCR\r\n$1\r\nb\r\n";

        assertThat(remainsOfStart(Map.of(Path.of("appendonly.aof"), commands), "makeFolder"))
                .allSatisfy(left -> assertThat(restartOn(left).count).isOne());
    }

    @ParameterizedTest
    @ValueSource(strings = {"appendonly no", "appendonly yes"})
    void a_crash_while_converting_the_aof_to_an_rdb_file_loses_neither_data_nor_offset(String nextStart)
            throws IOException {
        Map<Path, String> files = countedToTwo();
        long offset = restartOn(files).offset;

        assertThat(remainsOfStart(files, "remove", "appendonly no"))
                .allSatisfy(left -> assertThat(restartOn(left, nextStart))
                        .extracting(Found::count, Found::offset)
                        .containsExactly(2L, offset));
    }

    @Test
    void a_crash_while_truncating_a_torn_tail_loses_only_that_tail() throws IOException {
        Map<Path, String> files = countedToTwo();
        files.compute(
                Path.of("appendonlydir/appendonly.aof.1.incr.aof"),
                (_, whole) -> whole.substring(0, whole.lastIndexOf("EXEC")));
        Found sound = restartOn(files);
        assertThat(sound).extracting(Found::count, Found::isKnownComplete).containsExactly(1L, true);

        assertThat(remainsOfStart(files, "truncate"))
                .allSatisfy(left -> assertThat(restartOn(left)).isEqualTo(sound));
    }
}
