package io.redisreplicaset.datanode.tls;

import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.linux.PlainReason;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/// This node's TLS certificate chain and private key. The certificate is sent even if the peer does not list its CA as
/// trusted. The JDK's key manager would send none in that case, and the peer's log would not show the real cause.
final class Identity extends X509ExtendedKeyManager {
    private static final String ALIAS = "node";

    private final List<X509Certificate> chain;
    private final PrivateKey key;

    Identity(List<X509Certificate> chain, PrivateKey key) {
        this.chain = chain;
        this.key = key;
    }

    static Identity read(TlsFiles files, Directive<String> chainFile, Directive<String> keyFile, String password)
            throws ConfigException {
        List<X509Certificate> chain = certificates(files, chainFile);
        try {
            return new Identity(
                    chain,
                    PrivateKeys.read(
                            files.text(keyFile), password, chain.getFirst().getPublicKey()));
        } catch (GeneralSecurityException | RuntimeException refused) {
            // Report a RuntimeException as an invalid key too, because a corrupt key makes the JDK throw all kinds of
            // them.
            throw files.refusal(keyFile, PlainReason.of(refused));
        }
    }

    static List<X509Certificate> certificates(TlsFiles files, Directive<String> file) throws ConfigException {
        try {
            return Pem.certificates(files.text(file));
        } catch (GeneralSecurityException refused) {
            throw files.refusal(file, PlainReason.of(refused));
        }
    }

    X509Certificate leaf() {
        return chain.getFirst();
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return chain.toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return key;
    }

    @Override
    public String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
        return ALIAS;
    }

    @Override
    public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
        return ALIAS;
    }

    @Override
    public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
        return ALIAS;
    }

    @Override
    public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return ALIAS;
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return new String[] {ALIAS};
    }
}
