package io.redisreplicaset.operator;

import io.redisreplicaset.operator.tls.InvalidTlsSecretException;
import io.redisreplicaset.operator.tls.Pem;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import redis.clients.jedis.DefaultJedisClientConfig;

/// The contents of the Secret `<set>-connection`, as an application reads them.
public record Binding(Map<String, String> files) {
    @SuppressWarnings("deprecation") // SslOptions reads a trust store from a file only
    public DefaultJedisClientConfig.Builder login() {
        var login = DefaultJedisClientConfig.builder().password(files.get("password"));
        if (!files.getOrDefault("uri", "").startsWith("rediss:")) {
            return login;
        }
        // The host name does not resolve on the test machine, but the certificate is still verified against it.
        SSLParameters named = new SSLParameters();
        named.setServerNames(List.of(new SNIHostName(files.get("host"))));
        named.setEndpointIdentificationAlgorithm("HTTPS");
        return login.ssl(true).sslParameters(named).sslSocketFactory(trusting().getSocketFactory());
    }

    private SSLContext trusting() {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (X509Certificate authority : Pem.certificates("ca.crt", files.get("ca.crt"))) {
                store.setCertificateEntry(Pem.fingerprint(authority), authority);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException | InvalidTlsSecretException unusable) {
            throw new AssertionError(unusable);
        }
    }
}
