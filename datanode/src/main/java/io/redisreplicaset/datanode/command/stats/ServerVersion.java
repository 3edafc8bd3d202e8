package io.redisreplicaset.datanode.command.stats;

/// The server's version information.
public final class ServerVersion {
    /// The version that HELLO and INFO report: the Redis release whose commands and formats this server implements.
    public static final String REDIS_COMPATIBLE = "7.0.15";

    private ServerVersion() {}

    /// This project's version, from the jar manifest; `dev` if not running from a jar.
    public static String ours() {
        String version = ServerVersion.class.getPackage().getImplementationVersion();
        return version == null ? "dev" : version;
    }

    /// A hex build id derived only from [#ours], because builds are reproducible.
    public static String buildId() {
        return Integer.toHexString(ours().hashCode());
    }
}
