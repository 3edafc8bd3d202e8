package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/// A client that sends random write commands of every kind. Add a pattern here for each new write command.
public final class RandomWrites {
    /// In a pattern, `@list` is one of the list keys, and [#word] replaces `$word` with a random value. The part
    /// after `...` usually appears once, but is sometimes repeated until the value outgrows its listpack or intset.
    private static final List<String> USUAL = patterns("""
            SET @string $value; SET @string $value PX $millis; SETNX @string $value; SETEX @string $count $value
            PSETEX @string $millis $value; GETSET @string $value; GETDEL @string; GETEX @string PX $millis
            MSET $member $count $member $value; MSETNX @string $value; APPEND @string $value; SETRANGE @string $count $value
            INCR @number; DECR @number; INCRBY @number $count; DECRBY @number $count; INCRBYFLOAT @float 0.5
            SET @number 1; DELIFEQ @number 1; SETBIT @string $millis 1; BITFIELD @string INCRBY u8 $count 1
            BITOP XOR @string @string @string; PFADD @hll ... $member; PFMERGE @hll @hll; PFCOUNT @hll
            LPUSH @list ... $member; RPUSH @list ... $member; LPUSHX @list $value; RPUSHX @list $value
            LPOP @list $count; RPOP @list; LSET @list $count $value; LINSERT @list BEFORE $member $value
            LREM @list 0 $member; LTRIM @list $count 400; LMOVE @list @list LEFT RIGHT; RPOPLPUSH @list @list
            LMPOP 1 @list LEFT; BLPOP @list 0; BRPOP @list 0; BLMOVE @list @list RIGHT LEFT 0
            BRPOPLPUSH @list @list 0; BLMPOP 0 1 @list RIGHT; SORT @set ALPHA STORE @list
            SADD @set ... $member; SADD @set ... $count; SREM @set ... $member; SPOP @set $count
            SMOVE @set @set $count; SUNIONSTORE @set @set @set; SINTERSTORE @set @set @set; SDIFFSTORE @set @set @set
            HSET @hash ... $member $count; HMSET @hash $count $value; HSETNX @hash $count 1; HDEL @hash ... $member
            HINCRBY @hash $count 1; HINCRBYFLOAT @hash $member 0.5; HEXPIRE @hash $count FIELDS 1 $count
            HPEXPIRE @hash $millis FIELDS 1 $count; HEXPIREAT @hash 4000000000 FIELDS 1 $count
            HPEXPIREAT @hash 4000000000000 FIELDS 1 $count; HPERSIST @hash FIELDS 1 $count
            HSETEX @hash PX $millis FIELDS 1 $count $value; HGETEX @hash PX $millis FIELDS 1 $count
            HGETDEL @hash FIELDS 1 $count
            ZADD @zset ... $count $member; ZADD @zset ... $millis $member; ZINCRBY @zset 0.5 $member
            ZREM @zset ... $member; ZPOPMIN @zset; ZPOPMAX @zset $count; ZMPOP 1 @zset MIN; BZPOPMIN @zset 0
            BZPOPMAX @zset 0; BZMPOP 0 1 @zset MAX; ZREMRANGEBYRANK @zset $count $count
            ZREMRANGEBYSCORE @zset $count $count; ZADD @words ... 0 $member; ZREMRANGEBYLEX @words [m1 [m3
            ZUNIONSTORE @zset 2 @zset @set; ZINTERSTORE @zset 2 @zset @zset; ZDIFFSTORE @zset 2 @zset @zset
            ZRANGESTORE @zset @zset 0 200; GEOADD @geo ... $count $count $count; GEORADIUS @geo 5 5 900 km STORE @geo
            GEORADIUSBYMEMBER @geo $count 900 km STORE @geo; GEOSEARCHSTORE @geo @geo FROMLONLAT 5 5 BYRADIUS 900 km
            XADD @stream 1-* field $value; XADD @stream 1-* ... $member $count; XDEL @stream $id
            XTRIM @stream MAXLEN $count; XSETID @stream $id; XGROUP CREATE @stream @group 0 MKSTREAM
            XGROUP SETID @stream @group 0; XGROUP CREATECONSUMER @stream @group @consumer
            XGROUP DELCONSUMER @stream @group @consumer; XREADGROUP GROUP @group @consumer STREAMS @stream >
            XACK @stream @group ... $id; XCLAIM @stream @group @consumer 0 ... $id
            XAUTOCLAIM @stream @group @consumer 0 0; XDELEX @stream DELREF IDS 2 $id $id
            XACKDEL @stream @group ACKED IDS 2 $id $id; XTRIM @stream MAXLEN 200 ACKED
            XNACK @stream @group FAIL IDS 2 $id $id FORCE; XIDMPRECORD @stream @producer $member $id
            XADD @once IDMP @producer $count * field $value; XCFGSET @once IDMP-MAXSIZE $count
            BF.RESERVE @bloom 0.001 $millis; BF.RESERVE @bloom 0.000001 30000; BF.ADD @bloom $value
            BF.MADD @bloom ... $member; BF.INSERT @bloom CAPACITY $count ITEMS ... $millis; BF.LOADCHUNK @bloom 6 bits
            JSON.SET @json $ {"n":1,"t":true,"s":"","l":[0,1,2],"o":{}} NX; JSON.SET @json $.o.m $string
            JSON.MSET @json $ {"n":1,"t":true,"s":"","l":[0,1,2],"o":{}} @json $ {"n":2,"t":true,"s":"","l":[0],"o":{}}
            JSON.MERGE @json $.o {"m":null,"p":{"n":1}}; JSON.DEL @json $.l[0]; JSON.FORGET @json $.l[-1]
            JSON.NUMINCRBY @json $..n $count; JSON.NUMMULTBY @json $.l[*] 0.5; JSON.NUMPOWBY @json $.n 0.5
            JSON.TOGGLE @json $.t; JSON.STRAPPEND @json $.s $string; JSON.CLEAR @json $['n','o']
            JSON.ARRAPPEND @json $.l ... $count $string; JSON.ARRINSERT @json $.l 0 ... $millis
            JSON.ARRPOP @json $.l $count; JSON.ARRTRIM @json $.l 1 400
            MSETEX 2 @string $value @string $value PX $millis; DELEX @number IFNE 1; INCREX @number PX $millis
            PEXPIRE $any $millis; PERSIST $any; COPY $any @other REPLACE; MOVE $any $database; SELECT $database
            EXPIREAT $any 4000000000; PEXPIREAT $any 4000000000000; EVAL redis.call('incr',KEYS[1]) 1 @number
            """);

    /// Destructive commands. If they were chosen as often as the others, no value would grow large.
    private static final List<String> RARE = patterns("""
            DEL $any; UNLINK $any; EXPIRE $any $count; RENAME $any @other; RENAMENX $any $member
            SWAPDB $database $database; XGROUP DESTROY @stream @group; PFDEBUG TODENSE @hll
            RESTORE @other 0 $dump REPLACE; RESTORE-ASKING @other 0 $dump REPLACE
            FUNCTION LOAD REPLACE $library; FUNCTION DELETE library; FUNCTION FLUSH; FUNCTION RESTORE $libraries FLUSH
            """);

    private static final List<String> FLUSHES = patterns("FLUSHDB; FLUSHALL ASYNC");
    private static final List<String> TYPES =
            List.of("string", "hll", "list", "set", "hash", "zset", "stream", "bloom", "json");

    /// The commands that have changed something, named as the command table names them.
    final Set<String> effective = new TreeSet<>();

    private final EngineUnderTest node;
    private final ClientUnderTest client;
    private final RandomGenerator random;

    public RandomWrites(EngineUnderTest node, RandomGenerator random) {
        this.node = node;
        this.client = node.client();
        this.random = random;
    }

    private static List<String> patterns(String text) {
        return List.of(text.strip().split("; |\n", -1));
    }

    private String oneOf(List<String> all) {
        return all.get(random.nextInt(all.size()));
    }

    /// Sends one command, in a transaction so that it never blocks.
    public void next() {
        int draw = random.nextInt(3000);
        String[] words = words(oneOf(draw == 0 ? FLUSHES : draw < 120 ? RARE : USUAL));
        client.send("MULTI");
        client.send(Arrays.stream(words)
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toArray(byte[][]::new));
        long before = node.core.writePath().stream().offset();
        String reply = client.send("EXEC");
        if (reply.isEmpty()) {
            node.runIteration(); // scripts run at the end of an event-loop iteration
            reply = client.received();
        }
        assertThat(reply).as("the reply to %s", words[0]).startsWith("[");
        if (node.core.writePath().stream().offset() > before && !reply.startsWith("[-")) {
            boolean hasSubcommand = words[0].equals("XGROUP") || words[0].equals("FUNCTION");
            effective.add((hasSubcommand ? words[0] + "|" + words[1] : words[0]).toLowerCase(Locale.ROOT));
        }
    }

    private String[] words(String pattern) {
        String[] parts = pattern.split(" \\.\\.\\.", -1);
        int times = random.nextInt(10) == 0 ? 1 + random.nextInt(300) : 1;
        String whole = parts.length == 1 ? pattern : parts[0] + parts[1].repeat(times);
        return Arrays.stream(whole.split(" ", -1)).map(this::word).toArray(String[]::new);
    }

    private String word(String pattern) {
        return switch (pattern) {
            case "$any" -> word("@" + oneOf(TYPES));
            case "$value" -> "v".repeat(random.nextInt(random.nextInt(150) == 0 ? 70_000 : 70)) + random.nextInt();
            case "$string" -> "\"" + word("$value") + "\"";
            case "$member" -> "m" + random.nextInt(600);
            case "$count" -> Integer.toString(1 + random.nextInt(12));
            case "$millis" -> Integer.toString(1 + random.nextInt(5000));
            case "$database" -> Integer.toString(random.nextInt(2));
            case "$id" -> "1-" + random.nextInt(20);
            case "$library" -> "#!lua name=library\nredis.register_function('" + word("$member") + "', function() end)";
            case "$dump" -> payload("DUMP", word("$any"));
            case "$libraries" -> payload("FUNCTION", "DUMP");
            default -> pattern.startsWith("@") ? pattern + random.nextInt(3) : pattern;
        };
    }

    /// Returns the command's bulk string reply, one character per byte; empty for a null reply.
    private String payload(String... words) {
        node.engine.beginBurst(client.client());
        node.engine.run(client.client(), Request.of(words));
        node.engine.endBurst(client.client());
        String reply = client.receivedBytes();
        return reply.startsWith("$-1") ? "" : reply.substring(reply.indexOf('\n') + 1, reply.length() - 2);
    }
}
