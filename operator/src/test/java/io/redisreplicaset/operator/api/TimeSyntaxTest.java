package io.redisreplicaset.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TimeSyntaxTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-12-29T10:41:00Z",
                "2026-12-29t10:41z",
                "20261229T104100Z",
                " 2026-12-29  10:41:00 UTC ",
                "2026/12/29 10:41:00 GMT",
                "2026-12-29T11:41:00+01:00",
                "2026-12-29 11:41:00+01",
                "2026-12-29 11:41:00.000000 +0100",
                "2026-12-29 16:11 +5:30",
                "2026-12-29 5:41:00 UTC-5",
                "2026-12-29 11:41:00 +0100 CET",
                "2026-12-29 11:41 Europe/Berlin",
                "2026-12-29T11:41+01:00[Europe/Berlin]",
                "Tue, 29 Dec 2026 11:41:00 +0100",
                "Tue Dec 29 10:41:00 UTC 2026",
                "Tue Dec 29 10:41:00 AM UTC 2026",
                "Tue 29 Dec 2026 12:41:00 PM +02:00",
                "2026-12-29 7:41 pm Asia/Tokyo",
                "@1798540860"
            })
    void the_usual_spellings_pass_the_api_server_and_give_the_same_instant(String text) {
        assertThat(text).containsPattern(TimeSyntax.HAS_ZONE_REGEX);
        assertThat(TimeSyntax.tryParse(text)).contains(Instant.parse("2026-12-29T10:41:00Z"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-12-29T10:41:00",
                "2026-12-29 10:41",
                "2026-12-29",
                "2026-12-29 10:41:00 CST",
                "1798540860",
                "yesterday",
                ""
            })
    void the_api_server_refuses_a_time_without_a_certain_zone(String text) {
        assertThat(text).doesNotContainPattern(TimeSyntax.HAS_ZONE_REGEX);
        assertThat(TimeSyntax.tryParse(text)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-02-30T10:41:00Z",
                "2026-12-29 13:00 AM UTC",
                "2026-12-29T25:00:00Z",
                "2026-12-29 10:41 Europe/Nowhere",
                "2026-12-29T10:41+19:00",
                "2026-10-25 02:30 Europe/Berlin",
                "2026-03-29 02:30 Europe/Berlin"
            })
    void a_time_that_exists_never_or_twice_is_refused(String text) {
        assertThat(TimeSyntax.tryParse(text)).isEmpty();
    }

    @Test
    void a_fraction_is_kept() {
        assertThat(TimeSyntax.tryParse("2026-12-29 10:41:07,25Z")).contains(Instant.parse("2026-12-29T10:41:07.250Z"));
    }
}
