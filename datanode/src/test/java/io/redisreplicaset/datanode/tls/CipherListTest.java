package io.redisreplicaset.datanode.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CipherListTest {
    private static final List<String> OFFERED = List.of(
            "TLS_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_DHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA",
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_EMPTY_RENEGOTIATION_INFO_SCSV");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                                         | 12345
            DEFAULT:!MEDIUM                                            | 12345
            HIGH:!aNULL:!MD5:!SHA1:@STRENGTH                           | 1234
            ECDHE-RSA-AES128-SHA256:ECDHE-ECDSA-AES256-GCM-SHA384      | 41
            ECDHE-RSA-CHACHA20-POLY1305,DHE-RSA-AES128-GCM-SHA256      | 23
            ECDHE+AESGCM ECDHE+CHACHA20                                | 12
            ALL:-aRSA:DHE                                              | 13
            ALL:!aRSA:DHE                                              | 1
            ALL:+AESGCM                                                | 24513
            RC4-MD5:-:+                                                | ''
            """)
    void selects_and_orders_ciphers_as_openssl_does(String text, String places) {
        assertThat(CipherList.ofTls12(text, OFFERED).stream()
                        .map(suite -> Integer.toString(OFFERED.indexOf(suite)))
                        .collect(Collectors.joining()))
                .isEqualTo(places);
    }

    @Test
    void selects_tls_1_3_suites_by_name() {
        assertThat(CipherList.ofTls13("", OFFERED)).containsExactly(OFFERED.get(0), OFFERED.get(6));
        assertThat(CipherList.ofTls13("TLS_CHACHA20_POLY1305_SHA256:TLS_AES_128_CCM_SHA256", OFFERED))
                .containsExactly(OFFERED.get(6));
    }
}
