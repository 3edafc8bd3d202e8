package io.redisreplicaset.datanode.warmup;

import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.script.ScriptEngine;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.client.LoopbackClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/// The requests of the JIT warm-up: a job queue in Lua, a blocked worker, and the common commands of a cache.
final class WarmUpWorkload {
    /// The keys are reused after this many rounds, which bounds the data. It is prime, so that each pipeline
    /// meets every key.
    private static final int KEY_COUNT = 499;

    /// Stands for the round's key number in the commands below.
    private static final String NUMBER = "#";

    private static final List<String[]> GREETING =
            parse("CLIENT SETNAME warm-up", "HELLO 3", "SELECT 0", "PING", "EVAL return 0", "DEL counter");
    private static final List<String[]> WAITS = parse("BZPOPMIN ready 20", "BRPOP tasks 20.5");
    private static final List<String[]> WAKE_UPS = parse("ZADD ready 0 #", "LPUSH tasks #");
    private static final List<String[]> QUIT = parse("QUIT");

    /// Each round sends one of these pipelines.
    private static final List<List<String[]>> PIPELINES = List.of(
            parse("GET key:#", "SET key:# value-#", "set key:# another-value-#", "get key:#", "INCR counter"),
            parse("MULTI", "INCRBY hits:# 2", "EXPIRE hits:# 60", "EXEC", "PTTL hits:#", "DEL hits:# key:#"),
            parse("SET lock:# # NX PX 50", "SETEX page:# 1 text", "MGET key:# page:#", "PUBLISH news #"),
            parse("HSET users user:# #", "HGET users user:#", "SADD tags tag:#", "SISMEMBER tags #"));

    private final String script;
    private final String digest;
    private int runs;

    WarmUpWorkload() throws IOException {
        try (InputStream resource = Objects.requireNonNull(WarmUpWorkload.class.getResourceAsStream("job.lua"))) {
            byte[] source = resource.readAllBytes();
            script = new String(source, StandardCharsets.UTF_8);
            digest = ScriptEngine.digest(source);
        }
    }

    /// Runs the rounds from `first` up to but excluding `end`. It opens new connections, as all clients do after a
    /// failover.
    void run(ScratchMaster node, int first, int end) throws IOException {
        try (LoopbackClient client = node.connect();
                LoopbackClient worker = node.connect()) {
            greet(client);
            call(worker, parse(++runs % 2 == 0 ? "HELLO 2" : "HELLO 3"));
            for (int round = first; round < end; round++) {
                call(client, job(round, round == first));
                wake(worker, client, round);
                call(client, numbered(PIPELINES.get(round % PIPELINES.size()), round));
            }
            call(client, QUIT);
        }
    }

    /// Sends the rare kinds of request: one that fails, an empty argument, and one that takes two socket reads. The
    /// JVM discards compiled code when it first meets a case that it has not seen.
    private static void greet(LoopbackClient client) throws IOException {
        call(client, GREETING);
        client.send(parse("CLIENT UNKNOWN"));
        RespValue _ = client.nextReply();
        call(client, Collections.singletonList(new String[] {"EXISTS", "", "x".repeat(MainEventLoop.READ_BYTES)}));
    }

    /// Passes an element to the worker, which is usually blocked by then.
    private static void wake(LoopbackClient worker, LoopbackClient producer, int round) throws IOException {
        int kind = round % WAITS.size();
        List<String[]> wait = WAITS.subList(kind, kind + 1);
        List<String[]> push = numbered(WAKE_UPS.subList(kind, kind + 1), round);
        if (round % 3 == 0) {
            call(producer, push);
            worker.send(wait);
        } else {
            worker.send(wait);
            call(producer, push);
        }
        worker.awaitReplies(1);
    }

    /// The script ignores all arguments but the first. The others give the request a typical length.
    private List<String[]> job(int round, boolean sendsSource) {
        String[] words = new String[5 + round % 20];
        Arrays.fill(words, Integer.toString(round));
        words[0] = sendsSource ? "EVAL" : "evalsha";
        words[1] = sendsSource ? script : digest;
        words[2] = "1";
        words[3] = "warm-up:queue:";
        return Collections.singletonList(words);
    }

    private static void call(LoopbackClient client, List<String[]> requests) throws IOException {
        client.send(requests);
        client.awaitReplies(requests.size());
    }

    private static List<String[]> parse(String... commands) {
        return Arrays.stream(commands).map(command -> command.split(" ", -1)).toList();
    }

    private static List<String[]> numbered(List<String[]> templates, int round) {
        String number = Integer.toString(round % KEY_COUNT);
        List<String[]> requests = new ArrayList<>();
        for (String[] template : templates) {
            String[] words = new String[template.length];
            Arrays.setAll(words, i -> template[i].replace(NUMBER, number));
            requests.add(words);
        }
        return requests;
    }
}
