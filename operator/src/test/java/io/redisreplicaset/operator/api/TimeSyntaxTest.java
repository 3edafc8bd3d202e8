package io.redisreplicaset.operator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.redisreplicaset.operator.CommittedFile;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TimeSyntaxTest {
    /// Returns the lines of `times.txt`.
    static List<String> spellings() {
        return new CommittedFile("operator/src/test/resources/specs/times.txt")
                .text()
                .lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("spellings")
    @ValueSource(
            strings = {
                " 2026-12-29  10:41:00 UTC ",
                "2026-12-29 11:41:00.000000 +0100",
                "2026-12-29\t10:41:00 UTC\r\n",
                "2026-12-29\u00a010:41:00\u00a0UTC",
                "Dec 29, 2026, 10:41:00\u202fAM UTC",
                "\ufeff\u200e12/\u200e29/\u200e2026 \u200e10\u200e:\u200e41 UTC\u200b"
            })
    void the_usual_spellings_pass_the_api_server_and_give_the_same_instant(String text) {
        assertThat(text).containsPattern(TimeSyntax.HAS_ZONE_REGEX);
        assertThat(text.length()).isLessThanOrEqualTo(TimeSyntax.MAX_CHARS);
        assertThat(TimeSyntax.tryParse(text)).contains(Instant.parse("2026-12-29T10:41:00Z"));
        assertThat(parse(text)).isEqualTo("2026-12-29T10:41:00Z");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2026-12-29T10:41:00",
                "2026-12-29 10:41",
                "2026-12-29",
                "2026-12-29 10:41:00 CST",
                "20261229104100",
                "Dec 29 10:41:00",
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2026-10-25 02:30 CEST             | 2026-10-25T00:30:00Z
        2026-10-25 02:30 CET              | 2026-10-25T01:30:00Z
        Wed  1 Jul 12:00:00 BST 2026      | 2026-07-01T11:00:00Z
        04/04/2026 12:05 AM UTC           | 2026-04-04T00:05:00Z
        2026-4-3 3pm -03:30               | 2026-04-03T18:30:00Z
        29 Dec 2026 1041 +530             | 2026-12-29T05:11:00Z
        2026-12-29 10:41 -00:30           | 2026-12-29T11:11:00Z
        2026-12-29 10:41 Etc/GMT+5        | 2026-12-29T15:41:00Z
        2026-12-29T10:41:07.1234567899Z   | 2026-12-29T10:41:07.123456789Z
        1798540867322                     | 2026-12-29T10:41:07.322Z
        @1.5                              | 1970-01-01T00:00:01.500Z
        @2026122910                       | 2034-03-16T11:55:10Z
        """)
    void a_time_at_the_edge_of_ambiguity_has_one_meaning(String text, Instant instant) {
        assertThat(text).containsPattern(TimeSyntax.HAS_ZONE_REGEX);
        assertThat(parse(text)).isEqualTo(instant);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        2026-12-29 10:41:07               | has no zone
        Dec 29, 2026 @ 10:41:07.000       | has no zone
        Tue Dec 29 10:41:07 2026          | has no zone
        20261229104107                    | has no zone
        Dec 29 10:41:07                   | has no year
        Dec 29 10:41:07 UTC               | has no year
        10:41:07 UTC                      | has no date
        2026-12-29                        | has no time of day
        29 Dec 2026 UTC                   | has no time of day
        2026-10-25 02:30 Europe/Berlin    | occurs twice in Europe/Berlin: at +02:00 and then at +01:00
        2026-10-25 01:30 Europe/London    | occurs twice in Europe/London: at +01:00 and then at +00:00
        2026-03-29 02:30 Europe/Berlin    | never occurs in Europe/Berlin, because the clocks go forward
        2026-03-29 02:30 CET              | never occurs in Europe/Berlin
        Tue Dec 29 16:11:07 IST 2026      | is ambiguous: IST may be the time of Asia/Kolkata, Asia/Jerusalem or
        2026-12-29 04:41 cst              | is ambiguous: CST may be the time of America/Chicago
        2026-07-01 12:00 CET              | is ambiguous: CET is +01:00, but Europe/Berlin is at +02:00 on that day
        03/04/2026 10:41 UTC              | may be on 2026-03-04 or on 2026-04-03
        04.03.2026 10:41 UTC              | may be on 2026-03-04 or on 2026-04-03
        Mon, 29 Dec 2026 10:41:07 GMT     | names a Monday, but 2026-12-29 is a Tuesday
        Tuesday, 29-Dec-26 10:41:07 GMT   | has a two-digit year
        12/29/26, 10:41 AM UTC            | has a two-digit year
        26-12-29 10:41 UTC                | has a two-digit year
        2026122910                        | may be a date with an hour, or Unix seconds
        2026-02-30T10:41:00Z              | does not: Invalid date 'FEBRUARY 30'
        13/13/2026 10:41 UTC              | does not: Invalid value for MonthOfYear
        2026-12-29 13:00 AM UTC           | has 13
        29 Dez 2026 10:41 UTC             | has Dez
        2026-12-29T10:41+19:00            | has +19:00
        2026-12-29 10:41 Europe/Nowhere   | has the unknown zone 'Europe/Nowhere'
        2026-12-29 10:41 +01:00 PM        | has the unknown zone '+01:00 PM'
        2026-12-29 10:41 +01:00 +02:00    | has the unknown zone
        2026-12-29 10:41 EST-5            | has the unknown zone
        2026-12-29T10:41:075Z             | has the unknown zone '5Z'
        5 minutes ago                     | is in no known format
        """)
    void the_error_names_the_field_the_text_and_the_cause(String text, String cause) {
        Problem problem = TimeSyntax.problem("--time", text).orElseThrow();

        assertThat(problem.sentence()).startsWith("--time: expected ").contains("got '" + text + "', which " + cause);
        assertThatIllegalArgumentException().isThrownBy(() -> parse(text)).withMessage(problem.sentence());
    }

    @Test
    void a_wrong_weekday_that_an_earlier_release_accepted_keeps_its_meaning() {
        assertThat(TimeSyntax.tryParse("Mon, 29 Dec 2026 10:41:07 GMT"))
                .contains(Instant.parse("2026-12-29T10:41:07Z"));
    }

    @Test
    void a_wrong_weekday_makes_only_a_set_invalid_that_has_not_started() {
        RedisReplicaSet set = new RedisReplicaSet();
        set.getMetadata().setName("cache");
        set.setSpec(SpecYaml.spec("bootstrap: {fromArchive: {store: {claimName: c}, path: a/b,"
                + " until: {time: 'Mon, 29 Dec 2026 10:41:07 GMT'}}}"));
        assertThat(Problem.sentences(SpecRules.problems(set, null))).contains("names a Monday");

        set.setStatus(set.getStatus().toBuilder().epoch(1).build());
        assertThat(SpecRules.problems(set, null)).isEmpty();
    }

    @Test
    void the_examples_of_the_reference_are_accepted_and_refused_as_it_says() {
        String page = new CommittedFile("docs/reference/point-in-time-recovery.md").text();

        assertThat(examples(page, "| source | example |"))
                .isNotEmpty()
                .allSatisfy(text ->
                        assertThat(parse(text)).isBetween(parse("2026-12-29T10:41Z"), parse("2026-12-29T10:41:08Z")));
        assertThat(examples(page, "| refused | example |"))
                .isNotEmpty()
                .allMatch(text -> TimeSyntax.problem("--time", text).isPresent());
    }

    /// Returns the code spans in the second column of a table.
    private static List<String> examples(String page, String header) {
        return page.substring(page.indexOf(header))
                .lines()
                .takeWhile(row -> !row.isEmpty())
                .flatMap(row -> Pattern.compile("`(.*?)`")
                        .matcher(row.split("\\|", -1)[2])
                        .results())
                .map(span -> span.group(1))
                .toList();
    }

    @Test
    void every_abbreviation_passes_the_api_server_and_is_its_region_s_time_in_one_season() {
        ZoneSyntax.ABBREVIATIONS.forEach((name, meaning) -> {
            assertThat("2026-01-15 12:00 " + name).containsPattern(TimeSyntax.HAS_ZONE_REGEX);
            assertThat(Stream.of("2026-01-15 12:00 ", "2026-07-15 12:00 "))
                    .as(name)
                    .anyMatch(local ->
                            TimeSyntax.tryParse(local + name).equals(Optional.of(parse(local + meaning.region()))));
        });
    }

    @Test
    void what_java_prints_in_any_region_is_read_exactly_or_refused() {
        // The JDK calls Troll's summer time, +02:00, GMT.
        List<String> regions = ZoneId.getAvailableZoneIds().stream()
                .filter(id -> !id.equals("Antarctica/Troll"))
                .toList();
        for (String pattern : List.of("EEE MMM dd HH:mm:ss zzz yyyy", "MMMM d, yyyy 'at' h:mm:ss a O")) {
            DateTimeFormatter format = DateTimeFormatter.ofPattern(pattern, Locale.US);
            for (String region : regions) {
                for (Instant time : List.of(parse("2026-01-15T12:00Z"), parse("2026-07-15T12:00Z"))) {
                    String text = format.format(time.atZone(ZoneId.of(region)));
                    assertThat(TimeSyntax.tryParse(text).orElse(time))
                            .as("%s in %s", text, region)
                            .isEqualTo(time);
                }
            }
        }
    }

    private static Instant parse(String text) {
        return TimeSyntax.parse("--time", text, IllegalArgumentException::new);
    }
}
