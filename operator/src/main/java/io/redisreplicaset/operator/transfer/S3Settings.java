package io.redisreplicaset.operator.transfer;

import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The connection settings for an S3 bucket. Uses no AWS SDK class, because the operator's command line also loads it.
///
/// @param endpoint empty for Amazon S3
/// @param scratch the directory for large upload parts
record S3Settings(
        String bucket,
        String region,
        Optional<URI> endpoint,
        boolean virtualHosted,
        Optional<URI> proxy,
        StoreSecret secret,
        Login login,
        Encryption encryption,
        Path scratch) {

    sealed interface Login {
        /// The access keys in the Secret.
        record Keys() implements Login {}

        /// The IAM role of the pod's ServiceAccount.
        ///
        /// @param stsEndpoint empty for the one that the SDK resolves
        record PodIdentity(Optional<URI> stsEndpoint) implements Login {}

        /// GKE's workload identity, for a bucket in Google Cloud Storage.
        record GkeIdentity() implements Login {}
    }

    /// Server-side encryption. Null leaves the choice to the bucket.
    record Encryption(@Nullable String algorithm, @Nullable String kmsKeyId) {
        static final Encryption BUCKET_DEFAULT = new Encryption(null, null);
    }

    String locate(String path) {
        return (login instanceof Login.GkeIdentity ? "gs://" : "s3://") + bucket + "/" + path;
    }
}
