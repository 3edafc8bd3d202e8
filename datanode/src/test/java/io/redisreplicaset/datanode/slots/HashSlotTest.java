package io.redisreplicaset.datanode.slots;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The expected slots come from another CRC16 implementation, Python's `binascii.crc_hqx`.
final class HashSlotTest {
    @ParameterizedTest
    @CsvSource({
        "'', 0",
        "'a', 15495",
        "'ab', 13567",
        "'foo', 12182",
        "'abcd', 10294",
        "'123456789', 12739",
        "'key:000000012345', 12533",
        "'größe:ÿ€', 14348",
        "'{foo}bar', 12182",
        "'a{foo}{b}', 12182",
        "'a{}{b}', 15033",
        "'a{{b}}', 6215",
        "'a{b', 13340",
        "'}a{b}', 3300"
    })
    void the_slot_is_the_crc_of_the_key_or_its_hash_tag(String key, int slot) {
        byte[] padded = ("{" + key + "}").getBytes(StandardCharsets.UTF_8);

        assertThat(HashSlot.of(padded, 1, padded.length - 2)).isEqualTo(slot);
    }
}
