package io.redisreplicaset.datanode.wire;

import io.redisreplicaset.testing.GrowingPoll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.awaitility.Awaitility;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.params.ShutdownParams;
import redis.clients.jedis.util.SafeEncoder;

/// A server process: a data node, Redis or Valkey.
public interface Server extends AutoCloseable {
    Duration TIMEOUT = Duration.ofSeconds(60);

    int port();

    long pid();

    String log();

    /// Waits until the process has exited.
    void awaitExit();

    boolean isAlive();

    @Override
    void close();

    default Jedis client() {
        return new Jedis("127.0.0.1", port(), (int) TIMEOUT.toMillis());
    }

    default Wire wire() {
        return new Wire(port());
    }

    /// Sends SIGKILL and waits until the process has exited.
    default void killAtOnce() {
        try {
            signal("KILL");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        awaitExit();
    }

    /// Sends SHUTDOWN SAVE and waits until the process has exited.
    default void shutDown() {
        try (Jedis client = client()) {
            client.shutdown(ShutdownParams.shutdownParams().save());
        } catch (JedisConnectionException gone) {
            // A successful SHUTDOWN closes the connection without a reply.
        }
        awaitExit();
    }

    /// @param name such as `TERM`
    default void signal(String name) throws IOException {
        ProcessSignal.send(pid(), name);
    }

    default void awaitLog(String phrase) {
        Awaitility.await("log of the server: " + phrase)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> log().contains(phrase) || !isAlive());
        if (!log().contains(phrase)) {
            throw new AssertionError("no '" + phrase + "' in the log:\n" + log());
        }
    }

    /// Returns DEBUG DIGEST, which is equal for equal data on Redis and on a data node.
    default String digest() {
        try (Jedis client = client()) {
            return new String(
                    (byte[]) client.sendCommand(() -> SafeEncoder.encode("DEBUG"), "DIGEST"),
                    StandardCharsets.US_ASCII);
        }
    }

    /// Returns the value of an INFO field, or `(none)` if there is no such field.
    default String info(String name) {
        try (Jedis client = client()) {
            return client.info()
                    .lines()
                    .filter(line -> line.startsWith(name + ":"))
                    .map(line -> line.substring(name.length() + 1))
                    .findFirst()
                    .orElse("(none)");
        }
    }

    default void awaitInfo(String name, String value) {
        Awaitility.await(name + " is " + value)
                .atMost(TIMEOUT)
                .pollInterval(new GrowingPoll(20))
                .until(() -> info(name).equals(value));
    }

    /// Makes this server a replica of `master`.
    default void follow(Server master) {
        try (Jedis client = client()) {
            client.replicaof("127.0.0.1", master.port());
        }
    }

    /// Waits until this server's link is up and its offset equals that of `master`.
    default void awaitSyncedWith(Server master) {
        awaitInfo("master_link_status", "up");
        Awaitility.await("replica at the offset of its master")
                .atMost(TIMEOUT)
                .pollInterval(new GrowingPoll(20))
                .until(() -> info("master_repl_offset").equals(master.info("master_repl_offset")));
    }
}
