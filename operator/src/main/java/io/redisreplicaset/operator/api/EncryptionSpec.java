package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `spec.backup.encryption`: the public keys for which backups and the archive are encrypted.
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record EncryptionSpec(
        @JsonPropertyDescription("age public keys, such as age1…. The private key of any one of them decrypts a file."
                + " A change applies to new files only.")
        @Required
        @Size(min = 1, max = MAX_RECIPIENTS)
        List<@Size(max = RecipientSyntax.MAX_CHARS) @Pattern(RecipientSyntax.REGEX) String> recipients) {
    public static final int MAX_RECIPIENTS = 16;

    public EncryptionSpec {
        recipients = Absent.orEmpty(recipients);
    }

    /// The public keys of a policy, sorted and each once; empty if it does not encrypt. An invalid key is kept, so that
    /// a writer fails instead of storing plain data.
    public static List<String> keys(@Nullable BackupPolicy policy) {
        EncryptionSpec encryption = policy == null ? null : policy.encryption();
        return encryption == null
                ? List.of()
                : encryption.recipients.stream()
                        .map(text -> RecipientSyntax.parse(text).orElse(text))
                        .distinct()
                        .sorted()
                        .toList();
    }
}
