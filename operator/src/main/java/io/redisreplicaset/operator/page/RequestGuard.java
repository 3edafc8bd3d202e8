package io.redisreplicaset.operator.page;

import com.sun.net.httpserver.Headers;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/// That the page listens on loopback keeps other machines out, but not other sites: the visitor's browser asks on their
/// behalf. Pure.
///
/// - A site whose name was rebound to 127.0.0.1 still sends that name as `Host`.
/// - A browser names the site that asks in `Origin`, with every POST, and in `Sec-Fetch-Site`. No script changes them.
final class RequestGuard {
    /// Any port: that of a port-forward is the user's choice.
    private static final Pattern LOOPBACK = Pattern.compile("(?i)(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d{1,5})?");

    private RequestGuard() {}

    /// @return why the request is not served; empty where it is
    static Optional<String> refusal(String method, String path, Headers headers) {
        String host = header(headers, "Host");
        if (!LOOPBACK.matcher(host).matches()) {
            return Optional.of("Host: wanted localhost, 127.0.0.1 or [::1], got '" + host + "'");
        }
        String origin = header(headers, "Origin");
        boolean onlyReads = method.equals("GET");
        if (!origin.equals("http://" + host) && !(onlyReads && origin.isEmpty())) {
            return Optional.of("Origin: wanted http://" + host + ", got '" + origin + "'");
        }
        String site = header(headers, "Sec-Fetch-Site");
        // A link may lead here from anywhere.
        boolean isEntrance = onlyReads && path.equals("/");
        if (site.endsWith("-site") && !isEntrance) {
            return Optional.of("Sec-Fetch-Site: wanted same-origin, got '" + site + "'");
        }
        return Optional.empty();
    }

    private static String header(Headers headers, String name) {
        return Objects.requireNonNullElse(headers.getFirst(name), "");
    }
}
