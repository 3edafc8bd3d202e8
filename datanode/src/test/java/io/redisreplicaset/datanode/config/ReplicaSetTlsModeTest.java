package io.redisreplicaset.datanode.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReplicaSetTlsModeTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            no,        yes,      plain,     true
            preferred, yes,      plain,     true
            preferred, yes,      tls,       false
            required,  no,       plain,     false
            required,  no,       unheard,   false
            required,  optional, tls,       true
            required,  yes,      tls,       false
            required,  yes,      certified, true
            """)
    void a_proxied_client_must_meet_the_same_tls_requirements_as_a_direct_one(
            String mode, String authClients, String arrival, boolean isTaken) {
        Settings settings = new Settings();
        settings.set(Directives.REPLICASET_TLS, mode);
        settings.set(Directives.TLS_AUTH_CLIENTS, authClients);

        assertThat(ReplicaSetTlsMode.refusal(settings, ReplicaSetTlsMode.ClientSecurity.of(arrival))
                        .isEmpty())
                .isEqualTo(isTaken);
    }
}
