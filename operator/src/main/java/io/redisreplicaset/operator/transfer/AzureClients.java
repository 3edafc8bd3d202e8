package io.redisreplicaset.operator.transfer;

import com.azure.core.credential.AzureSasCredential;
import com.azure.core.http.HttpClient;
import com.azure.core.http.jdk.httpclient.JdkHttpClientBuilder;
import com.azure.core.util.ConfigurationBuilder;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.blob.BlobServiceVersion;
import com.azure.storage.common.StorageSharedKeyCredential;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/// Builds the SDK's client of a container, and builds it again when the Secret's key has changed. Thread-safe.
final class AzureClients {
    /// Fixed, so that a newer SDK does not ask for a version that a region or an emulator lacks.
    static final BlobServiceVersion VERSION = BlobServiceVersion.V2023_11_03;

    private static final int HTTPS_PORT = 443;

    private record Keyed(AzureKey key, BlobContainerClient client) {}

    private final AzureSettings settings;
    private final RequestLimits limits;
    private final String serviceUrl;
    private final HttpClient http;
    private final Optional<BlobContainerClient> withIdentity;
    private volatile @Nullable Keyed withKey;

    /// @param environment the variables that AKS injects for a workload identity
    AzureClients(AzureSettings settings, RequestLimits limits, Map<String, String> environment) throws IOException {
        this.settings = settings;
        this.limits = limits;
        serviceUrl = serviceUrl(settings);
        http = http(settings.secret().storeTrust(), limits);
        if (settings.usesPodIdentity() && !serviceUrl.startsWith("https:")) {
            throw new IOException("azure.endpoint: expected https, which a workload identity needs, got " + serviceUrl);
        }
        withIdentity = settings.usesPodIdentity()
                ? Optional.of(builder()
                        .credential(AksIdentity.of(
                                environment, http(settings.secret().tokenTrust(), limits)))
                        .buildClient())
                : Optional.empty();
    }

    /// The SDK expects the account in the path if and only if the URL has a port, as an emulator's has.
    static String serviceUrl(AzureSettings settings) throws IOException {
        URI url = Endpoints.valid(
                "azure.endpoint",
                settings.endpoint()
                        .orElseGet(() -> URI.create("https://" + settings.account() + ".blob.core.windows.net")));
        String path = url.getPath().replace("/", "");
        String origin = url.getScheme() + "://" + url.getHost();
        if (path.isEmpty() && (url.getPort() == -1 || url.getPort() == HTTPS_PORT)) {
            return origin;
        }
        if (url.getPort() == -1 || !(path.isEmpty() || path.equals(settings.account()))) {
            throw new IOException("azure.endpoint: expected http(s)://host, or http(s)://host:port/"
                    + settings.account() + ", got the path " + url.getPath());
        }
        return origin + ":" + url.getPort() + "/" + settings.account();
    }

    String containerUrl() {
        return serviceUrl + "/" + settings.container();
    }

    RequestLimits limits() {
        return limits;
    }

    BlobContainerClient container() throws IOException {
        if (withIdentity.isPresent()) {
            return withIdentity.get();
        }
        AzureKey key = AzureKey.read(settings.secret(), settings.account());
        Keyed current = withKey;
        if (current == null || !current.key().equals(key)) {
            BlobContainerClientBuilder builder = switch (key) {
                case AzureKey.Account(String base64) ->
                    builder().credential(new StorageSharedKeyCredential(settings.account(), base64));
                case AzureKey.Sas(String query) -> builder().credential(new AzureSasCredential(query));
            };
            current = new Keyed(key, builder.buildClient());
            withKey = current;
        }
        return current.client();
    }

    private BlobContainerClientBuilder builder() {
        return new BlobContainerClientBuilder()
                .endpoint(serviceUrl)
                .containerName(settings.container())
                .serviceVersion(VERSION)
                .httpClient(http)
                .retryOptions(new RequestRetryOptions(
                        RetryPolicyType.EXPONENTIAL,
                        RequestLimits.MAX_ATTEMPTS,
                        (Duration) null,
                        limits.firstBackoff(),
                        RequestLimits.MAX_BACKOFF,
                        null));
    }

    /// Ignores `HTTPS_PROXY`, as the S3 client does.
    private static HttpClient http(TrustManager trust, RequestLimits limits) throws IOException {
        try {
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(null, new TrustManager[] {trust}, null);
            return new JdkHttpClientBuilder(
                            java.net.http.HttpClient.newBuilder().sslContext(tls))
                    .configuration(new ConfigurationBuilder(_ -> Map.of(), _ -> Map.of(), _ -> Map.of()).build())
                    .connectionTimeout(RequestLimits.CONNECT_TIMEOUT)
                    .writeTimeout(limits.request())
                    .responseTimeout(limits.request())
                    .readTimeout(RequestLimits.READ_TIMEOUT)
                    .build();
        } catch (GeneralSecurityException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        }
    }
}
