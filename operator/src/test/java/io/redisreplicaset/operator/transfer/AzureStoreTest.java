package io.redisreplicaset.operator.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the Azure store's credentials and errors. One mock on loopback is both the Blob service and Entra ID.
final class AzureStoreTest {
    private static final String SAS = "sv=2023-11-03&sp=rwdl&sig=s3cr%2Bet%3D";

    @TempDir
    private Path secret;

    private AzureSettings settings(Optional<URI> endpoint, boolean usesPodIdentity) {
        return new AzureSettings(
                "acct", "backups", endpoint, new StoreSecret("azure.secretName", Optional.of(secret)), usesPodIdentity);
    }

    private Store store(URI endpoint) throws IOException {
        return AzureStore.open(new AzureClients(settings(Optional.of(endpoint), false), MockedStores.LIMITS, Map.of()));
    }

    private AzureKey key(String name, String text) throws IOException {
        Files.writeString(secret.resolve(name), text);
        return AzureKey.read(settings(Optional.empty(), false).secret(), "acct");
    }

    private static MockService.Response error(int status, String code) {
        return new MockService.Response(
                status,
                "<Error><Code>" + code + "</Code><Message>s3cr</Message></Error>",
                0,
                Map.of("x-ms-error-code", code, "Content-Type", "application/xml"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a2V5cw==",
                "\"a2V5cw==\"\r\n",
                "DefaultEndpointsProtocol=https;AccountName=acct;AccountKey=a2V5cw==;EndpointSuffix=core.windows.net",
                "accountkey=a2V5cw==; accountname=acct;"
            })
    void an_account_key_is_found_in_each_of_its_forms(String text) throws IOException {
        assertThat(key("AZURE_STORAGE_CONNECTION_STRING", text)).isEqualTo(new AzureKey.Account("a2V5cw=="));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                SAS,
                "?" + SAS,
                "https://acct.blob.core.windows.net/backups?" + SAS,
                "BlobEndpoint=https://acct.blob.core.windows.net/;SharedAccessSignature=" + SAS
            })
    void a_sas_token_is_found_in_each_of_its_forms(String text) throws IOException {
        assertThat(key("AZURE_STORAGE_KEY", text)).isEqualTo(new AzureKey.Sas(SAS));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "AccountName=other;AccountKey=s3cr | of the account acct, got one of other",
                "s3cr!t | expected an account key",
                "AccountName=acct;AccountKey= | expected an account key",
                "'' | is missing, or has no AZURE_STORAGE_KEY"
            })
    void an_unusable_key_is_refused_without_showing_it(String text, String reason) {
        assertThatThrownBy(() -> key("AZURE_STORAGE_KEY", text))
                .hasMessageContaining(reason)
                .hasMessageNotContaining("s3cr");
    }

    @Test
    void two_different_credentials_are_ambiguous() throws IOException {
        AzureKey account = key("AZURE_STORAGE_KEY", "a2V5");
        assertThat(key("AZURE_STORAGE_CONNECTION_STRING", "AccountKey=a2V5")).isEqualTo(account);

        assertThatThrownBy(() -> key("AZURE_STORAGE_SAS_TOKEN", SAS))
                .hasMessageContaining("expected one credential, got different ones in AZURE_STORAGE_KEY and");
    }

    @Test
    void an_open_store_uses_a_credential_that_was_rotated_in_the_secret() throws IOException {
        try (MockService azure = new MockService(_ -> error(404, "BlobNotFound"))) {
            Files.writeString(secret.resolve("AZURE_STORAGE_KEY"), "a2V5");
            Store store = store(azure.endpoint());
            assertThat(store.read("a")).isEmpty();

            Files.writeString(secret.resolve("AZURE_STORAGE_KEY"), SAS);
            assertThat(store.read("a")).isEmpty();

            assertThat(azure.requests().getFirst().headers().getFirst("Authorization"))
                    .startsWith("SharedKey acct:");
            assertThat(azure.requests().getLast().uri()).hasToString("/acct/backups/a?" + SAS);
        }
    }

    @ParameterizedTest
    @CsvSource({"403, AuthenticationFailed", "404, ContainerNotFound"})
    void a_refusal_is_reported_by_its_status_and_code_only(int status, String code) throws IOException {
        Files.writeString(secret.resolve("AZURE_STORAGE_SAS_TOKEN"), SAS);
        try (MockService azure = new MockService(_ -> error(status, code))) {
            Store store = store(azure.endpoint());
            String message = azure.endpoint() + "/acct/backups/a: the server says " + status + " " + code;

            assertThatThrownBy(() -> store.read("a")).hasMessage(message);
            assertThatThrownBy(() -> store.list("a", (_, _) -> true)).hasMessage(message);
            assertThatThrownBy(() -> store.write("a", InputStream.nullInputStream(), 0))
                    .hasMessage(message)
                    .hasNoCause();
        }
    }

    @Test
    void a_server_that_is_down_is_reported_in_plain_words() throws IOException {
        Files.writeString(secret.resolve("AZURE_STORAGE_SAS_TOKEN"), SAS);
        URI closed;
        try (MockService azure = new MockService(_ -> error(500, ""))) {
            closed = azure.endpoint();
        }

        assertThatThrownBy(() -> store(closed).read("a")).hasMessageEndingWith("/backups/a: Connection refused");
    }

    @Test
    void the_directories_of_a_hierarchical_namespace_are_not_files() throws IOException {
        String size = "<Properties><Content-Length>0</Content-Length></Properties>";
        try (MockService azure = new MockService(_ -> MockedStores.xml("<EnumerationResults><Blobs><Blob><Name>a</Name>"
                + size + "<Metadata><hdi_isfolder>true</hdi_isfolder></Metadata></Blob><Blob><Name>a/b</Name>" + size
                + "</Blob></Blobs></EnumerationResults>"))) {
            List<String> names = new ArrayList<>();

            MockedStores.AZURE.open(azure.endpoint(), secret).list("", (name, _) -> names.add(name));

            assertThat(names).containsExactly("a/b");
        }
    }

    @ParameterizedTest
    @CsvSource({
        ", https://acct.blob.core.windows.net",
        "https://acct.blob.core.chinacloudapi.cn:443/, https://acct.blob.core.chinacloudapi.cn",
        "http://azurite:10000, http://azurite:10000/acct",
        "http://azurite:10000/acct/, http://azurite:10000/acct"
    })
    void only_an_endpoint_with_a_port_has_the_account_in_its_path(@Nullable URI endpoint, String url)
            throws IOException {
        assertThat(AzureClients.serviceUrl(settings(Optional.ofNullable(endpoint), false)))
                .isEqualTo(url);
    }

    private Map<String, String> injected(MockService authority) throws IOException {
        return Map.of(
                "AZURE_CLIENT_ID",
                "client",
                "AZURE_TENANT_ID",
                "tenant",
                "AZURE_AUTHORITY_HOST",
                authority.endpoint() + "/",
                "AZURE_FEDERATED_TOKEN_FILE",
                Files.writeString(secret.resolve("token"), "pod-token").toString());
    }

    private Store withIdentity(MockService azure, Map<String, String> environment) throws IOException {
        return AzureStore.open(
                new AzureClients(settings(Optional.of(azure.endpoint()), true), MockedStores.LIMITS, environment));
    }

    private static boolean asksForToken(MockService.Request request) {
        return request.uri().getPath().equals("/tenant/oauth2/v2.0/token");
    }

    private static MockService.Response token(int seconds) {
        return new MockService.Response(
                200,
                "{\"token_type\": \"Bearer\", \"expires_in\": " + seconds + ", \"access_token\": \"entra-token\"}",
                0,
                Map.of("Content-Type", "application/json"));
    }

    @Test
    void a_workload_identity_exchanges_the_pods_token_once() throws Exception {
        try (MockService azure = MockService.withTls(
                secret, request -> asksForToken(request) ? token(3_600) : error(404, "BlobNotFound"))) {
            Store store = withIdentity(azure, injected(azure));

            assertThat(store.read("a")).isEmpty();
            store.remove("a");

            assertThat(azure.requests()).map(MockService.Request::method).containsExactly("POST", "GET", "DELETE");
            assertThat(URLDecoder.decode(azure.requests().getFirst().body(), StandardCharsets.UTF_8))
                    .contains("client_assertion=pod-token", "client_id=client", "https://storage.azure.com/.default");
            assertThat(azure.requests().getLast().headers().getFirst("Authorization"))
                    .isEqualTo("Bearer entra-token");
        }
    }

    @Test
    void an_expired_token_is_renewed_with_the_rotated_token_file() throws Exception {
        try (MockService azure = MockService.withTls(
                secret, request -> asksForToken(request) ? token(-1) : error(404, "BlobNotFound"))) {
            Store store = withIdentity(azure, injected(azure));
            assertThat(store.read("a")).isEmpty();

            Files.writeString(secret.resolve("token"), "rotated-token");
            assertThat(store.read("a")).isEmpty();

            assertThat(azure.requests())
                    .filteredOn(AzureStoreTest::asksForToken)
                    .last()
                    .matches(request -> request.body().contains("rotated-token"));
        }
    }

    @Test
    void an_identity_that_entra_id_refuses_is_reported_without_the_token() throws Exception {
        String refusal =
                "{\"error\": \"invalid_client\", \"error_description\": \"AADSTS700213: No federated credential\"}";
        try (MockService azure = MockService.withTls(secret, _ -> new MockService.Response(401, refusal))) {
            Store store = withIdentity(azure, injected(azure));

            assertThatThrownBy(() -> store.read("a"))
                    .hasMessageContaining("Microsoft Entra ID gave no token: AADSTS700213")
                    .hasMessageNotContaining("pod-token");

            assertThat(azure.requests()).allMatch(AzureStoreTest::asksForToken).hasSizeLessThanOrEqualTo(2);
        }
    }

    @Test
    void a_token_request_that_fails_is_retried_only_with_its_storage_request() throws Exception {
        try (MockService azure = MockService.withTls(secret, _ -> new MockService.Response(200, "{", 1, Map.of()))) {
            Store store = withIdentity(azure, injected(azure));

            assertThatThrownBy(() -> store.remove("a")).hasMessageContaining("Microsoft Entra ID gave no token");

            assertThat(azure.requests()).hasSizeBetween(2, RequestLimits.MAX_ATTEMPTS);
        }
    }

    @Test
    void a_pod_without_an_azure_identity_fails_and_uses_no_other_credentials() throws Exception {
        Files.writeString(secret.resolve("AZURE_STORAGE_KEY"), "a2V5");
        try (MockService azure = MockService.withTls(secret, _ -> error(500, ""))) {
            Map<String, String> environment = new HashMap<>(injected(azure));
            environment.remove("AZURE_CLIENT_ID");

            assertThatThrownBy(() -> withIdentity(azure, environment))
                    .hasMessageStartingWith("the pod has no Azure identity: AZURE_CLIENT_ID");

            assertThat(azure.requests()).isEmpty();
        }
    }
}
