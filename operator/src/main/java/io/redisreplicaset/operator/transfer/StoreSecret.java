package io.redisreplicaset.operator.transfer;

import io.redisreplicaset.operator.desired.TlsSecret;
import io.redisreplicaset.operator.text.Pasted;
import io.redisreplicaset.operator.tls.ClientTls;
import io.redisreplicaset.operator.tls.InvalidTlsSecretException;
import io.redisreplicaset.operator.tls.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/// The mounted Secret of a store. Each call reads the files again, because an archiver outlives their rotation.
///
/// @param field the field that names the Secret, for messages
record StoreSecret(String field, Optional<Path> directory) {
    /// Reads a key or token, without the quotes or the `NAME=` of the line that it was copied from.
    Optional<String> key(String name) throws IOException {
        Optional<String> key = line(name)
                .map(line -> Pasted.value(line).replaceFirst("^(export +)?" + name + " *=", ""))
                .map(Pasted::value)
                .filter(value -> !value.isEmpty());
        requireAscii(name, key.orElse(""));
        return key;
    }

    /// Reads a value in which every visible character counts, such as a password.
    Optional<String> password(String name) throws IOException {
        Optional<String> line = line(name);
        requireAscii(name, line.orElse(""));
        return line;
    }

    private Optional<String> line(String name) throws IOException {
        Optional<String> text = text(name).filter(value -> !value.isEmpty());
        long lines = text.orElse("").lines().count();
        if (lines > 1) {
            throw new IOException(name + ": expected one line, got " + lines + ". Put only the value into the file");
        }
        return text;
    }

    /// The HTTP client's own error would show the value.
    private static void requireAscii(String name, String value) throws IOException {
        if (value.chars().anyMatch(letter -> letter < ' ' || letter > '~')) {
            throw new IOException(name + ": expected printable ASCII, got another character. Copy the value again");
        }
    }

    private Optional<String> text(String name) throws IOException {
        Optional<Path> file = directory.map(mounted -> mounted.resolve(name)).filter(Files::exists);
        return file.isPresent() ? Optional.of(KeyFile.read(file.get())) : Optional.empty();
    }

    IOException missing(String what) {
        return new IOException("the Secret of " + field + " is missing, or has no " + what);
    }

    /// Trusts only the Secret's `ca.crt`, or the JVM's CAs if it has none.
    TrustManager storeTrust() throws IOException {
        return trust(authorities());
    }

    /// Also trusts the JVM's CAs, because a store behind a private CA may use a cloud's public token service.
    TrustManager tokenTrust() throws IOException {
        List<X509Certificate> authorities = new ArrayList<>(authorities());
        if (!authorities.isEmpty()) {
            authorities.addAll(List.of(trust(List.of()).getAcceptedIssuers()));
        }
        return trust(authorities);
    }

    private List<X509Certificate> authorities() throws IOException {
        Optional<String> pem = text(TlsSecret.AUTHORITIES);
        try {
            return pem.isEmpty() ? List.of() : Pem.certificates("ca.crt of " + field, Pasted.value(pem.get()) + "\n");
        } catch (InvalidTlsSecretException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        }
    }

    private static X509TrustManager trust(List<X509Certificate> authorities) throws IOException {
        try {
            return (X509TrustManager) ClientTls.trustManagers(authorities)[0];
        } catch (GeneralSecurityException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        }
    }
}
