package io.redisreplicaset.operator.transfer;

import com.azure.core.credential.AccessToken;
import com.azure.core.credential.TokenCredential;
import com.azure.core.credential.TokenRequestContext;
import com.azure.core.http.HttpClient;
import com.azure.core.http.policy.FixedDelayOptions;
import com.azure.core.http.policy.RetryOptions;
import com.azure.identity.WorkloadIdentityCredentialBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;

/// Exchanges the pod's ServiceAccount token for one of Microsoft Entra ID. Unlike the SDK's default chain, this never
/// falls back to another source, so a mistake cannot make a transfer run with the identity of its Kubernetes node.
///
/// The storage client caches the token. Each renewal builds a new credential, which reads the rotated token file.
record AksIdentity(WorkloadIdentityCredentialBuilder credentials) implements TokenCredential {
    /// A failure to get a token, as opposed to one of the storage service. It is checked, because the SDK
    /// drops an unchecked exception that has an unchecked cause.
    static final class NoToken extends Exception {
        private static final long serialVersionUID = 1;

        NoToken(Throwable cause) {
            super(cause);
        }
    }

    static TokenCredential of(Map<String, String> environment, HttpClient http) throws IOException {
        return new AksIdentity(new WorkloadIdentityCredentialBuilder()
                .clientId(injected(environment, "AZURE_CLIENT_ID"))
                .tenantId(injected(environment, "AZURE_TENANT_ID"))
                .tokenFilePath(injected(environment, "AZURE_FEDERATED_TOKEN_FILE"))
                .authorityHost(injected(environment, "AZURE_AUTHORITY_HOST"))
                // Discovery would ask the public cloud about the authority, whichever cloud the cluster is in.
                .disableInstanceDiscovery()
                // The storage client retries the whole request.
                .retryOptions(new RetryOptions(new FixedDelayOptions(0, Duration.ZERO)))
                .httpClient(http));
    }

    private static String injected(Map<String, String> environment, String variable) throws IOException {
        String value = environment.getOrDefault(variable, "");
        if (value.isBlank()) {
            throw new IOException("the pod has no Azure identity: " + variable
                    + " is not set. Enable workload identity in the cluster, and give the ServiceAccount of"
                    + " azure.serviceAccountName the annotation azure.workload.identity/client-id. Only new"
                    + " pods get it");
        }
        return value;
    }

    /// Replaces the request of the storage client, in which a server's challenge can name any other service.
    private static TokenRequestContext storage() {
        return new TokenRequestContext().addScopes("https://storage.azure.com/.default");
    }

    @Override
    public Mono<AccessToken> getToken(TokenRequestContext request) {
        return Mono.defer(() -> credentials.build().getToken(storage())).onErrorMap(NoToken::new);
    }

    @Override
    public AccessToken getTokenSync(TokenRequestContext request) {
        try {
            return credentials.build().getTokenSync(storage());
        } catch (RuntimeException failed) {
            throw Exceptions.propagate(new NoToken(failed));
        }
    }
}
