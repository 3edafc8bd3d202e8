package io.redisreplicaset.datanode.resp;

/// The server's version information.
public final class ServerVersion {
    /// The version that HELLO and INFO report: the Redis release whose commands and formats this server implements.
    public static final String REDIS_COMPATIBLE = "7.4.7";

    private ServerVersion() {}

    /// [#REDIS_COMPATIBLE] with one byte per part: 0x010203 for 1.2.3.
    public static int redisCompatibleNumber() {
        int number = 0;
        for (String part : REDIS_COMPATIBLE.split("\\.", -1)) {
            number = (number << 8) | Integer.parseInt(part);
        }
        return number;
    }

    /// This server's own release version, not the Redis version that it emulates. It comes from the jar manifest,
    /// and is `dev` outside a jar.
    public static String ours() {
        String version = ServerVersion.class.getPackage().getImplementationVersion();
        return version == null ? "dev" : version;
    }

    /// The build id: a hex hash of this server's version ([#ours]). Builds are reproducible, so the version alone
    /// identifies one.
    public static String buildId() {
        return Integer.toHexString(ours().hashCode());
    }
}
