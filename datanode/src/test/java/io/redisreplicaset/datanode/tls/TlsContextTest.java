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
    void reads_a_key_in_each_of_its_forms(String kind, String conversion, String mark) throws ConfigException {
        Pair issued = authority.issue("node", kind);
        Path key = directory.resolve("converted.key");
        openssl(conversion, "-passout pass:1234 -in", issued.key(), "-out", key);
        settings.set(Directives.TLS_KEY_FILE, key.toString());
        settings.set(Directives.TLS_KEY_FILE_PASS, "1234");

        assertThat(key).content().contains(mark);
        assertThat(load().fingerprint()).isEqualTo(issued.fingerprint());
    }

    @Test
    void tells_a_missing_password_from_a_wrong_one() {
        Path key = directory.resolve("locked.key");
        openssl("pkey -aes256 -passout pass:1234 -in", pair.key(), "-out", key);
        settings.set(Directives.TLS_KEY_FILE, key.toString());
        assertThatThrownBy(this::load).hasMessageContaining("wanted a password");

        settings.set(Directives.TLS_KEY_FILE_PASS, "4321");
        assertThatThrownBy(this::load).hasMessageContaining("the password is wrong");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tls-cert-file        | ''             | wanted a file for TLS, got none
            tls-ca-cert-file     | ''             | wanted a file for checking the certificates
            tls-key-file         | /nowhere       | No such file or directory
            tls-key-file         | /dev/zero      | wanted at most 2097152 bytes
            tls-key-file         | @authority.key | the private key does not match the certificate
            tls-key-file         | @node.crt      | wanted a private key in PEM form, got none
            tls-cert-file        | @node.key      | wanted a certificate in PEM form, got none
            tls-client-cert-file | @node.crt      | tls-client-key-file: wanted a file
            tls-protocols        | TLSv1.1        | wanted TLSv1.2, TLSv1.3 or both, got 'TLSv1.1'
            tls-protocols        | TLSv1.2 SSLv3  | wanted TLSv1.2, TLSv1.3 or both
            tls-ciphers          | RC4            | wanted at least one cipher
            tls-ciphersuites     | HIGH           | wanted at least one cipher
            """)
    void names_the_directive_that_is_wrong(String name, String value, String why) throws ConfigException {
        settings.apply(settings.check(
                Objects.requireNonNull(Directives.find(name)), List.of(value.replace("@", directory + "/"))));

        assertThatThrownBy(this::load).isInstanceOf(ConfigException.class).hasMessageContainingAll(name, why);
    }

    @Test
    void trusts_all_of_a_bundle_and_the_hashed_files_of_a_directory() throws IOException, ConfigException {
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
    void takes_changed_files_once() throws ConfigException {
        TlsReloader renewal = new TlsReloader(load());
        assertThat(renewal.poll()).isEqualTo(new PollResult.Nothing());

        Pair renewed = authority.issue("node");

        assertThat(List.of(renewal.poll(), renewal.poll()))
                .containsExactly(new PollResult.Renewed(), new PollResult.Nothing());
        assertThat(renewal.active().fingerprint()).isEqualTo(renewed.fingerprint());
    }

    @Test
    void keeps_what_it_has_while_a_file_is_half_written_and_reports_it_once() throws IOException, ConfigException {
        TlsContext first = load();
        TlsReloader renewal = new TlsReloader(first);
        Path bundle = authority.own().certificate();
        Files.writeString(bundle, Files.readString(bundle) + "-----BEGIN CERTIFICATE-----\nMIIB");

        assertThat(List.of(renewal.poll(), renewal.poll(), renewal.poll(), renewal.poll()))
                .containsExactly(
                        new PollResult.Nothing(),
                        new PollResult.Unusable("tls-ca-cert-file " + bundle
                                + ": wanted the line END CERTIFICATE, got the end of the file"),
                        new PollResult.Nothing(),
                        new PollResult.Nothing());
        assertThat(renewal.active()).isSameAs(first);
    }
}
