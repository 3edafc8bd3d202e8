package io.redisreplicaset.datanode.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.redisreplicaset.datanode.persistence.rdb.RdbReader.Progress;
import io.redisreplicaset.testing.TestSeed;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RdbReaderTest {
    @Test
    void reads_every_redis_string_encoding() throws RdbFormatException {
        ReadSnapshot read = ReadSnapshot.of(ReadSnapshot.file("strings.rdb"));

        assertThat(read.entries).hasSize(24);
        assertThat(read.valueOf("int8")).isEqualTo("-128");
        assertThat(read.valueOf("int8max")).isEqualTo("127");
        assertThat(read.valueOf("int16")).isEqualTo("-32768");
        assertThat(read.valueOf("int16max")).isEqualTo("32767");
        assertThat(read.valueOf("int32")).isEqualTo("-2147483648");
        assertThat(read.valueOf("int32max")).isEqualTo("2147483647");
        assertThat(read.valueOf("int64")).isEqualTo("9223372036854775807");
        assertThat(read.valueOf("int64min")).isEqualTo("-9223372036854775808");
        assertThat(read.valueOf("notint")).isEqualTo("007");
        assertThat(read.valueOf("plus")).isEqualTo("+1");
        assertThat(read.valueOf("empty")).isEmpty();
        assertThat(read.valueOf("12345")).isEqualTo("the key is a number");
        assertThat(read.valueOf("lzf-run")).isEqualTo("a".repeat(1000));
        assertThat(read.valueOf("lzf-text")).isEqualTo("the quick brown fox jumps over the lazy dog, ".repeat(40));
        assertThat(read.valueOf("lzf-key-" + "k".repeat(100))).isEqualTo("v");
        assertThat(read.valueOf("len14")).hasSize(1000);
        assertThat(read.valueOf("len32")).hasSize(20000);
        assertThat(read.found(3, "in3").value()).isEqualTo("three");
        assertThat(read.found(15, "in15").value()).isEqualTo("fifteen");
        assertThat(read.found(0, "expires").expireAtMillis()).isEqualTo(4102444800123L);
        assertThat(read.found(0, "short").expireAtMillis()).isEqualTo(RdbVisitor.NEVER);
        assertThat(read.aux).containsEntry("redis-ver", "7.0.15").containsEntry("redis-bits", "64");
        assertThat(read.events).contains("database 0", "sizes 22 1", "database 3", "sizes 1 0", "database 15");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 7, 64, 1000, 16384})
    void the_result_is_independent_of_the_chunk_size(int pieceBytes) throws RdbFormatException {
        byte[] file = ReadSnapshot.file("strings.rdb");
        assertThat(ReadSnapshot.inPieces(file, pieceBytes).entries).isEqualTo(ReadSnapshot.of(file).entries);
    }

    @Test
    void rejects_a_file_truncated_at_any_byte() {
        byte[] file = ReadSnapshot.file("strings.rdb");
        for (int length = 0; length < file.length; length++) {
            byte[] cut = Arrays.copyOf(file, length);
            RdbFormatException refused = catchThrowableOfType(RdbFormatException.class, () -> ReadSnapshot.of(cut));
            assertThat(refused).as("cut at %d", length).isNotNull();
            assertThat(refused.offset()).isBetween(0L, (long) length);
            assertThat(refused.got()).isEqualTo("the end");
        }
    }

    @Test
    void refuses_a_file_with_any_bit_flipped() {
        byte[] file = ReadSnapshot.file("lru.rdb");
        for (int at = 0; at < file.length; at++) {
            for (int bit = 0; bit < 8; bit++) {
                byte[] damaged = file.clone();
                damaged[at] ^= (byte) (1 << bit);
                assertThatThrownBy(() -> ReadSnapshot.of(damaged))
                        .as("bit %d of byte %d", bit, at)
                        .isInstanceOf(RdbFormatException.class);
            }
        }
    }

    @Test
    void random_input_throws_only_a_format_exception() {
        long seed = TestSeed.next();
        Random random = new Random(seed);
        byte[] magic = "REDIS0010".getBytes(java.nio.charset.StandardCharsets.US_ASCII);
        for (int i = 0; i < 20_000; i++) {
            byte[] noise = new byte[magic.length + random.nextInt(100)];
            random.nextBytes(noise);
            System.arraycopy(magic, 0, noise, 0, magic.length);
            try {
                ReadSnapshot.inPieces(noise, 1 + random.nextInt(noise.length));
            } catch (RdbFormatException refused) {
                assertThat(refused.offset()).as("seed %d", seed).isBetween(0L, (long) noise.length);
            }
        }
    }

    @Test
    void does_not_consume_bytes_after_the_end_of_the_rdb() throws RdbFormatException {
        byte[] file = ReadSnapshot.file("lru.rdb");
        byte[] more = Arrays.copyOf(file, file.length + 40);
        RdbReader reader = new RdbReader(new ReadSnapshot(), true);
        assertThat(reader.readAll(more, 0, more.length)).isEqualTo(Progress.OVER);
        assertThat(reader.offset()).isEqualTo(file.length);
    }

    @Test
    void reads_a_list_of_many_listpacks() throws RdbFormatException {
        assertThat(ReadSnapshot.of(ReadSnapshot.file("list.rdb")).valueOf("mylist"))
                .startsWith("LIST [");
    }

    @Test
    void the_error_for_an_unsupported_value_names_its_key_and_type() {
        assertThatThrownBy(() -> ReadSnapshot.of(bytes("524544495330303131 fe00 17 0468617368 00")))
                .isInstanceOf(RdbFormatException.class)
                .hasMessageContaining("key 'hash' of database 0, a hash with fields that expire (type 23)")
                .hasMessageContaining("strings");
    }

    @Test
    void reads_a_function_library_in_chunks_of_any_size() throws RdbFormatException {
        byte[] file = ReadSnapshot.file("function.rdb");
        for (int pieceBytes : new int[] {1, 7, file.length}) {
            assertThat(ReadSnapshot.inPieces(file, pieceBytes).events.getFirst())
                    .startsWith("library #!lua name=mylib\n");
        }
    }

    @Test
    void skips_lru_and_lfu_metadata() throws RdbFormatException {
        assertThat(ReadSnapshot.of(ReadSnapshot.file("lru.rdb")).valueOf("a")).isEqualTo("1");
        assertThat(ReadSnapshot.of(ReadSnapshot.file("lfu.rdb")).valueOf("b")).isEqualTo("1");
    }

    @Test
    void reads_an_expiry_time_in_seconds() throws RdbFormatException {
        // RDB version 3 has no checksum.
        ReadSnapshot read = ReadSnapshot.of(bytes("5245444953 30303033 FE00 FD 00000060 00 01 6B 01 76 FF"));
        assertThat(read.found(0, "k").expireAtMillis()).isEqualTo(0x60000000L * 1000);
    }

    @Test
    void reads_lengths_of_32_and_64_bits() throws RdbFormatException {
        ReadSnapshot read = ReadSnapshot.of(
                bytes("5245444953 30303130 FE00 00 8000000001 6B 810000000000000002 7676 FF 0000000000000000"));
        assertThat(read.valueOf("k")).isEqualTo("vv");
    }

    @Test
    void a_zero_checksum_disables_verification() throws RdbFormatException {
        assertThat(ReadSnapshot.of(bytes("5245444953 30303130 FF 0000000000000000")).entries)
                .isEmpty();
    }

    @Test
    void a_checksum_error_reports_the_expected_and_actual_value() {
        assertThatThrownBy(() -> ReadSnapshot.of(bytes("5245444953 30303130 FF 0100000000000000")))
                .isInstanceOf(RdbFormatException.class)
                .hasMessageContaining("offset 10: expected checksum ")
                .hasMessageContaining("got 1: CRC error, the bytes before it are damaged");
    }

    @Test
    void ignores_a_wrong_checksum_if_verification_is_off() throws RdbFormatException {
        byte[] file = bytes("5245444953 30303130 FF 0100000000000000");
        assertThat(new RdbReader(new ReadSnapshot(), false).readAll(file, 0, file.length))
                .isEqualTo(Progress.OVER);
    }

    @Test
    void skips_redis_8_cluster_slot_info() throws RdbFormatException {
        ReadSnapshot read =
                ReadSnapshot.of(bytes("5245444953 30303132 FE00 F4 4064 05 01 00 01 6B 01 76 FF 0000000000000000"));
        assertThat(read.valueOf("k")).isEqualTo("v");
    }

    @Test
    void skips_module_aux_data() throws RdbFormatException {
        // Module ID of "ReJSON-RL" version 3, `when` = 1, one value of each module opcode, then the EOF opcode.
        ReadSnapshot read = ReadSnapshot.of(bytes("5245444953 30303130 F7 81" + moduleId("ReJSON-RL", 3)
                + " 02 01  01 05  02 06  03 00000000  04 0000000000000000  05 02 6162  00"
                + " FE00 00 01 6B 01 76 FF 0000000000000000"));
        assertThat(read.events).contains("skipped auxiliary data of module 'ReJSON-RL'");
        assertThat(read.valueOf("k")).isEqualTo("v");
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-8.6.rdb", "redis-8.8.rdb"})
    void reads_redis_8_streams_without_skipping_any_of_their_data(String name) throws RdbFormatException {
        assertThat(ReadSnapshot.inPieces(ReadSnapshot.file(name), 1).events)
                .contains("stream plain", "stream jobs", "stream once")
                .noneMatch(event -> event.startsWith("skipped"));
    }

    @Test
    void keeps_a_key_and_its_ttl_without_its_module_metadata() throws RdbFormatException {
        ReadSnapshot read = ReadSnapshot.of(bytes("5245444953 30303133 FE00 FC 0100000000000000"
                + " F3 02 01414141 0205 00 01424242 050178 00  00 016B 0176  00 016C 0176 FF 0000000000000000"));
        assertThat(read.found(0, "k")).isEqualTo(new ReadSnapshot.Found("v", 1));
        assertThat(read.events)
                .containsExactly(
                        "database 0",
                        "skipped key metadata of module class 'QUFB'",
                        "skipped key metadata of module class 'QkJC'",
                        "entry",
                        "entry");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "524544495330303134 1C 016B; an array, but arrays are not supported (type 28)",
                "524544495330303134 07 016B 81BDE72DA2BB1EB400; a module value of 'vectorset', but vector sets are not supported (type 7)",
                "524544495330303134 1D 016B; an unknown kind of value (type 29)",
                "56414C4B4559303830 1A 016B; an unknown kind of value (type 26)"
            })
    void the_error_for_a_newer_value_type_names_its_key(String hex, String type) {
        assertThatThrownBy(() -> ReadSnapshot.of(bytes(hex))).hasMessageEndingWith("key 'k' of database 0, " + type);
    }

    @Test
    void reads_an_rdb_file_with_the_valkey_9_header() throws RdbFormatException {
        assertThat(ReadSnapshot.of(bytes("56414C4B4559303830 FE00 00 01 6B 01 76 FF 0000000000000000"))
                        .valueOf("k"))
                .isEqualTo("v");
    }

    @ParameterizedTest
    @ValueSource(strings = {"REDIS0000", "REDIS0015", "REDIS9999", "REDISxxxx", "VALKEY011", "VALKEY081", "<!DOCTYPE"})
    void rejects_an_unknown_rdb_version(String magic) {
        byte[] file = magic.getBytes(java.nio.charset.StandardCharsets.US_ASCII);
        assertThatThrownBy(() -> ReadSnapshot.of(file))
                .isInstanceOf(RdbFormatException.class)
                .hasMessageContaining("offset 0: expected")
                .hasMessageContaining("'" + magic + "'");
    }

    @Test
    void refuses_an_unknown_opcode() {
        assertThatThrownBy(() -> ReadSnapshot.of(bytes("5245444953 30303130 FE00 C8")))
                .isInstanceOf(RdbFormatException.class)
                .hasMessage("offset 11: expected a supported opcode or value type, got 0xc8");
    }

    @Test
    void does_not_preallocate_for_a_declared_length() {
        // The files declare data they lack: a string of 2^31 - 100 bytes, and 2 LZF bytes that expand to 1 GiB.
        assertThatThrownBy(() -> ReadSnapshot.of(bytes("5245444953 30303130 FE00 00 807FFFFF9C 6B")))
                .isInstanceOf(RdbFormatException.class)
                .hasMessageContaining("the end");
        assertThatThrownBy(() -> ReadSnapshot.of(bytes("5245444953 30303130 FE00 00 C3 02 8040000000 0061")))
                .isInstanceOf(RdbFormatException.class)
                .hasMessageContaining("expected at most 176 bytes out of 2 compressed bytes, got 1073741824");
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 1000, 65536, 1 << 20})
    void reads_a_large_compressed_value_in_chunks(int pieceBytes) throws RdbFormatException {
        byte[] text = "all work and no play makes a dull dump, ".repeat(10_000).getBytes(StandardCharsets.US_ASCII);
        Lzf lzf = new Lzf();
        assertThat(lzf.compress(text, 0, text.length)).isTrue();
        byte[] head = bytes(
                "5245444953 30303130 FE00 00 01 6B C3" + String.format("80%08X 80%08X", lzf.length(), text.length));
        byte[] tail = bytes("FF 0000000000000000");
        byte[] file = Arrays.copyOf(head, head.length + lzf.length() + tail.length);
        System.arraycopy(lzf.compressed(), 0, file, head.length, lzf.length());
        System.arraycopy(tail, 0, file, head.length + lzf.length(), tail.length);
        assertThat(ReadSnapshot.inPieces(file, pieceBytes).valueOf("k"))
                .isEqualTo(new String(text, StandardCharsets.US_ASCII));
    }

    @Test
    void reading_a_huge_value_in_small_chunks_takes_linear_time() throws RdbFormatException {
        long small = nanosToRead(1 << 20);
        long large = nanosToRead(1 << 25);
        // The input is 32 times larger. A reader that restarted at each chunk would take about 1000 times as long.
        assertThat(large).isLessThan(Math.max(small, 2_000_000) * 200);
    }

    private static long nanosToRead(int valueBytes) throws RdbFormatException {
        byte[] head = bytes("5245444953 30303130 FE00 00 01 6B 80" + String.format("%08X", valueBytes));
        byte[] tail = bytes("FF 0000000000000000");
        byte[] file = Arrays.copyOf(head, head.length + valueBytes + tail.length);
        System.arraycopy(tail, 0, file, head.length + valueBytes, tail.length);
        ThreadMXBean thread = ManagementFactory.getThreadMXBean();
        long start = thread.getCurrentThreadCpuTime();
        assertThat(ReadSnapshot.inPieces(file, 1024).valueOf("k")).hasSize(valueBytes);
        return thread.getCurrentThreadCpuTime() - start;
    }

    private static String moduleId(String name, int version) {
        String characters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
        long id = 0;
        for (int i = 0; i < name.length(); i++) {
            id = (id << 6) | characters.indexOf(name.charAt(i));
        }
        return String.format("%016X", (id << 10) | version);
    }

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }
}
