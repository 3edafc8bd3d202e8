package io.redisreplicaset.datanode.tls;

import io.redisreplicaset.datanode.linux.PlainReason;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.LinkedHashSet;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/// TLS for connections to the external Redis server being imported. This node's own certificate and CAs are not used.
///
/// The server's hostname is verified as well as its certificate chain. We send it a password, and unlike our own nodes
/// it has no other way to prove its identity.
public final class SourceTls {
    private final SSLContext context;
    private final String serverName;

    /// @param authorities trusted CAs as PEM; empty to use the JDK's trust store
    /// @param certificate the client certificate for `key`, as PEM; empty for none
    /// @throws IllegalArgumentException an argument is invalid; the message gives the reason
    public SourceTls(String serverName, String authorities, String certificate, String key) {
        this.serverName = serverName;
        try {
            TrustManager[] trust = authorities.isEmpty()
                    ? null
                    : TlsContext.trustIn(new LinkedHashSet<>(Pem.certificates(authorities)));
            context = SSLContext.getInstance("TLS");
            context.init(certificate.isEmpty() ? null : identity(certificate, key), trust, null);
        } catch (GeneralSecurityException | RuntimeException refused) {
            // Report a RuntimeException as invalid input too, because a corrupt key makes the JDK throw all kinds of
            // them.
            throw new IllegalArgumentException("tls: " + PlainReason.of(refused), refused);
        }
    }

    private static KeyManager[] identity(String certificate, String key) throws GeneralSecurityException {
        List<X509Certificate> chain = Pem.certificates(certificate);
        return new KeyManager[] {
            new Identity(chain, PrivateKeys.read(key, "", chain.getFirst().getPublicKey()))
        };
    }

    /// Creates the TLS engine for one connection.
    public SSLEngine engine(int port) {
        SSLEngine engine = context.createSSLEngine(serverName, port);
        engine.setUseClientMode(true);
        engine.setSSLParameters(verifyingHostname(engine.getSSLParameters()));
        return engine;
    }

    /// Runs the handshake on a connected, blocking socket. Closing the result closes that socket too.
    public Socket secure(Socket plain) throws IOException {
        SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(plain, serverName, plain.getPort(), true);
        socket.setSSLParameters(verifyingHostname(socket.getSSLParameters()));
        socket.startHandshake();
        return socket;
    }

    private static SSLParameters verifyingHostname(SSLParameters parameters) {
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        return parameters;
    }
}
