package io.redisreplicaset.datanode.persistence.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class IdempotencyRecordTest {
    private static final String ONE = "0000000000000001";
    private static final String ZERO = "0000000000000000";
    private static final String HEADER = ONE + ONE + ZERO + ZERO;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ZERO + ONE + ZERO + ZERO,
                ONE + ZERO + ZERO + ZERO,
                HEADER + ONE,
                HEADER + ONE + ZERO + "0000000270",
                HEADER + ONE + ZERO + "ffffffff70"
            })
    void an_xadd_idmp_record_with_an_invalid_limit_or_length_is_rejected(String hex) {
        assertThat(IdempotencyRecord.decode(HexFormat.of().parseHex(hex))).isNull();
    }
}
