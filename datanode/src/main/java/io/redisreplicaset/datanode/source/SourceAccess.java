package io.redisreplicaset.datanode.source;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Where the source is, and how to get in. Only the master knows it, and only in memory.
///
/// @param token the coordinator's name for all of this: by it that one sees whether the node is up to date
/// @param user empty for the default user
/// @param password empty for none
public record SourceAccess(String token, String host, int port, String user, String password, Optional<Tls> tls) {
    /// @param serverName that the source's certificate must have
    /// @param authorities as PEM; empty for the public ones
    /// @param certificate as PEM, with its `key`; empty where none is shown
    public record Tls(String serverName, String authorities, String certificate, String key) {
        @Override
        public String toString() {
            return "TLS to " + serverName;
        }
    }

    /// Reads lines of a name, a blank, and a value in base64. Names of a later release are passed over.
    ///
    /// @throws IllegalArgumentException naming the field that is amiss, and never a secret
    public static SourceAccess parse(String text) {
        Map<String, String> values = new HashMap<>();
        for (String line : text.lines().toList()) {
            String[] words = line.split(" ", 2);
            byte[] value = Base64.getDecoder().decode(words.length == 2 ? words[1] : "");
            values.put(words[0], new String(value, StandardCharsets.UTF_8));
        }
        UnaryOperator<String> field = name -> values.getOrDefault(name, "");
        String port = field.apply("port");
        if (!port.matches("[1-9][0-9]{0,4}") || Integer.parseInt(port) > 65_535) {
            throw new IllegalArgumentException("port: wanted 1 to 65535, got '" + port + "'");
        }
        if (!field.apply("host").matches("[!-~]{1,255}")) {
            throw new IllegalArgumentException("host: wanted a name or an address, got '" + field.apply("host") + "'");
        }
        Optional<Tls> tls = Optional.ofNullable(values.get("tls-name"))
                .map(name -> new Tls(name, field.apply("tls-ca"), field.apply("tls-cert"), field.apply("tls-key")));
        return new SourceAccess(
                field.apply("token"),
                field.apply("host"),
                Integer.parseInt(port),
                field.apply("user"),
                field.apply("password"),
                tls);
    }

    /// The command that logs in; empty where none is needed.
    public Optional<List<String>> login() {
        return Optional.of(user.isEmpty() ? List.of("AUTH", password) : List.of("AUTH", user, password))
                .filter(_ -> !password.isEmpty());
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
