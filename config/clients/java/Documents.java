import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.json.Path2;

/// Writes with Jedis's JSON and Bloom APIs until a line arrives on stdin, and prints each acknowledged round. Then it
/// fails unless it reads all of them back. See `config/clients/modules/failover`.
public final class Documents {
    record Event(int id, String text) {}

    record Log(int count, List<Event> events) {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        try (RedisClient client = RedisClient.create("127.0.0.1", Integer.parseInt(arguments[0]))) {
            client.jsonSetWithEscape("jedis", new Log(0, List.of()));
            client.bfReserve("jedis:seen", 1e-12, 10);
            List<Event> acknowledged = new ArrayList<>();
            int sent = 0;
            while (System.in.available() == 0) {
                Event event = new Event(++sent, "café \"" + sent + "\"");
                try {
                    client.jsonArrAppendWithEscape("jedis", Path2.of("$.events"), event);
                    client.jsonNumIncrBy("jedis", Path2.of("$.count"), 1);
                    require(client.bfAdd("jedis:seen", event.text()), "the filter already had " + event);
                    acknowledged.add(event);
                    System.out.println(sent);
                } catch (JedisException unknownOutcome) {
                    System.err.println(unknownOutcome);
                }
                Thread.sleep(5);
            }
            verify(client, acknowledged, sent);
        }
    }

    @SuppressWarnings("deprecation") // The replacement returns no objects of the caller's class.
    private static void verify(RedisClient client, List<Event> acknowledged, int sent) {
        Log log = client.jsonGet("jedis", Log.class);
        require(log.events().containsAll(acknowledged), "an acknowledged event is lost");
        require(Set.copyOf(log.events()).size() == log.events().size(), "an event is stored twice");
        require(log.count() >= acknowledged.size() && log.count() <= sent, "the count is " + log.count());
        String[] items = acknowledged.stream().map(Event::text).toArray(String[]::new);
        require(!client.bfMExists("jedis:seen", items).contains(false), "an acknowledged item is lost");
    }

    private static void require(boolean holds, String failure) {
        if (!holds) {
            throw new AssertionError(failure);
        }
    }
}
