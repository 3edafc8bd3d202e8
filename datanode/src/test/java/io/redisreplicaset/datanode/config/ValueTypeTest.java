package io.redisreplicaset.datanode.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the types of configuration values. Their errors match Redis's text after `CONFIG SET failed (…) - `.
final class ValueTypeTest {
    private static <T> void refuses(ValueType<T> type, String word, String complaint) {
        assertThatThrownBy(() -> type.parse(List.of(word)))
                .as("'%s'", word)
                .isInstanceOf(ConfigException.class)
                .hasMessage(complaint);
    }

    @Test
    void yes_and_no_are_case_insensitive() throws ConfigException {
        ValueType.YesNo type = new ValueType.YesNo();

        assertThat(type.parse(List.of("yes"))).isTrue();
        assertThat(type.parse(List.of("No"))).isFalse();
        assertThat(type.render(true)).isEqualTo("yes");
        assertThat(type.render(false)).isEqualTo("no");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "y", "true", "1", "yes "})
    void a_boolean_rejects_anything_but_yes_and_no(String word) {
        refuses(new ValueType.YesNo(), word, "argument must be 'yes' or 'no'");
    }

    @Test
    void an_integer_out_of_range_is_rejected() throws ConfigException {
        ValueType.IntegerRange type = new ValueType.IntegerRange(-1, 500);

        assertThat(type.parse(List.of("-1"))).isEqualTo(-1);
        assertThat(type.parse(List.of("500"))).isEqualTo(500);
        refuses(type, "-2", "argument must be between -1 and 500 inclusive");
        refuses(type, "501", "argument must be between -1 and 500 inclusive");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "1.5", "+1", "007", " 1", "1 ", "0x10", "9223372036854775808", "\u0661"})
    void a_malformed_integer_is_rejected(String word) {
        refuses(new ValueType.IntegerRange(0, Long.MAX_VALUE), word, "argument couldn't be parsed into an integer");
    }

    @ParameterizedTest
    @CsvSource({
        "0,0",
        "64,64",
        "64b,64",
        "1k,1000",
        "1kb,1024",
        "1KB,1024",
        "2m,2000000",
        "2mb,2097152",
        "2Mb,2097152",
        "3g,3000000000",
        "3gb,3221225472",
        "9223372036854775807,9223372036854775807"
    })
    void a_memory_value_accepts_unit_suffixes(String word, long bytes) throws ConfigException {
        assertThat(new ValueType.Memory(0, Long.MAX_VALUE).parse(List.of(word))).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "mb",
                "-1",
                "1.5mb",
                "1 mb",
                "1tb",
                "1mbb",
                "mb1",
                "9223372036854775808",
                "9223372036854775807k"
            })
    void a_malformed_memory_value_is_rejected(String word) {
        refuses(new ValueType.Memory(0, Long.MAX_VALUE), word, "argument must be a memory value");
    }

    @ParameterizedTest
    @CsvSource({"1.50K,1536", "512.00M,536870912", "1.00G,1073741824", "1.01T,1110506744054"})
    void the_error_for_a_size_as_info_prints_it_gives_the_bytes(String word, long bytes) {
        refuses(
                new ValueType.Memory(0, Long.MAX_VALUE),
                word,
                "argument must be a memory value: write " + word + " as " + bytes);
    }

    @Test
    void a_size_that_may_be_auto_may_also_be_off() throws ConfigException {
        ValueType.MemoryOrAuto type = new ValueType.MemoryOrAuto(2048);

        assertThat(type.parse(List.of("off"))).hasValue(0);
        assertThat(type.parse(List.of("OFF"))).hasValue(0);
        assertThat(type.parse(List.of("auto"))).isEmpty();
        refuses(type, "ok", "argument must be a memory value, 'auto' or 'off'");
        refuses(type, "1Ki", "argument must be a memory value: write 1Ki as 1kb");
    }

    @Test
    void a_memory_value_is_range_checked_and_rendered_in_bytes() {
        ValueType.Memory type = new ValueType.Memory(1024, 2048);

        refuses(type, "1023", "argument must be between 1024 and 2048 inclusive");
        refuses(type, "3kb", "argument must be between 1024 and 2048 inclusive");
        assertThat(type.render(2048L)).isEqualTo("2048");
    }

    @Test
    void the_error_for_a_fixed_setting_names_the_only_supported_value() {
        refuses(new ValueType.Memory(0, 0), "100mb", "this release supports only 0, got 104857600");
    }

    @Test
    void an_enum_accepts_only_its_listed_values() throws ConfigException {
        ValueType.Choice type = new ValueType.Choice(List.of("debug", "notice"));

        assertThat(type.parse(List.of("NOTICE"))).isEqualTo("notice");
        refuses(type, "loud", "argument(s) must be one of the following: debug, notice");
    }

    @Test
    void a_list_accepts_separate_arguments_or_one_space_separated_string() throws ConfigException {
        ValueType.Words type = new ValueType.Words();

        assertThat(type.parse(List.of("a", "b"))).containsExactly("a", "b");
        assertThat(type.parse(List.of(" a  b\tc "))).containsExactly("a", "b", "c");
        assertThat(type.parse(List.of(""))).isEmpty();
        assertThat(type.parse(List.of())).isEmpty();
        assertThat(type.render(List.of("a", "b"))).isEqualTo("a b");
        assertThat(type.takesManyWords()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            nullValues = "-",
            value = {
                "'',''",
                "K,K",
                "EK,KE",
                "KEA,AKE",
                "gKA,AK",
                "AAKK,AK",
                "g$lshzxetdKEmn,AnKEm",
                "mxE,xEm",
                "$g,g$",
                "Kg$,g$K"
            })
    void keyspace_event_flags_render_in_canonical_order(String given, String shown) throws ConfigException {
        assertThat(new EventClasses().parse(List.of(given))).isEqualTo(shown);
        assertThat(new EventClasses().parse(List.of(shown))).isEqualTo(shown);
    }

    @Test
    void an_invalid_event_class_is_rejected() {
        refuses(new EventClasses(), "KEQ", "Invalid event class character. Use 'Ag$lshzxeKEtmdn'.");
        refuses(new EventClasses(), "K E", "Invalid event class character. Use 'Ag$lshzxeKEtmdn'.");
    }

    @Test
    void parses_and_renders_a_replicaof_address() throws ConfigException {
        UpstreamAddress.Type type = new UpstreamAddress.Type();

        assertThat(type.parse(List.of("10.0.0.1", "6379"))).isEqualTo(new UpstreamAddress("10.0.0.1", 6379));
        assertThat(type.parse(List.of("10.0.0.1 6379"))).isEqualTo(new UpstreamAddress("10.0.0.1", 6379));
        assertThat(type.parse(List.of("h 0"))).isEqualTo(new UpstreamAddress("h", 0));
        assertThat(type.parse(List.of("NO", "one"))).isEqualTo(UpstreamAddress.NONE);
        assertThat(type.parse(List.of(""))).isEqualTo(UpstreamAddress.NONE);
        assertThat(type.render(new UpstreamAddress("h", 1))).isEqualTo("h 1");
        assertThat(type.render(UpstreamAddress.NONE)).isEmpty();
        assertThat(UpstreamAddress.NONE.isNone()).isTrue();
    }

    @Test
    void a_replicaof_address_with_a_missing_or_invalid_port_is_rejected() {
        UpstreamAddress.Type type = new UpstreamAddress.Type();

        refuses(type, "host", "wrong number of arguments");
        refuses(type, "host 1 2", "wrong number of arguments");
        for (String port : List.of("-1", "65536", "x")) {
            refuses(type, "host " + port, "Invalid master port");
        }
    }

    @Test
    void save_points_parse_as_pairs_of_seconds_and_changes() throws ConfigException {
        SavePoint.ListType type = new SavePoint.ListType();

        assertThat(type.parse(List.of("900", "1", "60 1000")))
                .containsExactly(new SavePoint(900, 1), new SavePoint(60, 1000));
        assertThat(type.parse(List.of(""))).isEmpty();
        assertThat(type.render(List.of(new SavePoint(900, 1), new SavePoint(60, 1000))))
                .isEqualTo("900 1 60 1000");
        assertThat(type.render(List.of())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"900", "900 1 60", "0 1", "-1 1", "1 -1", "a 1", "1 a", "1.5 1"})
    void malformed_save_points_are_rejected(String words) {
        refuses(new SavePoint.ListType(), words, "Invalid save parameters");
    }

    @Test
    void more_than_64_save_points_are_rejected() throws ConfigException {
        assertThat(new SavePoint.ListType().parse(List.of("1 1 ".repeat(64)))).hasSize(64);
        refuses(new SavePoint.ListType(), "1 1 ".repeat(65), "Invalid save parameters");
    }
}
