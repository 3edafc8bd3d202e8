package io.redisreplicaset.operator.transfer;

import com.google.auth.oauth2.ComputeEngineCredentials;
import com.google.auth.oauth2.GoogleCredentials;
import io.redisreplicaset.operator.failure.PlainReason;
import java.io.IOException;
import java.util.Locale;
import java.util.Objects;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;

/// Sends the S3 client's unsigned requests to the XML API of Cloud Storage, with a token of GKE's workload identity.
/// Each attempt gets a current token, and a failure to get one is retried like a network error.
record GkeHttpClient(SdkHttpClient http, GoogleCredentials identity) implements SdkHttpClient {
    private static final String AMAZON = "x-amz-";
    private static final String AMAZON_METADATA = AMAZON + "meta-";

    /// Asks only the metadata server, unlike the library's default, which also tries files and other platforms.
    static SdkHttpClient around(SdkHttpClient http) {
        return new GkeHttpClient(http, ComputeEngineCredentials.create());
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        try {
            identity.refreshIfExpired();
        } catch (IOException failed) {
            return new NoToken(PlainReason.of(failed).lines().findFirst().orElse(""));
        }
        String token = Objects.requireNonNull(identity.getAccessToken()).getTokenValue();
        SdkHttpRequest.Builder google = request.httpRequest().toBuilder().putHeader("Authorization", "Bearer " + token);
        // Cloud Storage documents Amazon's headers only for requests with Amazon's signature.
        request.httpRequest().forEachHeader((name, values) -> {
            String lowerCase = name.toLowerCase(Locale.ROOT);
            if (lowerCase.startsWith(AMAZON)) {
                google.removeHeader(name);
            }
            if (lowerCase.startsWith(AMAZON_METADATA)) {
                google.putHeader("x-goog-" + lowerCase.substring(AMAZON.length()), values);
            }
        });
        return http.prepareRequest(HttpExecuteRequest.builder()
                .request(google.build())
                .contentStreamProvider(request.contentStreamProvider().orElse(null))
                .build());
    }

    /// Fails when it is called, because only then does the SDK retry.
    private record NoToken(String reason) implements ExecutableHttpRequest {
        @Override
        public HttpExecuteResponse call() throws IOException {
            throw new IOException("GKE's metadata server gave no token: " + reason);
        }

        @Override
        public void abort() {}
    }

    @Override
    public void close() {
        http.close();
    }
}
