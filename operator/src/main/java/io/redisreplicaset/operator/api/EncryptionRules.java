package io.redisreplicaset.operator.api;

import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Validates the age keys in a spec.
record EncryptionRules(SpecRules rules) {
    void check(@Nullable BackupPolicy policy, @Nullable BootstrapSpec bootstrap) {
        if (policy != null && policy.encryption() != null) {
            recipients("spec.backup.encryption.recipients", policy.encryption());
        }
        if (bootstrap != null) {
            decryption("spec.bootstrap.decryption", bootstrap.decryption());
        }
    }

    private void recipients(String field, EncryptionSpec encryption) {
        int count = encryption.recipients().size();
        if (count < 1 || count > EncryptionSpec.MAX_RECIPIENTS) {
            rules.problem(field, "1 to " + EncryptionSpec.MAX_RECIPIENTS + " public keys", Integer.toString(count));
        }
        for (int i = 0; i < count; i++) {
            String text = encryption.recipients().get(i);
            if (text.length() > RecipientSyntax.MAX_CHARS
                    || RecipientSyntax.parse(text).isEmpty()) {
                rules.problem(field + "[" + i + "]", RecipientSyntax.EXPECTED, RecipientSyntax.describe(text));
            }
        }
    }

    void decryption(String field, @Nullable DecryptionSpec decryption) {
        if (decryption == null) {
            return;
        }
        String name = Objects.toString(decryption.secretName(), "");
        if (name.length() > Bounds.OBJECT_NAME_CHARS || !Pattern.matches(NameSyntax.OBJECT_REGEX, name)) {
            // The value may be a private key that was pasted in place of the name.
            rules.problem(field + ".secretName", "the name of a Secret", "a text that is no valid name");
        }
    }
}
