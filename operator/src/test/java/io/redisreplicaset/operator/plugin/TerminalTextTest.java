package io.redisreplicaset.operator.plugin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class TerminalTextTest {
    private static String key(String name) {
        return TerminalText.key(name.getBytes(UTF_8));
    }

    @Test
    void a_plain_name_in_any_script_is_unchanged() {
        assertThat(key("user:{42}:größe:鍵")).isEqualTo("user:{42}:größe:鍵");
    }

    @Test
    void a_name_that_is_not_one_plain_word_is_quoted() {
        assertThat(key("")).isEqualTo("\"\"");
        assertThat(key("a b ")).isEqualTo("\"a b \"");
        assertThat(key("a\"b\\x00")).isEqualTo("\"a\\\"b\\\\x00\"");
    }

    @Test
    void control_and_invisible_characters_are_escaped() {
        assertThat(key("\033[2J\r\n\177")).isEqualTo("\"\\x1b[2J\\x0d\\x0a\\x7f\"");
        String csiOverrideAndSeparator = new String(new int[] {0x9B, 0x202E, 0x2028}, 0, 3);
        assertThat(key(csiOverrideAndSeparator)).isEqualTo("\"\\xc2\\x9b\\xe2\\x80\\xae\\xe2\\x80\\xa8\"");
        assertThat(TerminalText.line("ERR \"a\"\n\033]0;")).isEqualTo("ERR \"a\"\\x0a\\x1b]0;");
    }

    @Test
    void invalid_utf8_is_escaped_byte_by_byte() {
        assertThat(TerminalText.key("a\377\233b\300\200\355\240\200\342\200".getBytes(ISO_8859_1)))
                .isEqualTo("\"a\\xff\\x9bb\\xc0\\x80\\xed\\xa0\\x80\\xe2\\x80\"");
    }

    @Test
    void a_long_name_is_cut() {
        assertThat(key("k".repeat(1000))).isEqualTo("k".repeat(256) + "...");
    }
}
