package io.redisreplicaset.datanode.warmup;

import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.script.ScriptEngine;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.listener.LoopbackClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/// The requests of the JIT warm-up: a job queue in Lua, a blocked worker, a replica, and the common commands.
final class WarmUpWorkload {
    /// The keys are reused after this many rounds, which bounds the data. It is prime, so that each pipeline
    /// meets every key.
    private static final int KEY_COUNT = 499;

    /// Stands for the round's key number in the commands below.
    private static final String NUMBER = "#";

    private static final List<String[]> USERS =
            parse("ACL SETUSER default on >secret", "ACL SETUSER worker on >secret ~ready ~tasks &news +@all -@admin");
    private static final List<String[]> GREETING = parse(
            "AUTH secret", "CLIENT SETNAME warm-up", "HELLO 3", "SELECT 0", "PING", "EVAL return 0", "DEL counter");
    private static final List<String[]> WAITS = parse("BZPOPMIN ready 20", "BRPOP tasks 20.5");
    private static final List<String[]> WAKE_UPS = parse("ZADD ready 0 #", "LPUSH tasks #");
    private static final List<String[]> QUIT = parse("QUIT");

    private static final String COUNTER_SCRIPT =
            "local n = redis.call('incr', KEYS[1]) if n > 9 then redis.call('pexpire', KEYS[1], 1) end return n";

    /// The common commands. No collection grows beyond `KEY_COUNT` elements.
    private static final List<List<String[]>> PIPELINES = List.of(
            parse("GET key:#", "SET key:# value-#", "set key:# another-value-#", "get key:#", "INCR counter"),
            parse("MULTI", "INCRBY hits:# 2", "EXPIRE hits:# 60", "EXEC", "PTTL hits:#", "DEL hits:# key:#"),
            parse("SET lock:# # NX PX 50", "SETEX page:# 1 text", "MGET key:# page:#", "PUBLISH news #"),
            parse("HSET users user:# #", "HGET users user:#", "SADD tags tag:#", "SISMEMBER tags #"),
            parse("SET text:# " + "x".repeat(300) + " EX 1", "GET text:#", "TTL text:#", "UNLINK text:#"),
            parse("ZINCRBY ranks 1 #", "ZSCORE ranks #", "ZREVRANGE ranks 0 2 WITHSCORES", "ZREM ranks 7"),
            parse("RPUSH list a b #", "LPOP list", "RPOP list", "LRANGE list 0 2", "LTRIM list -200 -1"),
            parse("HSET hash:# a 1 b 2", "HGETALL hash:#", "HDEL hash:# a", "MSET a:# 1 b:# 2", "EXISTS a:#"));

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

    /// Creates the users that [#run] logs in as.
    static void prepare(ScratchMaster node) throws IOException {
        try (LoopbackClient admin = node.connectPlaintext()) {
            call(admin, USERS);
        }
    }

    /// Runs the rounds from `first` up to but excluding `end`. It opens new connections, as all clients do after a
    /// failover.
    ///
    /// @param sendsJobs whether every second round runs the job script, which takes most of the time
    void run(ScratchMaster node, int first, int end, boolean sendsJobs, Runnable afterRound) throws IOException {
        try (LoopbackClient client = node.connect();
                LoopbackClient worker = node.connect();
                ScratchReplica replica = ScratchReplica.attach(node, GREETING.getFirst())) {
            greet(client);
            call(worker, parse("HELLO " + (2 + ++runs % 2) + " AUTH worker secret"));
            for (int round = first; round < end; round++) {
                if (sendsJobs && round % 2 == 0) {
                    call(client, job(round / 2, round == first));
                }
                wake(worker, client, round);
                call(client, numbered(PIPELINES.get(round % PIPELINES.size()), round));
                call(client, Collections.singletonList(new String[] {"EVAL", COUNTER_SCRIPT, "1", "calls"}));
                replica.acknowledge();
                afterRound.run();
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
