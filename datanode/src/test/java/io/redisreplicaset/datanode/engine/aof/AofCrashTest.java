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
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One life of an append-only file, with a crash before each call to the file system, and with each call refused.
/// `-Daof.all=true` tries every crash after every refusal.
final class AofCrashTest {
    @TempDir
    Path root = Path.of("");

    private final Map<Map<Path, String>, Found> known = new HashMap<>();

    private record Found(long count, long offset, boolean isVouchedFor) {}

    /// Counts up through a first start, rewrites and a full sync.
    private final class Life {
        final Path folder = Files.createTempDirectory(root, "life");
        final AofNode node = new AofNode(folder, true);
        final Map<Long, Long> countAt = new HashMap<>(Map.of(0L, 0L));
        final List<ClientUnderTest> writers = new ArrayList<>();
        long answered;
        int calls;
        boolean isMended;

        /// @param refused the number of the call that fails, or 0
        Life(int refused, boolean crashesEverywhere) throws IOException {
            node.volume.refuses = _ -> {
                if (crashesEverywhere) {
                    crash();
                }
                return !isMended && ++calls == refused;
            };
        }

        void live() {
            if (node.started().isServing) {
                count();
                whileBaseIsWritten(() -> node.client.send("BGREWRITEAOF"));
                whileBaseIsWritten(node.file::dataIsReplaced);
                isMended = true;
                node.pass(10_000);
                count();
                assertThat(answered).as(node.log()).isEqualTo(countAt.size() - 1);
            }
            crash();
            node.end();
        }

        void whileBaseIsWritten(Runnable cause) {
            node.walker.hangs = true;
            cause.run();
            count();
            count();
            node.walker.hangs = false;
            node.pass(1000);
            count();
        }

        void count() {
            ClientUnderTest writer = node.node.client();
            writers.add(writer);
            hear(writer.sendTogether("MULTI", "INCR a", "INCR b", "EXEC"));
            countAt.putIfAbsent(node.offset(), (long) countAt.size());
            node.settle();
            writers.forEach(each -> hear(each.received()));
        }

        void hear(String replies) {
            Matcher count = Pattern.compile(":(\\d+)]").matcher(replies);
            if (count.find()) {
                answered = Math.max(answered, Long.parseLong(count.group(1)));
            }
        }

        void crash() {
            writers.forEach(each -> hear(each.received()));
            for (Map<Path, String> files : node.volume.remains()) {
                Map<Path, String> relative = within(folder, files);
                Found found = known.computeIfAbsent(relative, AofCrashTest.this::restartOn);
                assertThat(found.count)
                        .as("after call %d: %s", calls, relative)
                        .isGreaterThanOrEqualTo(answered)
                        .isEqualTo(countAt.get(found.offset));
                assertThat(found.offset).isGreaterThanOrEqualTo(node.storedOffset);
                assertThat(found.isVouchedFor || answered == 0).isTrue();
            }
        }
    }

    /// Temporary files lose their content: no start reads it, and so fewer folders differ.
    private static Map<Path, String> within(Path folder, Map<Path, String> files) {
        Map<Path, String> relative = new HashMap<>();
        files.forEach((path, text) ->
                relative.put(folder.relativize(path), path.toString().contains("/temp-") ? "" : text));
        return relative;
    }

    private Found restartOn(Map<Path, String> files) {
        try {
            Path folder = Files.createTempDirectory(root, "crash");
            Files.createDirectory(folder.resolve("appendonlydir"));
            for (Map.Entry<Path, String> file : files.entrySet()) {
                Files.writeString(folder.resolve(file.getKey()), file.getValue(), StandardCharsets.ISO_8859_1);
            }
            AofNode again = AofNode.member(folder);
            assertThat(again.isServing).as("%s on %s", again.log(), files).isTrue();
            long offset = again.offset();
            String next = again.ask("INCR a");
            assertThat(again.ask("INCR b")).isEqualTo(next);
            again.end();
            return new Found(Long.parseLong(next.substring(1)) - 1, offset, again.start.isVouchedFor());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void a_crash_at_any_call_loses_nothing_that_was_answered_or_acked() throws IOException {
        Life life = new Life(0, true);

        life.live();

        assertThat(life.answered).isEqualTo(8);
        System.out.println(life.calls + " calls, " + known.size() + " different folders");
    }

    @Test
    void with_everysec_a_power_cut_takes_at_most_the_last_second() throws IOException {
        int writesASecond = 4;
        Path folder = Files.createTempDirectory(root, "life");
        AofNode node = AofNode.member(folder, "appendfsync everysec");
        long mostLost = 0;

        for (int answered = 1; answered <= 3 * writesASecond; answered++) {
            assertThat(node.client.sendTogether("MULTI", "INCR a", "INCR b", "EXEC"))
                    .contains(":" + answered + "]");
            node.pass(1000 / writesASecond);
            for (Map<Path, String> files : node.volume.remains()) {
                Found found = known.computeIfAbsent(within(folder, files), this::restartOn);
                mostLost = Math.max(mostLost, answered - found.count);
            }
        }

        assertThat(mostLost).isPositive().isLessThanOrEqualTo(writesASecond);
        node.end();
    }

    @Test
    void after_any_refused_call_the_node_writes_again_and_has_lost_nothing() throws IOException {
        Life undisturbed = new Life(0, false);
        undisturbed.live();

        for (int call = 1; call <= undisturbed.calls; call++) {
            new Life(call, Boolean.getBoolean("aof.all")).live();
        }
        System.out.println(known.size() + " different folders");
    }
}
