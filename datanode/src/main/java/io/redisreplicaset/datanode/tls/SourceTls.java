package io.redisreplicaset.datanode.tls;

import io.redisreplicaset.datanode.failure.PlainReason;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.LinkedHashSet;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/// TLS to a server outside of the set. Unlike a node of the set it proves nothing by a login, and is sent a password:
/// so its name is checked as well as its chain. The node's own certificate and authorities have no part in it.
public final class SourceTls {
    private final SSLContext context;
    private final String serverName;

    /// @param authorities as PEM; empty for those that this Java trusts
    /// @param certificate as PEM, with its `key`; empty to show none
    /// @throws IllegalArgumentException one of them can't be used, and why
    public SourceTls(String serverName, String authorities, String certificate, String key) {
        this.serverName = serverName;
        try {
            TrustManager[] trust = authorities.isEmpty()
                    ? null
                    : TlsContext.trustIn(new LinkedHashSet<>(Pem.certificates(authorities)));
            context = SSLContext.getInstance("TLS");
            context.init(certificate.isEmpty() ? null : identity(certificate, key), trust, null);
        } catch (GeneralSecurityException | RuntimeException refused) {
            // The JDK finds some damage only when it computes with the key, and throws what it likes then.
            throw new IllegalArgumentException("tls: " + PlainReason.of(refused), refused);
        }
    }

    private static KeyManager[] identity(String certificate, String key) throws GeneralSecurityException {
        List<X509Certificate> chain = Pem.certificates(certificate);
        return new KeyManager[] {
            new Identity(chain, PrivateKeys.read(key, "", chain.getFirst().getPublicKey()))
        };
    }

    /// For one connection.
    public SSLEngine engine(int port) {
        SSLEngine engine = context.createSSLEngine(serverName, port);
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        return engine;
    }
}
