package io.redisreplicaset.datanode.tls;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.linux.PlainReason;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The contents of the TLS files at one moment. Changes are detected by content, not modification time, because
/// Kubernetes updates them by swapping a directory symlink.
///
/// @param texts file contents by directive; for the CA directory, all its files concatenated
record TlsFiles(TlsOptions options, Map<Directive<String>, String> texts) {
    /// The size limit of a TLS file: several times the bundle of all public CAs.
    private static final int MAX_BYTES = 2 * 1024 * 1024;

    private static final List<Directive<String>> FILES = List.of(
            Directives.TLS_CERT_FILE,
            Directives.TLS_KEY_FILE,
            Directives.TLS_CLIENT_CERT_FILE,
            Directives.TLS_CLIENT_KEY_FILE,
            Directives.TLS_CA_CERT_FILE,
            Directives.TLS_CA_CERT_DIR);

    /// Reads the configured TLS files. Blocks on disk I/O.
    static TlsFiles read(TlsOptions options) throws ConfigException {
        Map<Directive<String>, String> texts = new HashMap<>();
        for (Directive<String> directive : FILES) {
            String name = options.get(directive);
            try {
                if (!name.isEmpty()) {
                    Path path = Path.of(name);
                    texts.put(directive, directive.equals(Directives.TLS_CA_CERT_DIR) ? directory(path) : file(path));
                }
            } catch (IOException | UncheckedIOException | InvalidPathException failed) {
                throw new ConfigException(directive.name() + " " + name + ": " + PlainReason.of(failed));
            }
        }
        return new TlsFiles(options, Map.copyOf(texts));
    }

    private static String file(Path path) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            return bounded(new String(in.readNBytes(MAX_BYTES + 1), StandardCharsets.ISO_8859_1));
        }
    }

    /// Reads the CA directory. As in OpenSSL, only files named by `openssl rehash` count, since other files there may
    /// be untrusted.
    private static String directory(Path path) throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> entries = Files.list(path)) {
            for (Path each : entries.sorted().toList()) {
                if (String.valueOf(each.getFileName()).matches("[0-9a-f]{8}\\.\\d+") && all.length() <= MAX_BYTES) {
                    all.append(file(each)).append('\n');
                }
            }
        }
        return bounded(all.toString());
    }

    private static String bounded(String text) throws IOException {
        if (text.length() > MAX_BYTES) {
            throw new IOException("expected at most " + MAX_BYTES + " bytes, got more");
        }
        return text;
    }

    /// Returns the contents of the directive's file, or an empty string if none is configured.
    String text(Directive<String> directive) {
        return texts.getOrDefault(directive, "");
    }

    ConfigException refusal(Directive<String> directive, String why) {
        return new ConfigException(directive.name() + " " + options.get(directive) + ": " + why);
    }

    /// Omits the file contents, which include private keys.
    @Override
    public String toString() {
        return "TlsFiles" + texts.keySet();
    }
}
