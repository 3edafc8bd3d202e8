package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class IdentityFilesTest {
    private static final TestKey KEY = TestKey.generate();
    private static final TestKey OTHER = TestKey.generate();

    @TempDir
    private Path directory;

    private List<String> publicKeysIn(byte[] content) throws IOException {
        return IdentityFiles.read(Files.write(directory.resolve("key.txt"), content)).stream()
                .map(AgeIdentity::publicKey)
                .toList();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void a_key_file_gives_the_same_key_however_it_was_saved() throws IOException {
        String windows = "\uFEFF" + KEY.fileText().replace("\n", "\r\n");

        for (byte[] saved : List.of(
                utf8(KEY.fileText()),
                utf8(KEY.privateKey()),
                utf8(windows),
                windows.getBytes(StandardCharsets.UTF_16LE),
                utf8("  \"" + KEY.privateKey() + "\" \n\n"),
                utf8("SOPS_AGE_KEY=" + KEY.privateKey()),
                utf8(KEY.fileText().replace('\n', ' ')),
                utf8(KEY.privateKey().toLowerCase(Locale.ROOT)))) {
            assertThat(publicKeysIn(saved)).containsExactly(KEY.publicKey());
        }
    }

    @Test
    void a_mounted_secret_may_have_several_keys_and_other_entries() throws IOException {
        Path data = Files.createDirectory(directory.resolve("..data"));
        Files.createSymbolicLink(directory.resolve("new"), KEY.saveTo(data.resolve("new")));
        OTHER.saveTo(directory.resolve("old"));
        Files.writeString(directory.resolve("public"), KEY.publicKey());

        assertThat(IdentityFiles.read(directory))
                .extracting(AgeIdentity::publicKey)
                .containsExactly(KEY.publicKey(), OTHER.publicKey());
    }

    @Test
    void a_file_without_a_usable_key_names_the_cause_and_not_its_text() {
        String key = KEY.privateKey();
        Map<String, String> causes = Map.of(
                KEY.publicKey(),
                "only a public key",
                key.substring(0, 60),
                "truncated or has a typing error",
                key.substring(0, 40) + (key.charAt(40) == 'Q' ? 'P' : 'Q') + key.substring(41),
                "typing error",
                Base64.getEncoder().encodeToString(utf8(key)),
                "Base64 once too often",
                Base64.getEncoder().encodeToString(utf8(KEY.fileText())),
                "Base64 once too often",
                "-----BEGIN AGE ENCRYPTED FILE-----",
                "itself encrypted",
                "-----BEGIN OPENSSH PRIVATE KEY-----",
                "another kind",
                "AGE-SECRET-KEY-PQ-1QQQ",
                "another kind",
                "",
                "got none");

        causes.forEach((text, cause) -> assertThatThrownBy(() -> publicKeysIn(utf8(text)))
                .hasMessageContainingAll(cause, "key.txt")
                .hasMessageNotContaining(key.substring(16, 36)));
    }

    @Test
    void the_empty_directory_of_a_missing_secret_is_named() {
        assertThatThrownBy(() -> IdentityFiles.read(directory)).hasMessageContainingAll(directory.toString(), "Secret");
    }
}
