package io.redisreplicaset.operator.transfer;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The object stores against a [MockService], with the responses of each one's protocol.
enum MockedStores {
    S3 {
        @Override
        Store open(URI endpoint, Path secret) throws IOException {
            Files.writeString(secret.resolve("AWS_ACCESS_KEY_ID"), "id");
            Files.writeString(secret.resolve("AWS_SECRET_ACCESS_KEY"), "key");
            S3Settings settings = new S3Settings(
                    "backups",
                    "us-east-1",
                    Optional.of(endpoint),
                    false,
                    Optional.empty(),
                    new StoreSecret("s3.secretName", Optional.of(secret)),
                    new S3Settings.Login.Keys(),
                    S3Settings.Encryption.BUCKET_DEFAULT,
                    secret);
            return S3Store.open(new AwsClients(settings, LIMITS));
        }

        @Override
        MockService.Response page(List<String> names, String token) {
            String files = String.join(
                    "",
                    names.stream()
                            .map("<Contents><Key>%s</Key><Size>1</Size></Contents>"::formatted)
                            .toList());
            return xml(
                    "<ListBucketResult><IsTruncated>%s</IsTruncated><NextContinuationToken>%s</NextContinuationToken>%s</ListBucketResult>"
                            .formatted(!token.isEmpty(), token, files));
        }
    },
    AZURE {
        @Override
        Store open(URI endpoint, Path secret) throws IOException {
            Files.writeString(secret.resolve("AZURE_STORAGE_KEY"), "a2V5");
            AzureSettings settings = new AzureSettings(
                    "acct",
                    "backups",
                    Optional.of(endpoint),
                    new StoreSecret("azure.secretName", Optional.of(secret)),
                    false);
            return AzureStore.open(new AzureClients(settings, LIMITS, Map.of()));
        }

        @Override
        MockService.Response page(List<String> names, String token) {
            String files = String.join(
                    "",
                    names.stream()
                            .map(
                                    "<Blob><Name>%s</Name><Properties><Content-Length>1</Content-Length></Properties></Blob>"
                                            ::formatted)
                            .toList());
            return xml("<EnumerationResults><Blobs>%s</Blobs><NextMarker>%s</NextMarker></EnumerationResults>"
                    .formatted(files, token));
        }
    };

    static final RequestLimits LIMITS = new RequestLimits(Duration.ofMinutes(3), Duration.ofMillis(1));

    abstract Store open(URI endpoint, Path secret) throws IOException;

    /// @param token empty for the last page
    abstract MockService.Response page(List<String> names, String token);

    static MockService.Response xml(String body) {
        return new MockService.Response(200, body, 0, Map.of("Content-Type", "application/xml"));
    }
}
