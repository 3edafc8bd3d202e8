package io.redisreplicaset.datanode.engine.aof;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.port.ReplicationPosition;
import io.redisreplicaset.datanode.persistence.aof.AofCommitRecord;
import io.redisreplicaset.datanode.persistence.aof.AofCommitWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a data node takes a replication position from its AOF only if no earlier file lacks writes.
final class AofContinuityTest {
    @TempDir
    Path directory = Path.of("");

    /// Leaves base 2, and increments 2 and 3 of an unfinished rewrite. Base 1 and increment 1 stay, but are not loaded.
    private AofNode withThreeFiles() {
        AofNode node = AofNode.member(directory, "aof-disable-auto-gc yes");
        node.ask("SET a 1");
        node.ask("BGREWRITEAOF");
        node.ask("SET b 2");
        node.ask("SET c 3");
        node.snapshotRunner.hangs = true;
        node.ask("BGREWRITEAOF");
        node.ask("SET d 4");
        return node;
    }

    private void assertMemberExits(String why) {
        AofNode again = AofNode.member(directory);
        assertThat(again.hasExited).as("%s: %s", why, again.log()).isTrue();
        assertThat(again.loaded.position()).isEmpty();
        assertThat(again.part("damaged")).exists();
        again.end();
    }

    @Test
    void an_aof_with_an_unfinished_rewrite_keeps_its_position() {
        long offset = withThreeFiles().offset();

        AofNode again = AofNode.member(directory);

        assertThat(again.ask("DBSIZE")).isEqualTo(":4");
        assertThat(again.loaded.position().map(ReplicationPosition::offset)).contains(offset);
        assertThat(again.start.isKnownComplete()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.base.rdb", "2.incr.aof"})
    void a_member_exits_if_an_earlier_file_is_truncated_at_any_byte(String name) throws IOException {
        Path file = withThreeFiles().part(name);
        byte[] whole = Files.readAllBytes(file);

        for (int length = 0; length < whole.length; length++) {
            // Each start takes some milliseconds, so the lengths within a line are only sampled.
            if (length == 0 || whole[length - 1] == '\n' || length % 50 == 1) {
                Files.write(file, Arrays.copyOf(whole, length));
                assertMemberExits("cut at " + length);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.base.rdb 2.base.rdb", "1.incr.aof 2.incr.aof", "2.incr.aof 3.incr.aof"})
    void a_member_exits_if_a_file_is_replaced_by_an_older_one(String names) throws IOException {
        AofNode first = withThreeFiles();
        List<String> files = List.of(names.split(" "));

        Files.copy(first.part(files.getFirst()), first.part(files.getLast()), StandardCopyOption.REPLACE_EXISTING);

        assertMemberExits(names);
    }

    @Test
    void a_member_exits_if_its_base_is_newer_than_the_increment() throws IOException {
        AofNode first = AofNode.member(directory);
        first.ask("INCR a");
        first.ask("SET b 1");
        byte[] older = Files.readAllBytes(first.part("1.incr.aof"));
        first.ask("BGREWRITEAOF");

        Files.write(first.part("2.incr.aof"), older);

        assertMemberExits("INCR would run twice");
    }

    @Test
    void a_member_claims_no_position_if_a_later_base_has_none() throws IOException {
        replaceLaterBaseByOneWithoutPosition();

        AofNode again = AofNode.member(directory);
        assertThat(again.hasExited).isFalse();
        assertThat(again.loaded.position()).isEmpty();
        assertThat(again.loaded.marker()).isEmpty();
        assertThat(again.start.isKnownComplete()).isFalse();
    }

    /// Without a position the member wins no election, and a full sync would replace what may be the only copy.
    @Test
    void files_that_prove_no_position_are_kept_once_and_outlive_a_rewrite() throws IOException {
        byte[] base = replaceLaterBaseByOneWithoutPosition();

        AofNode.member(directory).end();
        AofNode again = AofNode.member(directory);
        again.ask("BGREWRITEAOF");

        assertThat(again.log()).contains("may be another server's", "Kept the files in displaced-0-0.aof");
        assertThat(again.part("2.base.rdb")).doesNotExist();
        assertThat(directory.resolve("displaced-0-0.aof/appendonly.aof.2.base.rdb"))
                .hasBinaryContent(base);
        assertThat(directory.resolve("displaced-0-0.aof/appendonly.aof.2.incr.aof"))
                .content()
                .contains("unique");
        assertThat(directory.resolve("displaced-0-1.aof")).doesNotExist();
    }

    @Test
    void a_standalone_server_warns_of_such_a_base_and_keeps_no_copy() throws IOException {
        replaceLaterBaseByOneWithoutPosition();

        AofNode standalone = AofNode.standalone(directory);

        assertThat(standalone.log()).contains("appendonly.aof.2.base.rdb has no replication offset");
        assertThat(directory.resolve("displaced-0-0.aof")).doesNotExist();
    }

    /// Returns that base.
    private byte[] replaceLaterBaseByOneWithoutPosition() throws IOException {
        byte[] withoutPosition =
                Files.readAllBytes(AofNode.standalone(directory).part("1.base.rdb"));
        AofNode first = AofNode.member(directory);
        first.ask("SET a " + "v".repeat(5_000));
        first.ask("BGREWRITEAOF");
        first.ask("SET b unique");
        Files.write(first.part("2.base.rdb"), withoutPosition);
        return withoutPosition;
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.base.rdb", "2.incr.aof"})
    void a_member_exits_if_the_manifest_omits_an_earlier_file(String name) throws IOException {
        Path manifest = withThreeFiles().part("manifest");

        Files.write(
                manifest,
                Files.readAllLines(manifest).stream()
                        .filter(line -> !line.contains(name))
                        .toList());

        assertMemberExits(name);
    }

    @Test
    void a_member_whose_last_file_is_emptied_has_the_earlier_position_and_may_lack_writes() throws IOException {
        Files.write(withThreeFiles().part("3.incr.aof"), new byte[0]);

        AofNode again = AofNode.member(directory);

        assertThat(again.ask("DBSIZE")).isEqualTo(":3");
        assertThat(again.loaded.position()).isPresent();
        assertThat(again.start.isKnownComplete()).isFalse();
        assertThat(AofNode.member(directory).ask("DBSIZE")).isEqualTo(":3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.base.rdb", "2.incr.aof"})
    void a_standalone_server_loads_the_rest_without_a_position_if_an_earlier_file_is_emptied(String name)
            throws IOException {
        Files.write(withThreeFiles().part(name), new byte[0]);

        AofNode again = AofNode.standalone(directory);

        assertThat(again.ask("GET d")).isEqualTo("\"4\"");
        assertThat(again.loaded.position()).isEmpty();
        assertThat(again.log()).contains("does not continue the files before it");
    }

    @Test
    void a_member_exits_if_the_base_of_a_restored_archive_is_emptied() throws IOException {
        AofNode first = AofNode.standalone(directory);
        first.ask("SET a 1");
        appendCommitRecord(first.part("1.incr.aof"));
        assertThat(AofNode.member(directory).loaded.position()).isPresent();

        Files.write(first.part("1.base.rdb"), new byte[0]);

        assertMemberExits("the increment begins with commands");
    }

    @Test
    void an_empty_base_of_commands_is_no_damage() throws IOException {
        AofNode first = AofNode.standalone(directory, "aof-use-rdb-preamble no");
        assertThat(first.part("1.base.aof")).isEmptyFile();
        appendCommitRecord(first.part("1.incr.aof"));

        assertThat(AofNode.standalone(directory).loaded.position()).isPresent();
        assertThat(AofNode.member(directory).loaded.position()).isPresent();
    }

    private static void appendCommitRecord(Path increment) throws IOException {
        var at = new AofCommitRecord("b".repeat(40), 500, 0, "", false);
        try (FileChannel file = FileChannel.open(increment, StandardOpenOption.APPEND)) {
            for (ByteBuffer piece : AofCommitWriter.wrapCommands(null, List.of(), at, file.size(), 0)) {
                int _ = file.write(piece);
            }
        }
    }

    @Test
    void an_emptied_snapshot_fails_startup() throws IOException {
        Files.createFile(directory.resolve("dump.rdb"));

        assertThat(AofNode.member(directory, "appendonly no").hasExited).isTrue();
    }
}
