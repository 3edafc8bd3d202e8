package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.text.StoreRoot;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The command-line options that select a backup store. Credentials are passed as files, because arguments are not
/// secret.
final class StoreOptions {
    @Option(names = "--folder", paramLabel = "FOLDER", description = "The backup directory, for a store on a volume.")
    private @Nullable Path directory;

    @Option(names = "--bucket", paramLabel = "NAME", description = "The bucket, for a store in S3.")
    private @Nullable String bucket;

    @Option(
            names = "--endpoint",
            paramLabel = "URL",
            description = "The S3 endpoint. Default: Amazon's for the region.")
    private @Nullable URI endpoint;

    @Option(names = "--region", paramLabel = "NAME", description = "Default: us-east-1.")
    private String region = "us-east-1";

    @Option(
            names = "--keys",
            paramLabel = "FOLDER",
            description = "A directory with the files AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; may have"
                    + " AWS_SESSION_TOKEN, ca.crt," + " PROXY_USERNAME and PROXY_PASSWORD.")
    private @Nullable Path keys;

    @Option(
            names = "--pod-identity",
            description = "Uses the role from IRSA or EKS Pod Identity instead of access keys.")
    private boolean podIdentity;

    @Option(names = "--sts-endpoint", paramLabel = "URL", description = "For IRSA. Default: Amazon's for the region.")
    private @Nullable URI stsEndpoint;

    @Option(names = "--virtual-hosted", description = "Puts the bucket into the host name instead of the path.")
    private boolean virtualHosted;

    @Option(names = "--proxy", paramLabel = "URL", description = "An HTTP proxy for S3 and STS.")
    private @Nullable URI proxy;

    @Option(
            names = "--sse",
            paramLabel = "ALGORITHM",
            description = "Server-side encryption, such as AES256 or aws:kms.")
    private @Nullable String sse;

    @Option(names = "--sse-kms-key-id", paramLabel = "KEY", description = "The key for aws:kms.")
    private @Nullable String kmsKeyId;

    /// Turns a pasted `--path` into a path in the store.
    ///
    /// @throws IOException if it names another store, or nothing inside this one
    String path(String pasted) throws IOException {
        return switch (root().resolve(pasted)) {
            case StoreRoot.Resolution.Inside inside -> inside.path();
            case StoreRoot.Resolution.Refused refused ->
                throw new IOException("--path: expected " + refused.expected() + ", got " + refused.actual());
        };
    }

    private StoreRoot root() throws IOException {
        if (directory != null) {
            return new StoreRoot.Directory(
                    directory.toAbsolutePath().normalize().toString());
        }
        if (bucket == null) {
            throw new IOException("a store is either --folder, or --bucket with --keys or --pod-identity");
        }
        return new StoreRoot.Bucket(bucket);
    }

    Store open() throws IOException {
        if (directory != null && bucket == null) {
            return new DirectoryStore(directory.toAbsolutePath().normalize());
        }
        if (directory != null || bucket == null || (keys == null && !podIdentity)) {
            throw new IOException("a store is either --folder, or --bucket with --keys or --pod-identity");
        }
        return S3Store.open(new S3Settings(
                bucket,
                region,
                Optional.ofNullable(endpoint),
                virtualHosted,
                Optional.ofNullable(proxy),
                Optional.ofNullable(keys),
                podIdentity
                        ? new S3Settings.Login.PodIdentity(Optional.ofNullable(stsEndpoint))
                        : new S3Settings.Login.Keys(),
                new S3Settings.Encryption(sse, kmsKeyId)));
    }
}
