package io.redisreplicaset.operator.transfer;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.Credentials;
import io.redisreplicaset.operator.desired.TlsSecret;
import io.redisreplicaset.operator.tls.Pem;
import io.redisreplicaset.operator.tls.UnfitException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// Makes the client of a bucket from a folder with the files of a Secret.
final class S3Access {
    private static final int CONNECT_SECONDS = 10;
    private static final int READ_SECONDS = 120;

    /// A part takes that long at 46 KiB a second.
    private static final Duration REQUEST = Duration.ofMinutes(3);

    /// With pauses that double from the first: a server may be away for some seconds.
    private static final int TRIES = 5;
    private static final int FIRST_PAUSE_MILLIS = 300;

    private S3Access() {}

    static Client client(String endpoint, String region, Path secret) throws IOException {
        String id = required(secret, "AWS_ACCESS_KEY_ID");
        String key = required(secret, "AWS_SECRET_ACCESS_KEY");
        Credentials credentials = entry(secret, "AWS_SESSION_TOKEN")
                .map(token -> Credentials.of(id, key, token))
                .orElseGet(() -> Credentials.of(id, key));
        Path authorities = secret.resolve(TlsSecret.AUTHORITIES);
        if (Files.exists(authorities)) {
            trust(Files.readString(authorities));
        }
        String base = endpoint.endsWith("/") ? endpoint : endpoint + "/";
        return Client.s3()
                .region(region)
                .credentials(credentials)
                .baseUrlFactory((_, _) -> base)
                .httpClient(new TimedRequests(REQUEST))
                .connectTimeout(CONNECT_SECONDS, TimeUnit.SECONDS)
                .readTimeout(READ_SECONDS, TimeUnit.SECONDS)
                .retryMaxAttempts(TRIES)
                .retryInitialInterval(FIRST_PAUSE_MILLIS, TimeUnit.MILLISECONDS)
                .retryStatusCodes(408, 429, 500, 502, 503, 504)
                .build();
    }

    private static String required(Path secret, String name) throws IOException {
        return entry(secret, name)
                .orElseThrow(() -> new IOException("the Secret of s3.secretName is missing, or has no " + name));
    }

    private static Optional<String> entry(Path secret, String name) throws IOException {
        Path file = secret.resolve(name);
        String value = Files.exists(file) ? Files.readString(file).strip() : "";
        // Java refuses such a header by quoting it.
        if (value.chars().anyMatch(letter -> letter < ' ' || letter > '~')) {
            throw new IOException(name + ": wanted one line of ASCII, got other text");
        }
        return Optional.of(value).filter(text -> !text.isEmpty());
    }

    /// For all of this process, which talks HTTPS to nobody else.
    private static void trust(String pem) throws IOException {
        try {
            KeyStore trusted = KeyStore.getInstance("JKS");
            trusted.load(null, null);
            for (X509Certificate each : Pem.certificates("ca.crt of s3.secretName", pem)) {
                trusted.setCertificateEntry(String.valueOf(trusted.size()), each);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            HttpsURLConnection.setDefaultSSLSocketFactory(context.getSocketFactory());
        } catch (GeneralSecurityException | UnfitException unfit) {
            throw new IOException(unfit.getMessage(), unfit);
        }
    }
}
