import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/// The Jedis and Lettuce workloads of ../dead-master.
final class Workload {
    private static final AtomicLong SEQUENCE = new AtomicLong();

    public static void main(String[] arguments) throws IOException {
        switch (arguments[0]) {
            case "jedis" -> jedis(arguments[1], arguments[2]);
            case "lettuce" -> lettuce(arguments[1], arguments[2]);
            default -> throw new IllegalArgumentException("expected jedis or lettuce, got " + arguments[0]);
        }
    }

    private static void jedis(String host, String password) throws IOException {
        var client = JedisTimeouts.connect(host, password);
        repeat("write", () -> client.rpush("jedis:log", next()) > 0);
        repeat("job", () -> client.blpop(2, "jedis:jobs") != null);
        Thread.ofPlatform().start(() -> {
            try {
                JedisTimeouts.subscribe(client, "jedis", _ -> System.out.println("message"));
            } catch (InterruptedException | RuntimeException failure) {
                failure.printStackTrace();
                System.exit(1);
            }
        });
        fillPoolOnRequest(() -> client.blpop(1, "empty"));
    }

    private static void lettuce(String host, String password) throws IOException {
        var client = LettuceTimeouts.connect(host, password);
        var writer = client.connect().sync();
        var worker = client.connect().sync();
        LettuceTimeouts.subscribe(client, "lettuce", _ -> System.out.println("message"));
        repeat("write", () -> writer.rpush("lettuce:log", next()) > 0);
        repeat("job", () -> worker.blpop(2, "lettuce:jobs") != null);
        // Lettuce has no pool to fill.
        fillPoolOnRequest(() -> {});
    }

    private static String next() {
        return String.valueOf(SEQUENCE.getAndIncrement());
    }

    private static void repeat(String event, BooleanSupplier step) {
        Runnable reporting = () -> {
            try {
                if (step.getAsBoolean()) {
                    System.out.println(event);
                }
            } catch (RuntimeException failure) {
                System.out.println("error " + failure);
            }
        };
        Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(reporting, 0, 50, TimeUnit.MILLISECONDS);
    }

    private static void fillPoolOnRequest(Runnable holdConnection) throws IOException {
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            try (var burst = Executors.newCachedThreadPool()) {
                for (int i = 0; i < Integer.parseInt(line); i++) {
                    burst.execute(holdConnection);
                }
            }
            System.out.println("pool");
        }
    }
}
