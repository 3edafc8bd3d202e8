package io.redisreplicaset.operator.page;

import com.sun.net.httpserver.Headers;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/// Rejects cross-site requests (CSRF) and DNS rebinding. Listening on loopback does not stop these, because the user's
/// own browser sends them. Pure.
///
/// - A site whose name was rebound to 127.0.0.1 still sends that name in the `Host` header.
/// - Browsers identify the requesting site in `Origin` (on every POST) and `Sec-Fetch-Site`. Scripts cannot forge them.
final class RequestGuard {
    /// Matches any port, because the user chooses the local port of a port-forward.
    private static final Pattern LOOPBACK = Pattern.compile("(?i)(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d{1,5})?");

    private RequestGuard() {}

    /// Returns the reason for rejecting an HTTP request, or empty if the request is allowed.
    static Optional<String> refusal(String method, String path, Headers headers) {
        String host = header(headers, "Host");
        if (!LOOPBACK.matcher(host).matches()) {
            return Optional.of("Host: expected localhost, 127.0.0.1 or [::1], got '" + host + "'");
        }
        String origin = header(headers, "Origin");
        boolean onlyReads = method.equals("GET");
        if (!origin.equals("http://" + host) && !(onlyReads && origin.isEmpty())) {
            return Optional.of("Origin: expected http://" + host + ", got '" + origin + "'");
        }
        String site = header(headers, "Sec-Fetch-Site");
        // Allow a cross-site `GET /`, so that other sites can link to the dashboard.
        boolean isEntrance = onlyReads && path.equals("/");
        if (site.endsWith("-site") && !isEntrance) {
            return Optional.of("Sec-Fetch-Site: expected same-origin, got '" + site + "'");
        }
        return Optional.empty();
    }

    private static String header(Headers headers, String name) {
        return Objects.requireNonNullElse(headers.getFirst(name), "");
    }
}
