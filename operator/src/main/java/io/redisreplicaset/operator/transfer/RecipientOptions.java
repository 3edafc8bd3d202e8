package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.api.EncryptionSpec;
import io.redisreplicaset.operator.api.RecipientSyntax;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/// The option of the commands that write data files.
public final class RecipientOptions {
    @Option(
            names = "--recipient",
            paramLabel = "KEY",
            description = "Encrypts in the age format for this public key. May be repeated.")
    private List<String> recipients = new ArrayList<>();

    public AgeKeys keys() throws IOException {
        if (recipients.size() > EncryptionSpec.MAX_RECIPIENTS) {
            throw new IOException(
                    "--recipient: expected at most " + EncryptionSpec.MAX_RECIPIENTS + ", got " + recipients.size());
        }
        List<AgeRecipient> parsed = new ArrayList<>();
        for (String text : recipients) {
            parsed.add(new AgeRecipient(RecipientSyntax.parse(text)
                    .orElseThrow(() -> new IOException("--recipient: expected " + RecipientSyntax.EXPECTED + ", got "
                            + RecipientSyntax.describe(text)))));
        }
        return new AgeKeys(parsed.stream().distinct().toList(), List.of());
    }
}
