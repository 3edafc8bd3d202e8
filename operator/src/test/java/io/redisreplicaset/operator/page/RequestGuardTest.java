package io.redisreplicaset.operator.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RequestGuardTest {
    private static final String HERE = "127.0.0.1:7002";
    private static final String KILL = "/nodes/cache-0/kill";

    private static Optional<String> refusal(String method, String path, String... headers) {
        return RequestGuard.refusal(method, path, Headers.of(headers));
    }

    @Test
    void accepts_every_loopback_host_name_on_any_port() {
        for (String host : new String[] {HERE, "localhost:9000", "[::1]:8081", "localhost"}) {
            assertThat(refusal("GET", "/events", "Host", host)).isEmpty();
            assertThat(refusal("POST", KILL, "Host", host, "Origin", "http://" + host, "Sec-Fetch-Site", "same-origin"))
                    .isEmpty();
        }
    }

    @Test
    void rejects_a_dns_rebinding_host_header() {
        for (String host : new String[] {"evil.test:7002", "localhost.evil.test", "127.0.0.1.evil.test:7002", ""}) {
            assertThat(refusal("GET", "/", "Host", host)).get().asString().startsWith("Host: expected");
            assertThat(refusal("POST", KILL, "Host", host, "Origin", "http://" + host))
                    .isPresent();
        }
    }

    @Test
    void rejects_a_cross_origin_post_even_from_localhost() {
        for (String origin : new String[] {"https://evil.test", "http://127.0.0.1:3000", "null"}) {
            assertThat(refusal("POST", KILL, "Host", HERE, "Origin", origin))
                    .contains("Origin: expected http://127.0.0.1:7002, got '" + origin + "'");
        }
        assertThat(refusal("POST", KILL, "Host", HERE)).isPresent();
    }

    @Test
    void another_site_may_link_to_the_page_but_not_read_its_event_stream() {
        assertThat(refusal("GET", "/", "Host", HERE, "Sec-Fetch-Site", "cross-site"))
                .isEmpty();
        assertThat(refusal("GET", "/events", "Host", HERE, "Sec-Fetch-Site", "cross-site"))
                .isPresent();
        assertThat(refusal("GET", "/events", "Host", HERE, "Sec-Fetch-Site", "same-site"))
                .isPresent();
    }
}
