package io.redisreplicaset.datanode.wire;

import io.redisreplicaset.datanode.persistence.PeerServer;
import java.io.IOException;
import java.nio.file.Path;

/// The servers that [MigrationMatrixIT] moves data from, each product's oldest release first.
enum MigrationSource {
    REDIS_6_2,
    REDIS_7_0,
    REDIS_7_2,
    REDIS_7_4,
    REDIS_8_6,
    REDIS_8_8,
    VALKEY_8_0,
    VALKEY_9_0,
    VALKEY_9_1;

    Server start(Path directory, String... directives) throws IOException {
        return switch (this) {
            case REDIS_6_2 -> PeerServer.redis("6.2", directory, directives);
            case REDIS_7_0 -> Program.REDIS.startAt(PeerServer.freePort(), directory, directives);
            case REDIS_7_2 -> PeerServer.redis("7.2", directory, directives);
            case REDIS_7_4 -> PeerServer.redis("7.4", directory, directives);
            case REDIS_8_6 -> PeerServer.redis("8.6", directory, directives);
            case REDIS_8_8 -> PeerServer.redis("8.8", directory, directives);
            case VALKEY_8_0 -> PeerServer.valkey("8.0", directory, directives);
            case VALKEY_9_0 -> PeerServer.valkey("9.0", directory, directives);
            case VALKEY_9_1 -> PeerServer.valkey(directory, directives);
        };
    }

    boolean has(LaterWrites writes) {
        return switch (writes) {
            case SINCE_7_0 -> isAtLeast(REDIS_7_0) || isValkey();
            case FIELD_TTLS -> isAtLeast(REDIS_7_4) || isAtLeast(VALKEY_9_0);
            case HSETEX_AND_HGETEX -> isAtLeast(REDIS_8_6) || isAtLeast(VALKEY_9_0);
            case MSETEX_AND_HGETDEL -> isAtLeast(REDIS_8_6) || isAtLeast(VALKEY_9_1);
            case SINCE_REDIS_8_4, STREAMS_SINCE_REDIS_8_6 -> isAtLeast(REDIS_8_6);
            case SINCE_REDIS_8_8, STREAMS_SINCE_REDIS_8_8 -> isAtLeast(REDIS_8_8);
            case SINCE_VALKEY_9_0 -> isAtLeast(VALKEY_9_0);
            case SINCE_VALKEY_9_1 -> isAtLeast(VALKEY_9_1);
        };
    }

    private boolean isAtLeast(MigrationSource release) {
        return isValkey() == release.isValkey() && compareTo(release) >= 0;
    }

    private boolean isValkey() {
        return name().startsWith("VALKEY");
    }
}
