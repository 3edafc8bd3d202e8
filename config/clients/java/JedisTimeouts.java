import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisConnectionException;

final class JedisTimeouts {
    static RedisClient connect(String host, String password) {
        var config = DefaultJedisClientConfig.builder()
                .password(password)
                .connectionTimeoutMillis(1000)
                .socketTimeoutMillis(3000)
                .blockingSocketTimeoutMillis(3000)
                .build();
        // Each idle connection to a dead machine would cost one more timeout.
        var pool = new ConnectionPoolConfig();
        pool.setMinEvictableIdleDuration(Duration.ofSeconds(2));
        pool.setTimeBetweenEvictionRuns(Duration.ofMillis(500));
        pool.setTestWhileIdle(false);
        return RedisClient.builder()
                .hostAndPort(host, 6379)
                .clientConfig(config)
                .poolConfig(pool)
                .build();
    }

    // The blocking timeout also applies to subscribers, so they repeat their SUBSCRIBE as a heartbeat.
    // Do not use ping(): with RESP3, a fast PONG ends the subscription with "Unexpected message".
    static void subscribe(RedisClient client, String channel, Consumer<String> handle) throws InterruptedException {
        while (true) {
            var heartbeat = Executors.newSingleThreadScheduledExecutor();
            var subscriber = new JedisPubSub() {
                @Override
                public void onSubscribe(String name, int count) {
                    heartbeat.schedule(() -> subscribe(channel), 1, TimeUnit.SECONDS);
                }

                @Override
                public void onMessage(String name, String message) {
                    handle.accept(message);
                }
            };
            try {
                client.subscribe(subscriber, channel);
            } catch (JedisConnectionException lost) {
                Thread.sleep(100);
            } finally {
                heartbeat.shutdownNow();
            }
        }
    }
}
