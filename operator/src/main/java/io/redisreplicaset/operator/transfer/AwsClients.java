package io.redisreplicaset.operator.transfer;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Optional;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.PartitionMetadata;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sts.StsClient;

/// Builds the SDK's clients of S3 and STS, with the same proxy, timeouts and retries.
///
/// Region, credentials and defaults mode are always set, so the SDK never queries the instance metadata service.
record AwsClients(S3Settings settings, RequestLimits limits) {
    /// Leaves as many connections for other requests as open downloads may hold.
    private static final int MAX_CONNECTIONS = 2 * Store.MAX_OPEN_READS;

    S3Client s3(AwsCredentialsProvider credentials) throws IOException {
        URI endpoint =
                Endpoints.valid("s3.endpoint", settings.endpoint().orElseGet(() -> amazonEndpoint(settings.region())));
        SdkHttpClient http = http(endpoint.getScheme(), settings.secret().storeTrust());
        return configure(S3Client.builder(), Region.of(settings.region()), credentials)
                .httpClient(
                        settings.login() instanceof S3Settings.Login.GkeIdentity ? GkeHttpClient.around(http) : http)
                .endpointOverride(endpoint)
                .forcePathStyle(!settings.virtualHosted())
                // Many S3-compatible stores reject CRC checksums and aws-chunked bodies. S3Store sends Content-MD5.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false))
                .build();
    }

    StsClient sts(Optional<URI> endpoint) throws IOException {
        // Prefer AWS_REGION, which EKS sets to the cluster's region: a private network may reach only that region's
        // STS.
        Region region = Region.of(SdkSystemSetting.AWS_REGION.getStringValue().orElse(settings.region()));
        var builder = configure(StsClient.builder(), region, AnonymousCredentialsProvider.create())
                .httpClient(http(
                        endpoint.map(URI::getScheme).orElse("https"),
                        settings.secret().tokenTrust()));
        if (endpoint.isPresent()) {
            builder.endpointOverride(Endpoints.valid("s3.stsEndpoint", endpoint.get()));
        }
        return builder.build();
    }

    /// Returns the regional Amazon S3 endpoint, never the global one, so that egress rules can list its host name.
    static URI amazonEndpoint(String region) {
        return URI.create("https://s3." + region + "."
                + PartitionMetadata.of(Region.of(region)).dnsSuffix());
    }

    private <B extends AwsClientBuilder<B, ?>> B configure(
            B builder, Region region, AwsCredentialsProvider credentials) {
        return builder.region(region)
                .credentialsProvider(credentials)
                .defaultsMode(DefaultsMode.STANDARD)
                .overrideConfiguration(client -> client.retryStrategy(retries())
                        .apiCallAttemptTimeout(limits.request())
                        .defaultProfileFile(ProfileFile.aggregator().build()));
    }

    private RetryStrategy retries() {
        BackoffStrategy backoff =
                BackoffStrategy.exponentialDelayHalfJitter(limits.firstBackoff(), RequestLimits.MAX_BACKOFF);
        return AwsRetryStrategy.standardRetryStrategy().toBuilder()
                .maxAttempts(RequestLimits.MAX_ATTEMPTS)
                .backoffStrategy(backoff)
                .throttlingBackoffStrategy(backoff)
                // The SDK's circuit breaker would deny the retries of parallel downloads after a short outage.
                .circuitBreakerEnabled(false)
                .retryOnException(failure -> failure instanceof AwsServiceException refused
                        && refused.statusCode() == HttpURLConnection.HTTP_CLIENT_TIMEOUT)
                .build();
    }

    private SdkHttpClient http(String scheme, TrustManager trust) throws IOException {
        return Apache5HttpClient.builder()
                .maxConnections(MAX_CONNECTIONS)
                .connectionAcquisitionTimeout(RequestLimits.READ_TIMEOUT)
                .connectionTimeout(RequestLimits.CONNECT_TIMEOUT)
                .socketTimeout(RequestLimits.READ_TIMEOUT)
                .expectContinueEnabled(false)
                .proxyConfiguration(proxy(scheme))
                .tlsTrustManagersProvider(() -> new TrustManager[] {trust})
                .build();
    }

    /// Ignores `HTTPS_PROXY`: some clusters inject it into every pod, which would divert a store inside the cluster.
    private ProxyConfiguration proxy(String scheme) throws IOException {
        ProxyConfiguration.Builder proxy = ProxyConfiguration.builder().useEnvironmentVariableValues(false);
        if (settings.proxy().isEmpty()) {
            return proxy.scheme(scheme).build();
        }
        settings.secret().password("PROXY_USERNAME").ifPresent(proxy::username);
        settings.secret().password("PROXY_PASSWORD").ifPresent(proxy::password);
        return proxy.useSystemPropertyValues(false)
                .endpoint(Endpoints.valid("s3.proxy", settings.proxy().get()))
                .build();
    }
}
