package io.redisreplicaset.operator.transfer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;

/// The credentials for a bucket. Unlike the SDK's default chain, this never falls back to another source, so a
/// mistake cannot make a transfer run with the role of its Kubernetes node.
final class S3Credentials {
    private static final String SESSION_NAME = "rrs-transfer";

    private S3Credentials() {}

    static AwsCredentialsProvider of(AwsClients clients) throws IOException {
        return switch (clients.settings().login()) {
            case S3Settings.Login.Keys() -> currentKeys(clients.settings());
            case S3Settings.Login.PodIdentity(Optional<URI> stsEndpoint) -> podIdentity(clients, stsEndpoint);
            // GkeHttpClient adds the token.
            case S3Settings.Login.GkeIdentity() -> AnonymousCredentialsProvider.create();
        };
    }

    /// Reads the keys for each request, because an archiver outlives their rotation.
    private static AwsCredentialsProvider currentKeys(S3Settings settings) throws IOException {
        AwsCredentials _ = keys(settings);
        return () -> {
            try {
                return keys(settings);
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        };
    }

    private static AwsCredentials keys(S3Settings settings) throws IOException {
        String id = required(settings, "AWS_ACCESS_KEY_ID");
        String key = required(settings, "AWS_SECRET_ACCESS_KEY");
        return settings.secret()
                .key("AWS_SESSION_TOKEN")
                .<AwsCredentials>map(token -> AwsSessionCredentials.create(id, key, token))
                .orElseGet(() -> AwsBasicCredentials.create(id, key));
    }

    private static String required(S3Settings settings, String key) throws IOException {
        return settings.secret().key(key).orElseThrow(() -> settings.secret().missing(key));
    }

    /// Returns credentials for the pod's IAM role. Uses IRSA or EKS Pod Identity, depending on which environment
    /// variables EKS has injected. Both renew the credentials before they expire.
    private static AwsCredentialsProvider podIdentity(AwsClients clients, Optional<URI> stsEndpoint)
            throws IOException {
        if (isSet(SdkSystemSetting.AWS_ROLE_ARN) && isSet(SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE)) {
            return StsWebIdentityTokenFileCredentialsProvider.builder()
                    .stsClient(clients.sts(stsEndpoint))
                    .roleSessionName(SESSION_NAME)
                    .build();
        }
        if (isSet(SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_FULL_URI)) {
            return podIdentityAgent();
        }
        throw new IOException("the pod has no AWS identity. Give the ServiceAccount of s3.serviceAccountName the"
                + " annotation eks.amazonaws.com/role-arn, or an EKS Pod Identity association. Only new pods get it");
    }

    /// Returns a credentials provider for the EKS Pod Identity agent. Makes the first request here, with retries,
    /// because a new pod may have no network yet and the SDK retries without backoff.
    private static AwsCredentialsProvider podIdentityAgent() throws IOException {
        AwsCredentialsProvider agent = ContainerCredentialsProvider.builder().build();
        FirstConnection.DEFAULT.open(() -> {
            try {
                return agent.resolveCredentials();
            } catch (SdkException failed) {
                throw new IOException("the EKS Pod Identity agent: " + AwsFailure.reason(failed), failed);
            }
        });
        return agent;
    }

    private static boolean isSet(SdkSystemSetting setting) {
        return setting.getStringValue().filter(value -> !value.isBlank()).isPresent();
    }
}
