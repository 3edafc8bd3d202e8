import io.lettuce.core.RedisURI;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.cluster.RedisClusterClient;
import java.util.Set;
import java.util.function.UnaryOperator;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisCluster;

/// The Jedis and Lettuce workloads of config/shards/clients.
record Cluster(String host, int port, boolean usesTls, String script) {
    public static void main(String[] arguments) {
        var cluster =
                new Cluster(arguments[1], Integer.parseInt(arguments[2]), arguments[3].equals("tls"), arguments[4]);
        UnaryOperator<String> step = arguments[0].equals("jedis") ? cluster.jedis() : cluster.lettuce();
        for (String key = IO.readln(); key != null; key = IO.readln()) {
            try {
                IO.println("ok " + key + " " + step.apply(key));
            } catch (RuntimeException failure) {
                IO.println("error " + failure);
            }
        }
    }

    @SuppressWarnings("deprecation") // Most applications still use JedisCluster.
    private UnaryOperator<String> jedis() {
        var config = DefaultJedisClientConfig.builder().ssl(usesTls).build();
        var client = new JedisCluster(Set.of(new HostAndPort(host, port)), config);
        return key -> client.incr(key) + " " + client.eval(script, 1, key) + " "
                + client.mget(key, key + ":absent").getFirst();
    }

    private UnaryOperator<String> lettuce() {
        var uri = RedisURI.Builder.redis(host, port).withSsl(usesTls).build();
        var client = RedisClusterClient.create(uri).connect().sync();
        return key -> client.incr(key) + " " + client.eval(script, ScriptOutputType.VALUE, key) + " "
                + client.mget(key, key + ":absent").getFirst().getValue();
    }
}
