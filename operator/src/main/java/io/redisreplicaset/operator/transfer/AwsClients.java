package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.desired.TlsSecret;
import io.redisreplicaset.operator.tls.ClientTls;
import io.redisreplicaset.operator.tls.InvalidTlsSecretException;
import io.redisreplicaset.operator.tls.Pem;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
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
record AwsClients(S3Settings settings, Limits limits) {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(20);

    /// Leaves as many connections for other requests as open downloads may hold.
    private static final int MAX_CONNECTIONS = 2 * Store.MAX_OPEN_READS;

    private static final int MAX_PORT = 65_535;
    static final int MAX_ATTEMPTS = 7;

    /// The timeout and retry backoff of S3 and STS requests.
    ///
    /// @param request the timeout for one attempt, from its first byte to the response headers
    /// @param firstBackoff doubles with each attempt
    record Limits(Duration request, Duration firstBackoff) {
        /// The timeout lets an 8 MiB upload part be sent at 46 KiB/s. The retries cover a new pod that has no
        /// network for its first 15 s.
        static final Limits DEFAULT = new Limits(Duration.ofMinutes(3), Duration.ofMillis(500));
    }

    S3Client s3(AwsCredentialsProvider credentials) throws IOException {
        URI endpoint = valid("s3.endpoint", settings.endpoint().orElseGet(() -> amazonEndpoint(settings.region())));
        return configure(S3Client.builder(), Region.of(settings.region()), credentials)
                .httpClient(http(endpoint.getScheme(), privateAuthorities()))
                .endpointOverride(endpoint)
                .forcePathStyle(!settings.virtualHosted())
                // Many S3-compatible stores reject CRC checksums and aws-chunked bodies. S3Store sends Content-MD5.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false))
                .build();
    }

    /// Builds the STS client. It trusts public CAs as well as the user's, because a bucket behind a private CA may
    /// still use tokens from Amazon's STS.
    StsClient sts(Optional<URI> endpoint) throws IOException {
        List<X509Certificate> authorities = new ArrayList<>(privateAuthorities());
        if (!authorities.isEmpty()) {
            authorities.addAll(List.of(trustManager(List.of()).getAcceptedIssuers()));
        }
        // Prefer AWS_REGION, which EKS sets to the cluster's region: a private network may reach only that region's
        // STS.
        Region region = Region.of(SdkSystemSetting.AWS_REGION.getStringValue().orElse(settings.region()));
        var builder = configure(StsClient.builder(), region, AnonymousCredentialsProvider.create())
                .httpClient(http(endpoint.map(URI::getScheme).orElse("https"), authorities));
        if (endpoint.isPresent()) {
            builder.endpointOverride(valid("s3.stsEndpoint", endpoint.get()));
        }
        return builder.build();
    }

    /// Rejects a URL without a valid host and port. The CRD's validation admits host names that `URI` cannot parse,
    /// such as `a..b`.
    private static URI valid(String field, URI url) throws IOException {
        if (url.getHost() == null || url.getScheme() == null || url.getPort() > MAX_PORT) {
            throw new IOException(field + ": expected a URL with a valid host name and port, got " + url);
        }
        return url;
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
        BackoffStrategy backoff = BackoffStrategy.exponentialDelayHalfJitter(limits.firstBackoff(), MAX_BACKOFF);
        return AwsRetryStrategy.standardRetryStrategy().toBuilder()
                .maxAttempts(MAX_ATTEMPTS)
                .backoffStrategy(backoff)
                .throttlingBackoffStrategy(backoff)
                // Disable the SDK's retry circuit breaker: it protects a service from many parallel callers, and a
                // backup sends one request at a time.
                .circuitBreakerEnabled(false)
                .retryOnException(failure -> failure instanceof AwsServiceException refused
                        && refused.statusCode() == HttpURLConnection.HTTP_CLIENT_TIMEOUT)
                .build();
    }

    private SdkHttpClient http(String scheme, List<X509Certificate> authorities) throws IOException {
        TrustManager[] trust = {trustManager(authorities)};
        return Apache5HttpClient.builder()
                .maxConnections(MAX_CONNECTIONS)
                .connectionAcquisitionTimeout(READ_TIMEOUT)
                .connectionTimeout(CONNECT_TIMEOUT)
                .socketTimeout(READ_TIMEOUT)
                .expectContinueEnabled(false)
                .proxyConfiguration(proxy(scheme))
                .tlsTrustManagersProvider(() -> trust)
                .build();
    }

    /// Ignores `HTTPS_PROXY`: some clusters inject it into every pod, which would divert a store inside the cluster.
    private ProxyConfiguration proxy(String scheme) throws IOException {
        ProxyConfiguration.Builder proxy = ProxyConfiguration.builder().useEnvironmentVariableValues(false);
        if (settings.proxy().isEmpty()) {
            return proxy.scheme(scheme).build();
        }
        settings.secretLine("PROXY_USERNAME").ifPresent(proxy::username);
        settings.secretLine("PROXY_PASSWORD").ifPresent(proxy::password);
        return proxy.useSystemPropertyValues(false)
                .endpoint(valid("s3.proxy", settings.proxy().get()))
                .build();
    }

    private List<X509Certificate> privateAuthorities() throws IOException {
        Optional<String> pem = settings.secretFile(TlsSecret.AUTHORITIES);
        try {
            return pem.isEmpty() ? List.of() : Pem.certificates("ca.crt of s3.secretName", pem.get());
        } catch (InvalidTlsSecretException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        }
    }

    /// Builds a trust manager for the given CA certificates.
    ///
    /// @param authorities empty for the JVM's trust store
    private static X509TrustManager trustManager(List<X509Certificate> authorities) throws IOException {
        try {
            return (X509TrustManager) ClientTls.trustManagers(authorities)[0];
        } catch (GeneralSecurityException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        }
    }
}
