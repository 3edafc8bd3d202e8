package io.redisreplicaset.datanode.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.redisreplicaset.datanode.source.SourceAccess;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Parses the arguments that name a running server.
final class SourceUrl {
    static final String PASSWORD_VARIABLE = "REDISCLI_AUTH";

    private static final int DEFAULT_PORT = 6379;
    private static final List<String> TLS_OPTIONS = List.of("--cacert", "--cert", "--key");
    private static final Pattern URL = Pattern.compile(
            "redis(?<tls>s)?://(?:(?<user>[^:@/]+)@)?(?<host>[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(?<port>\\d{1,5}))?/?");

    private SourceUrl() {}

    /// Parses a `redis://` or `rediss://` URL and its options into connection settings.
    ///
    /// @throws IllegalArgumentException for invalid arguments; the message omits the URL, which may hold a password
    static SourceAccess parse(String url, List<String> options, Map<String, String> environment) throws IOException {
        var parts = URL.matcher(url);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "expected redis[s]://[user@]host[:port], with any password in " + PASSWORD_VARIABLE);
        }
        boolean isTls = parts.group("tls") != null;
        if (!isTls && !options.isEmpty()) {
            throw new IllegalArgumentException("only rediss:// takes options, got '" + options.getFirst() + "'");
        }
        String host = parts.group("host");
        return new SourceAccess(
                "",
                host,
                Optional.ofNullable(parts.group("port")).map(Integer::parseInt).orElse(DEFAULT_PORT),
                Optional.ofNullable(parts.group("user")).orElse(""),
                environment.getOrDefault(PASSWORD_VARIABLE, ""),
                isTls ? Optional.of(tls(host, options)) : Optional.empty());
    }

    private static SourceAccess.Tls tls(String host, List<String> options) throws IOException {
        Map<String, String> pem = new HashMap<>();
        for (int i = 0; i < options.size(); i += 2) {
            String option = options.get(i);
            if (!TLS_OPTIONS.contains(option) || i + 1 == options.size()) {
                throw new IllegalArgumentException(
                        "expected one of " + TLS_OPTIONS + " and a file, got '" + option + "'");
            }
            try (InputStream file = new FileInputStream(options.get(i + 1))) {
                pem.put(option, new String(file.readAllBytes(), UTF_8));
            }
        }
        return new SourceAccess.Tls(
                host, pem.getOrDefault("--cacert", ""), pem.getOrDefault("--cert", ""), pem.getOrDefault("--key", ""));
    }
}
