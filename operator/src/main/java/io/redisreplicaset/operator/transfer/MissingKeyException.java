package io.redisreplicaset.operator.transfer;

import java.io.IOException;
import java.util.List;

/// A file is encrypted, and none of the given private keys fits. Unlike damage, a restore never works around this.
public final class MissingKeyException extends IOException {
    private static final long serialVersionUID = 1;

    private final List<String> recipients;

    /// @param recipients the public keys that the file names
    /// @param given the public keys of the private keys that were tried
    MissingKeyException(String path, List<String> recipients, List<String> given) {
        super(path + " is encrypted" + (recipients.isEmpty() ? "" : " for " + String.join(" or ", recipients))
                + (given.isEmpty()
                        ? ", and no private key was given. Name a Secret with it in decryption.secretName, or pass"
                                + " --identity"
                        : ", but the private keys that were given belong to " + String.join(", ", given)
                                + ". Add the missing key"));
        this.recipients = recipients;
    }

    List<String> recipients() {
        return recipients;
    }
}
