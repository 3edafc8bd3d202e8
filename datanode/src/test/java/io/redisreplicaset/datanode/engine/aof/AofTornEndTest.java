package io.redisreplicaset.datanode.engine.aof;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests that a torn last write in the AOF is not mistaken for corruption, and the reverse.
final class AofTornEndTest {
    private static final int SECTOR = 512;
    private static final String LONG = "x".repeat(3 * SECTOR);

    @TempDir
    Path directory = Path.of("");

    private Path increment() {
        return directory.resolve("appendonlydir/appendonly.aof.1.incr.aof");
    }

    /// @return the content of the incremental AOF file after the write
    private byte[] write(AofNode node, String... commands) throws IOException {
        node.client.sendPipeline(commands);
        node.advanceTime(2);
        return Files.readAllBytes(increment());
    }

    private void startsWithFirstWrite(byte[] bytes, boolean isKnownComplete) throws IOException {
        Files.write(increment(), bytes);
        AofNode again = AofNode.member(directory);
        assertThat(again.ask("MGET a b")).as(again.log()).startsWith("[\"1\", ").doesNotContain("x");
        assertThat(again.start.isKnownComplete()).isEqualTo(isKnownComplete);
        again.end();
    }

    private void isRefused(byte[] bytes, String... configuration) throws IOException {
        Files.write(increment(), bytes);
        AofNode again = AofNode.member(directory, configuration);
        assertThat(again.hasExited).as(again.log()).isTrue();
        assertThat(increment()).hasBinaryContent(bytes);
        again.end();
    }

    /// Returns a copy that is zeroed from `from` to the end of that sector.
    private static byte[] blank(byte[] whole, int from) {
        byte[] bytes = whole.clone();
        Arrays.fill(bytes, from, Math.min(bytes.length, nextSector(from)), (byte) 0);
        return bytes;
    }

    private static int nextSector(int offset) {
        return (offset / SECTOR + 1) * SECTOR;
    }

    @Test
    void a_truncated_last_write_is_discarded_even_if_its_value_looks_like_a_commit_record() throws IOException {
        AofNode node = AofNode.member(directory);
        write(node, "INCR a");
        byte[] whole = write(node, "SET b x\r\n#RRS-AT:1\r\n" + LONG);

        startsWithFirstWrite(Arrays.copyOf(whole, whole.length - SECTOR), true);
    }

    @Test
    void a_last_write_with_any_missing_sectors_is_discarded() throws IOException {
        AofNode node = AofNode.member(directory);
        int sound = write(node, "INCR a").length;
        byte[] whole = write(node, "INCR a", "SET b " + LONG, "RENAME b " + LONG.substring(SECTOR), "INCR a");
        int first = sound / SECTOR;
        int sectors = (whole.length - 1) / SECTOR - first + 1;

        for (int missing = 1; missing < 1 << sectors; missing++) {
            byte[] bytes = whole;
            for (int i = 0; i < sectors; i++) {
                bytes = ((missing >> i) & 1) == 0 ? bytes : blank(bytes, Math.max(sound, (first + i) * SECTOR));
            }
            startsWithFirstWrite(bytes, true);
        }
        isRefused(blank(whole, sound), "aof-load-truncated no");
    }

    @Test
    void a_torn_last_write_is_discarded_even_if_the_damage_makes_one_of_its_commands_fail() throws IOException {
        AofNode node = AofNode.member(directory);
        int sound = write(node, "INCR a").length;
        byte[] whole = write(node, "SET " + LONG + " x", "RENAME " + LONG + " b");

        startsWithFirstWrite(blank(whole, nextSector(sound) + SECTOR), true);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_zeroed_sector_fails_startup_if_a_later_record_proves_that_the_sector_was_fsynced(boolean isFirstSector)
            throws IOException {
        AofNode node = new AofNode(directory, true, "appendfsync everysec");
        node.coversAllAcks = false;
        int sound = write(node.started(), "INCR a").length;
        write(node, "SET b " + LONG);
        byte[] beforeSync = write(node, "INCR a");
        node.advanceTime(1000);
        byte[] afterSync = write(node, "INCR a");
        int hole = isFirstSector ? sound : nextSector(sound);

        startsWithFirstWrite(blank(beforeSync, hole), false);
        isRefused(blank(afterSync, hole));
    }

    @Test
    void a_zeroed_sector_inside_an_acknowledged_write_fails_startup() throws IOException {
        AofNode node = AofNode.member(directory);
        int acked = write(node, "SET b " + LONG).length;

        isRefused(blank(write(node, "SET b " + LONG), nextSector(acked) - SECTOR));
    }

    @Test
    void a_flipped_bit_fails_startup_even_if_the_value_contains_whole_sectors_of_zeros() throws IOException {
        AofNode node = AofNode.member(directory);
        int sound = write(node, "INCR a").length;
        byte[] whole = write(node, "SET b x" + "\0".repeat(3 * SECTOR) + "x");

        for (int at = sound; at < whole.length; at++) {
            if (whole[at] != 0) {
                byte[] bytes = whole.clone();
                bytes[at] ^= (byte) Integer.lowestOneBit(bytes[at]);
                isRefused(bytes);
            }
        }
    }
}
