package io.redisreplicaset.operator.transfer;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The connection settings for an S3 bucket. Uses no AWS SDK class, because the operator's command line also loads it.
///
/// @param endpoint empty for Amazon S3
/// @param secret the directory in which `s3.secretName` is mounted
record S3Settings(
        String bucket,
        String region,
        Optional<URI> endpoint,
        boolean virtualHosted,
        Optional<URI> proxy,
        Optional<Path> secret,
        Login login,
        Encryption encryption) {

    sealed interface Login {
        /// The access keys in the Secret.
        record Keys() implements Login {}

        /// The IAM role of the pod's ServiceAccount.
        ///
        /// @param stsEndpoint empty for the one that the SDK resolves
        record PodIdentity(Optional<URI> stsEndpoint) implements Login {}
    }

    /// Server-side encryption. Null leaves the choice to the bucket.
    record Encryption(@Nullable String algorithm, @Nullable String kmsKeyId) {
        static final Encryption BUCKET_DEFAULT = new Encryption(null, null);
    }

    /// The whole text of one key of the Secret.
    Optional<String> secretFile(String key) throws IOException {
        Optional<Path> file = secret.map(directory -> directory.resolve(key)).filter(Files::exists);
        return file.isPresent() ? Optional.of(Files.readString(file.get())) : Optional.empty();
    }

    /// Reads a key of the mounted S3 Secret whose value goes into an HTTP header, and so must be one line of ASCII.
    Optional<String> secretLine(String key) throws IOException {
        String value = secretFile(key).orElse("").strip();
        // Validate here, because the HTTP client's error would leak the secret value.
        if (value.chars().anyMatch(letter -> letter < ' ' || letter > '~')) {
            throw new IOException(key + ": expected one line of ASCII, got other text");
        }
        return Optional.of(value).filter(text -> !text.isEmpty());
    }
}
