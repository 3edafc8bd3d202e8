package io.redisreplicaset.operator.cluster;

import io.redisreplicaset.operator.desired.TlsSecret;
import io.redisreplicaset.operator.tls.Pem;
import io.redisreplicaset.operator.tls.UnfitException;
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
import redis.clients.jedis.HostAndPort;

/// Connects as an application does that knows nothing but the Secret `<set>-connection`, and reads it each time.
record BoundApplication(KubernetesCluster cluster, String set) {

    Map<String, String> binding() {
        return TlsSecret.files(cluster.client()
                .secrets()
                .inNamespace(cluster.namespace())
                .withName(set + "-connection")
                .require());
    }

    String told(String key) {
        return binding().getOrDefault(key, "");
    }

    PacedWriter writer() {
        HostAndPort door = cluster.set(set).masterDoor();
        return new PacedWriter(() -> door, this::login, PacedWriter.REPLY_MILLIS);
    }

    @SuppressWarnings("deprecation") // SslOptions reads a trust store from a file only
    private DefaultJedisClientConfig.Builder login() {
        Map<String, String> binding = binding();
        var login = DefaultJedisClientConfig.builder().password(binding.get("password"));
        if (!binding.getOrDefault("uri", "").startsWith("rediss:")) {
            return login;
        }
        // This machine does not resolve the name, and the certificate is held against it all the same.
        SSLParameters named = new SSLParameters();
        named.setServerNames(List.of(new SNIHostName(binding.get("host"))));
        named.setEndpointIdentificationAlgorithm("HTTPS");
        return login.ssl(true)
                .sslParameters(named)
                .sslSocketFactory(trusting(binding).getSocketFactory());
    }

    private static SSLContext trusting(Map<String, String> binding) {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (X509Certificate authority : Pem.certificates("ca.crt", binding.get("ca.crt"))) {
                store.setCertificateEntry(Pem.fingerprint(authority), authority);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException | UnfitException unusable) {
            throw new AssertionError(unusable);
        }
    }
}
