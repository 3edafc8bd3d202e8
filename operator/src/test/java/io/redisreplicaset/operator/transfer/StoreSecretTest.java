package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests key files as editors and shells write them.
final class StoreSecretTest {
    @TempDir
    private Path directory;

    private StoreSecret secret(byte[] content) throws IOException {
        Files.write(directory.resolve("KEY"), content);
        return new StoreSecret("s3.secretName", Optional.of(directory));
    }

    private StoreSecret secret(String text) throws IOException {
        return secret(text.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a/b+c=",
                "\uFEFFa/b+c=\r\n",
                "\n\t a/b+c=\u00A0\u200B\n\n",
                "\"a/b+c=\"\r\n",
                "\uFEFF'a/b+c='",
                "“a/b+c=”",
                "KEY=a/b+c=",
                "export KEY=\"a/b+c=\"\n",
                "KEY = a/b+c="
            })
    void a_pasted_key_equals_the_clean_one_in_every_encoding(String text) throws IOException {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertThat(secret(text.getBytes(charset)).key("KEY"))
                    .as("%s", charset)
                    .contains("a/b+c=");
        }
    }

    @Test
    void a_password_keeps_its_quotes() throws IOException {
        assertThat(secret("\uFEFF'p w'\r\n").password("KEY")).contains("'p w'");
    }

    @Test
    void an_ambiguous_file_is_refused_by_its_cause_and_not_shown() {
        assertThatThrownBy(() -> secret("s3cr\r\nother").key("KEY"))
                .hasMessageStartingWith("KEY: expected one line, got 2")
                .hasMessageNotContaining("s3cr");
        assertThatThrownBy(() -> secret("s3cr…").key("KEY"))
                .hasMessageStartingWith("KEY: expected printable ASCII")
                .hasMessageNotContaining("s3cr");
        assertThatThrownBy(() -> secret(new byte[] {'a', (byte) 0xC3, '('}).key("KEY"))
                .hasMessageStartingWith("KEY: expected text in UTF-8 or UTF-16");
    }
}
