package io.redisreplicaset.operator.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.transfer.TestKey;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

final class RecipientSyntaxTest {
    private static final TestKey KEY = TestKey.generate();

    @Test
    void a_public_key_is_read_as_age_keygen_prints_it() {
        String key = KEY.publicKey();

        assertThat(List.of(
                        key,
                        " " + key + "\r\n",
                        "Public key: " + key,
                        "# public key: " + key,
                        key.toUpperCase(Locale.ROOT)))
                .allSatisfy(text -> assertThat(RecipientSyntax.parse(text)).contains(key));
    }

    @Test
    void a_typing_error_is_refused_because_no_private_key_would_fit() {
        String key = KEY.publicKey();
        String mistyped = key.substring(0, 20) + (key.charAt(20) == 'q' ? 'p' : 'q') + key.substring(21);

        assertThat(RecipientSyntax.parse(mistyped)).isEmpty();
        assertThat(RecipientSyntax.describe(mistyped)).contains(mistyped, "typing error");
    }

    @Test
    void an_error_never_repeats_a_private_key() {
        String key = KEY.privateKey();

        assertThat(List.of(key, KEY.fileText(), key.substring(15))).allSatisfy(text -> {
            assertThat(RecipientSyntax.parse(text)).isEmpty();
            assertThat(RecipientSyntax.describe(text)).doesNotContain(key.substring(20, 40));
        });
    }
}
