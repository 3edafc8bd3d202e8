package io.redisreplicaset.datanode.tls;

import static io.redisreplicaset.datanode.tls.Authority.openssl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.tls.Authority.Pair;
import io.redisreplicaset.datanode.tls.TlsReloader.PollResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TlsContextTest {
    private final Settings settings = new Settings();

    @TempDir
    Path directory = Path.of("");

    private Authority authority;
    private Pair pair;

    @BeforeEach
    void certify() {
        authority = Authority.in(directory, "authority");
        pair = authority.issue("node");
        settings.set(Directives.TLS_CERT_FILE, pair.certificate().toString());
        settings.set(Directives.TLS_KEY_FILE, pair.key().toString());
        settings.set(Directives.TLS_CA_CERT_FILE, authority.own().certificate().toString());
    }

    private TlsContext load() throws ConfigException {
        return TlsReloader.load(new TlsOptions(settings), null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rsa:1024                              | pkey                      | BEGIN PRIVATE KEY
            rsa:1024                              | pkey -traditional         | BEGIN RSA PRIVATE KEY
            rsa:1024                              | pkey -traditional -aes256 | AES-256-CBC
            ec -pkeyopt ec_paramgen_curve:P-256   | pkey -traditional         | BEGIN EC PRIVATE KEY
            ec -pkeyopt ec_paramgen_curve:P-521   | pkey -traditional -aes128 | AES-128-CBC
            ec -pkeyopt ec_paramgen_curve:P-384   | pkey -aes256              | BEGIN ENCRYPTED PRIVATE KEY
            ed25519                               | pkey                      | BEGIN PRIVATE KEY
            """)
    void loads_a_private_key_in_each_supported_format(String kind, String conversion, String mark)
            throws ConfigException {
        Pair issued = authority.issue("node", kind);
        Path key = directory.resolve("converted.key");
        openssl(conversion, "-passout pass:1234 -in", issued.key(), "-out", key);
        settings.set(Directives.TLS_KEY_FILE, key.toString());
        settings.set(Directives.TLS_KEY_FILE_PASS, "1234");

        assertThat(key).content().contains(mark);
        assertThat(load().fingerprint()).isEqualTo(issued.fingerprint());
    }

    @Test
    void distinguishes_a_missing_key_password_from_a_wrong_one() {
        Path key = directory.resolve("locked.key");
        openssl("pkey -aes256 -passout pass:1234 -in", pair.key(), "-out", key);
        settings.set(Directives.TLS_KEY_FILE, key.toString());
        assertThatThrownBy(this::load).hasMessageContaining("expected a password");

        settings.set(Directives.TLS_KEY_FILE_PASS, "4321");
        assertThatThrownBy(this::load).hasMessageContaining("the password is wrong");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tls-cert-file        | ''             | expected a file for TLS, got none
            tls-ca-cert-file     | ''             | expected a file for checking the certificates
            tls-key-file         | /nowhere       | No such file or directory
            tls-key-file         | /dev/zero      | expected at most 2097152 bytes
            tls-key-file         | @authority.key | the private key does not match the certificate
            tls-key-file         | @node.crt      | expected a private key in PEM form, got none
            tls-cert-file        | @node.key      | expected a certificate in PEM form, got none
            tls-client-cert-file | @node.crt      | tls-client-key-file: expected a file
            tls-protocols        | TLSv1.1        | expected TLSv1.2, TLSv1.3 or both, got 'TLSv1.1'
            tls-protocols        | TLSv1.2 SSLv3  | expected TLSv1.2, TLSv1.3 or both
            tls-ciphers          | RC4            | expected at least one cipher
            tls-ciphersuites     | HIGH           | expected at least one cipher
            """)
    void an_error_names_the_invalid_tls_directive(String name, String value, String why) throws ConfigException {
        settings.apply(settings.check(
                Objects.requireNonNull(Directives.find(name)), List.of(value.replace("@", directory + "/"))));

        assertThatThrownBy(this::load).isInstanceOf(ConfigException.class).hasMessageContainingAll(name, why);
    }

    @Test
    void trusts_every_ca_in_the_bundle_and_the_hashed_directory() throws IOException, ConfigException {
        Pair second = Authority.in(directory, "second").own();
        Pair third = Authority.in(directory, "third").own();
        String both =
                Files.readString(authority.own().certificate()) + "# a note\n" + Files.readString(second.certificate());
        settings.set(Directives.TLS_CA_CERT_FILE, Files.writeString(directory.resolve("bundle"), both) + "");
        Files.createSymbolicLink(directory.resolve("0123abcd.0"), third.certificate());
        settings.set(Directives.TLS_CA_CERT_DIR, directory.toString());

        assertThat(load().authorityFingerprints())
                .containsExactly(authority.own().fingerprint(), second.fingerprint(), third.fingerprint());
    }

    @Test
    void a_renewed_certificate_is_reloaded_once() throws ConfigException {
        TlsReloader renewal = new TlsReloader(load());
        assertThat(renewal.poll()).isEqualTo(new PollResult.Nothing());

        Pair renewed = authority.issue("node");

        assertThat(List.of(renewal.poll(), renewal.poll()))
                .containsExactly(new PollResult.Renewed(), new PollResult.Nothing());
        assertThat(renewal.active().fingerprint()).isEqualTo(renewed.fingerprint());
    }

    @Test
    void a_partially_written_file_keeps_the_old_context_and_is_reported_once() throws IOException, ConfigException {
        TlsContext first = load();
        TlsReloader renewal = new TlsReloader(first);
        Path bundle = authority.own().certificate();
        Files.writeString(bundle, Files.readString(bundle) + "-----BEGIN CERTIFICATE-----\nMIIB");

        assertThat(List.of(renewal.poll(), renewal.poll(), renewal.poll(), renewal.poll()))
                .containsExactly(
                        new PollResult.Nothing(),
                        new PollResult.Unusable("tls-ca-cert-file " + bundle
                                + ": expected the line END CERTIFICATE, got the end of the file"),
                        new PollResult.Nothing(),
                        new PollResult.Nothing());
        assertThat(renewal.active()).isSameAs(first);
    }
}
