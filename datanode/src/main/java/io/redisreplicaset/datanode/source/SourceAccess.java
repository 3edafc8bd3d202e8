package io.redisreplicaset.datanode.source;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The address and credentials of the external Redis server being imported. Only the master has them, and only in
/// memory.
///
/// @param token identifies this version of the values, so that the operator can check whether the node is up to date
/// @param user empty for the default user
/// @param password empty for none
/// @param selfId the [Successor] id that all shards of a sharded set share
/// @param selfUid the UID of a replica set's resource, which a copy of its volumes does not share
/// @param selfName what the source calls this set in messages
public record SourceAccess(
        String token,
        String host,
        int port,
        String user,
        String password,
        Optional<Tls> tls,
        Optional<String> selfId,
        Optional<String> selfUid,
        Optional<String> selfName) {
    /// Creates the settings of a client that is no set.
    public SourceAccess(String token, String host, int port, String user, String password, Optional<Tls> tls) {
        this(token, host, port, user, password, tls, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /// The TLS settings for connecting to the external Redis server being imported.
    ///
    /// @param serverName the name that the server's certificate must match
    /// @param authorities trusted CAs as PEM; empty to use the public CAs
    /// @param certificate the client certificate for `key`, as PEM; empty for none
    public record Tls(String serverName, String authorities, String certificate, String key) {
        @Override
        public String toString() {
            return "TLS to " + serverName;
        }
    }

    /// Parses lines of the form `<name> <base64 value>`. Unknown names, as from a newer release, are ignored.
    ///
    /// @throws IllegalArgumentException names the invalid field, and never contains a secret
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
            throw new IllegalArgumentException("port: expected 1 to 65535, got '" + port + "'");
        }
        if (!field.apply("host").matches("[!-~]{1,255}")) {
            throw new IllegalArgumentException(
                    "host: expected a name or an address, got '" + field.apply("host") + "'");
        }
        Optional<Tls> tls = Optional.ofNullable(values.get("tls-name"))
                .map(name -> new Tls(name, field.apply("tls-ca"), field.apply("tls-cert"), field.apply("tls-key")));
        return new SourceAccess(
                field.apply("token"),
                field.apply("host"),
                Integer.parseInt(port),
                field.apply("user"),
                field.apply("password"),
                tls,
                Optional.ofNullable(values.get("self-id")).map(Successor::requireId),
                Optional.ofNullable(values.get("self-uid")).map(Successor::requireId),
                Optional.ofNullable(values.get("self-name")).map(Successor::requireName));
    }

    /// The AUTH command for the external Redis server being imported; empty if there is no password.
    public Optional<List<String>> login() {
        return Optional.of(user.isEmpty() ? List.of("AUTH", password) : List.of("AUTH", user, password))
                .filter(_ -> !password.isEmpty());
    }

    public String address() {
        return host + ":" + port;
    }

    @Override
    public String toString() {
        return address();
    }
}
