package io.redisreplicaset.operator.transfer;

import java.io.IOException;
import java.net.URI;

/// Validates the URL of a server.
final class Endpoints {
    private static final int MAX_PORT = 65_535;

    private Endpoints() {}

    /// Rejects a URL without a valid host and port. The CRD admits names that `URI` cannot parse, such as `a..b`.
    static URI valid(String field, URI url) throws IOException {
        if (url.getHost() == null || url.getScheme() == null || url.getPort() > MAX_PORT) {
            throw new IOException(field + ": expected a URL with a valid host name and port, got " + url);
        }
        return url;
    }
}
