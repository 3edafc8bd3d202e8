package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.text.StoreRoot;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The command-line options that select a backup store. Credentials are passed as files, because arguments are not
/// secret.
final class StoreOptions {
    private static final URI GCS_ENDPOINT = URI.create("https://storage.googleapis.com");

    @Option(names = "--folder", paramLabel = "FOLDER", description = "The backup directory, for a store on a volume.")
    private @Nullable Path directory;

    @Option(names = "--bucket", paramLabel = "NAME", description = "The bucket, for a store in S3.")
    private @Nullable String bucket;

    @Option(names = "--azure-account", paramLabel = "NAME", description = "The storage account, for a store in Azure.")
    private @Nullable String azureAccount;

    @Option(names = "--azure-container", paramLabel = "NAME", description = "The container in that account.")
    private @Nullable String azureContainer;

    @Option(
            names = "--gcs-bucket",
            paramLabel = "NAME",
            description = "A bucket in Google Cloud Storage, reached with GKE's workload identity.")
    private @Nullable String gcsBucket;

    @Option(
            names = "--endpoint",
            paramLabel = "URL",
            description = "The server. Default: Amazon's for the region, Azure's for the account, or Google's.")
    private @Nullable URI endpoint;

    @Option(names = "--region", paramLabel = "NAME", description = "Default: us-east-1.")
    private String region = "us-east-1";

    @Option(
            names = "--keys",
            paramLabel = "FOLDER",
            description = "A directory with the files AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY; may have"
                    + " AWS_SESSION_TOKEN, ca.crt, PROXY_USERNAME and PROXY_PASSWORD. For Azure, it has AZURE_STORAGE_KEY,"
                    + " AZURE_STORAGE_SAS_TOKEN or AZURE_STORAGE_CONNECTION_STRING.")
    private @Nullable Path keys;

    @Option(
            names = "--pod-identity",
            description = "Uses IRSA, EKS Pod Identity or AKS's workload identity instead of keys.")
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

    @Option(
            names = "--scratch",
            paramLabel = "FOLDER",
            description = "Buffers the upload parts of files over 7.8 GiB. Default: the directory for temporary files.")
    private Path scratch = Path.of(System.getProperty("java.io.tmpdir"));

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
        List<StoreRoot> given = new ArrayList<>();
        if (directory != null) {
            given.add(new StoreRoot.Directory(
                    directory.toAbsolutePath().normalize().toString()));
        }
        Stream.concat(Stream.ofNullable(bucket), Stream.ofNullable(gcsBucket))
                .map(StoreRoot.Bucket::new)
                .forEach(given::add);
        if (azureAccount != null && azureContainer != null) {
            given.add(new StoreRoot.Container(azureAccount, azureContainer));
        } else if (azureAccount != null || azureContainer != null) {
            throw new IOException("--azure-account and --azure-container: expected both, got one");
        }
        if (given.size() != 1) {
            throw new IOException(
                    "expected one of --folder, --bucket, --azure-container and --gcs-bucket, got " + given.size());
        }
        return given.getFirst();
    }

    Store open() throws IOException {
        return switch (root()) {
            case StoreRoot.Directory(String path) -> new DirectoryStore(Path.of(path));
            case StoreRoot.Bucket(String name) -> S3Store.open(gcsBucket == null ? s3(name) : gcs(name));
            case StoreRoot.Container(String account, String name) ->
                AzureStore.open(
                        new AzureSettings(account, name, Optional.ofNullable(endpoint), secret("azure"), podIdentity));
            case StoreRoot.Claim _ ->
                throw new IllegalStateException("a PVC is given as the directory where it is mounted");
        };
    }

    private S3Settings s3(String name) throws IOException {
        return new S3Settings(
                name,
                region,
                Optional.ofNullable(endpoint),
                virtualHosted,
                Optional.ofNullable(proxy),
                secret("s3"),
                podIdentity
                        ? new S3Settings.Login.PodIdentity(Optional.ofNullable(stsEndpoint))
                        : new S3Settings.Login.Keys(),
                new S3Settings.Encryption(sse, kmsKeyId),
                scratch);
    }

    private S3Settings gcs(String name) {
        return new S3Settings(
                name,
                region,
                Optional.of(Objects.requireNonNullElse(endpoint, GCS_ENDPOINT)),
                false,
                Optional.ofNullable(proxy),
                new StoreSecret("--keys", Optional.ofNullable(keys)),
                new S3Settings.Login.GkeIdentity(),
                S3Settings.Encryption.BUCKET_DEFAULT,
                scratch);
    }

    private StoreSecret secret(String kind) throws IOException {
        if (keys == null && !podIdentity) {
            throw new IOException("expected --keys or --pod-identity for the store, got neither");
        }
        return new StoreSecret(kind + ".secretName", Optional.ofNullable(keys));
    }
}
