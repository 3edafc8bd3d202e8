package io.redisreplicaset.datanode.tls;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/// Validated TLS settings and certificates, ready for connections. Immutable and thread-safe.
///
/// Reloading the certificates creates a new context, which resumes no earlier TLS session. A peer that is no longer
/// trusted therefore cannot reconnect with an old session ticket.
public final class TlsContext {
    private static final SecureRandom RANDOM = new SecureRandom();

    static {
        // Reject TLS renegotiation, with which a client could trigger unlimited handshakes and bypass the limits on new
        // connections.
        System.setProperty("jdk.tls.rejectClientInitiatedRenegotiation", "true");
    }

    private final TlsFiles files;
    private final TlsOptions options;
    private final Identity asServer;
    private final Identity asClient;
    private final Set<X509Certificate> authorities = new LinkedHashSet<>();
    private final TrustManager[] trust;
    private final SSLContext server;
    private final SSLContext client;
    private final List<String> protocols;
    private final List<String> ciphers;

    /// @throws ConfigException names the directive whose value or file can't be used, and why
    TlsContext(TlsFiles files) throws ConfigException {
        this.files = files;
        options = files.options();
        asServer = Identity.read(
                files, Directives.TLS_CERT_FILE, Directives.TLS_KEY_FILE, options.get(Directives.TLS_KEY_FILE_PASS));
        asClient = options.hasClientIdentity()
                ? Identity.read(
                        files,
                        Directives.TLS_CLIENT_CERT_FILE,
                        Directives.TLS_CLIENT_KEY_FILE,
                        options.get(Directives.TLS_CLIENT_KEY_FILE_PASS))
                : asServer;
        for (Directive<String> source : List.of(Directives.TLS_CA_CERT_FILE, Directives.TLS_CA_CERT_DIR)) {
            if (!options.get(source).isEmpty()) {
                authorities.addAll(Identity.certificates(files, source));
            }
        }
        trust = trustIn(authorities);
        server = context(asServer, trust, options);
        client = context(asClient, trust, options);
        protocols = protocols(options.get(Directives.TLS_PROTOCOLS));
        ciphers = ciphers(options, List.of(server.getDefaultSSLParameters().getCipherSuites()));
    }

    static TrustManager[] trustIn(Set<X509Certificate> authorities) {
        if (authorities.isEmpty()) {
            return new TrustManager[0]; // an empty array trusts no CA, whereas null would trust the public CAs
        }
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (X509Certificate each : authorities) {
                store.setCertificateEntry(fingerprint(each), each);
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            return factory.getTrustManagers();
        } catch (GeneralSecurityException | IOException missing) {
            throw new IllegalStateException("this JVM does not support certificate validation", missing);
        }
    }

    private static SSLContext context(Identity identity, TrustManager[] trust, TlsOptions options) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {identity}, trust, RANDOM);
            context.getServerSessionContext()
                    .setSessionCacheSize(Math.toIntExact(options.get(Directives.TLS_SESSION_CACHE_SIZE)));
            context.getServerSessionContext()
                    .setSessionTimeout(Math.toIntExact(options.get(Directives.TLS_SESSION_CACHE_SECONDS)));
            // Minimize the client session cache, since outgoing connections never resume sessions. A size of 0 would
            // mean unlimited.
            context.getClientSessionContext().setSessionCacheSize(1);
            return context;
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this JVM does not support TLS", missing);
        }
    }

    /// Parses `tls-protocols`. Versions before 1.2 are accepted for Redis compatibility, but never enabled.
    private static List<String> protocols(String text) throws ConfigException {
        List<String> named = List.of(text.toLowerCase(Locale.ROOT).strip().split(" +", -1));
        List<String> enabledVersions = new ArrayList<>(List.of("TLSv1.3", "TLSv1.2"));
        if (text.isEmpty()) {
            return enabledVersions;
        }
        enabledVersions.removeIf(version -> !named.contains(version.toLowerCase(Locale.ROOT)));
        if (enabledVersions.isEmpty() || !named.stream().allMatch(word -> word.matches("tlsv1(\\.[123])?"))) {
            throw new ConfigException("tls-protocols: expected TLSv1.2, TLSv1.3 or both, got '" + text + "'");
        }
        return enabledVersions;
    }

    private static List<String> ciphers(TlsOptions options, List<String> offered) throws ConfigException {
        List<String> modern = CipherList.ofTls13(options.get(Directives.TLS_CIPHERSUITES), offered);
        List<String> older = CipherList.ofTls12(options.get(Directives.TLS_CIPHERS), offered);
        if (modern.isEmpty() || older.isEmpty()) {
            Directive<String> empty = modern.isEmpty() ? Directives.TLS_CIPHERSUITES : Directives.TLS_CIPHERS;
            throw new ConfigException(empty.name() + ": expected at least one cipher with AES or ChaCha20 and forward"
                    + " secrecy, got '" + options.get(empty) + "'");
        }
        List<String> all = new ArrayList<>(modern);
        all.addAll(older);
        return all;
    }

    /// Creates the TLS engine for an incoming connection.
    public SSLEngine serverEngine() {
        // With `tls-session-caching no`, give each connection a fresh SSLContext without cached sessions: the JDK has
        // no switch to disable resumption.
        SSLContext context = options.get(Directives.TLS_SESSION_CACHING) ? server : context(asServer, trust, options);
        SSLEngine engine = engine(context, false);
        switch (options.get(Directives.TLS_AUTH_CLIENTS)) {
            case "yes" -> engine.setNeedClientAuth(true);
            case "optional" -> engine.setWantClientAuth(true);
            default -> {}
        }
        return engine;
    }

    /// Creates the TLS engine for an outgoing connection. As in Redis, the peer's chain is verified but its hostname is
    /// not.
    public SSLEngine clientEngine() {
        return engine(client, true);
    }

    /// Starts TLS as the client on a connected socket, which it then owns.
    public Socket clientSocket(Socket connected) throws IOException {
        SSLSocket socket =
                (SSLSocket) client.getSocketFactory().createSocket(connected, null, connected.getPort(), true);
        socket.setSSLParameters(clientEngine().getSSLParameters());
        return socket;
    }

    private SSLEngine engine(SSLContext context, boolean isClient) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(isClient);
        SSLParameters parameters = new SSLParameters(ciphers.toArray(String[]::new), protocols.toArray(String[]::new));
        parameters.setUseCipherSuitesOrder(options.get(Directives.TLS_PREFER_SERVER_CIPHERS));
        engine.setSSLParameters(parameters);
        return engine;
    }

    TlsFiles files() {
        return files;
    }

    /// SHA-256 of the certificate that clients are shown.
    public String fingerprint() {
        return fingerprint(asServer.leaf());
    }

    public List<String> authorityFingerprints() {
        return authorities.stream().map(TlsContext::fingerprint).toList();
    }

    /// The expiry of the node's server or client certificate, whichever is earlier.
    public Instant expiry() {
        Instant ofServer = asServer.leaf().getNotAfter().toInstant();
        Instant ofClient = asClient.leaf().getNotAfter().toInstant();
        return ofServer.isBefore(ofClient) ? ofServer : ofClient;
    }

    private static String fingerprint(X509Certificate certificate) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("can't compute the certificate's SHA-256 fingerprint", impossible);
        }
    }
}
