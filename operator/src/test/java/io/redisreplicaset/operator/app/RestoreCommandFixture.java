package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.SetStatus;
import io.redisreplicaset.operator.app.Kubectl.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Runs `kubectl rrs restore` with a real API server, real data nodes and a real archiver.
abstract class RestoreCommandFixture {
    static final String STORE = "store: {claimName: backups}";
    static final String ARCHIVE = "backup: {archive: {intervalSeconds: 1}, " + STORE + "}";
    static final String PATIENT =
            "terminationGracePeriodSeconds: 3, failover: {detectionTimeoutMillis: 30000, isolationTimeoutMillis: 200}";

    /// Every type, both kinds of TTL, a binary key, a value of several batches, and more keys than one scan returns.
    static final String FILL = """
            local tag = '{' .. KEYS[1] .. '}'
            for i = 1, 1500 do redis.call('set', tag .. i, i) end
            redis.call('set', tag .. 'ttl', 'x', 'pxat', 4102444800123)
            redis.call('set', tag .. '\\255\\0\\r\\n', '\\254\\0')
            redis.call('setrange', tag .. 'large', 5000000, 'end')
            redis.call('hset', tag .. 'hash', 'a', 1, 'b', 2)
            redis.call('hpexpireat', tag .. 'hash', 4102444800456, 'fields', 1, 'a')
            redis.call('rpush', tag .. 'list', 1, 2)
            redis.call('sadd', tag .. 'set', 'a')
            redis.call('zadd', tag .. 'zset', 1.5, 'a')
            redis.call('xadd', tag .. 'stream', '1-1', 'a', 1)
            redis.call('select', 3)
            return redis.call('set', tag .. 'elsewhere', 3)""";

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    @TempDir
    private Path directory;

    OperatedNamespace here;
    FakeClusterServices services;
    Kubectl kubectl;
    OperatedSet cache;

    @BeforeEach
    void openNamespace() throws IOException {
        String namespace = "restore-" + Integer.toHexString(directory.hashCode());
        CommittedCrd.applySharded(SERVER.client());
        here = OperatedNamespace.open(SERVER.client(), namespace, directory);
        services = new FakeClusterServices(here, directory);
        kubectl = Kubectl.of(SERVER.client().getConfiguration(), namespace, directory);
        cache = here.set();
    }

    @AfterEach
    void closeNamespace() throws IOException {
        services.close();
        here.close();
    }

    static ArchiveStatus archive(SetStatus status) {
        return Objects.requireNonNull(status.archive());
    }

    static void awaitArchiving(Supplier<SetStatus> status) {
        await().atMost(OperatedSet.TIMEOUT)
                .untilAsserted(() -> assertThat(status.get().holds(ConditionType.ARCHIVING))
                        .as("%s", status.get().conditions())
                        .isTrue());
    }

    /// Returns the options of the command that a run has printed as its way back.
    static String[] wayBack(String printed) {
        Matcher command = Pattern.compile("To go back: .* rrs\\w*/cache (--in-place --backup [-\\w]+)")
                .matcher(printed);
        assertThat(command.find()).as("%s", printed).isTrue();
        return (command.group(1) + " --yes").split(" ", -1);
    }

    String succeed(String... options) {
        return restore(0, options);
    }

    String fail(String... options) {
        return restore(1, options);
    }

    private String restore(int code, String... options) {
        List<String> words = new ArrayList<>(List.of(options));
        words.addFirst("cache");
        if (words.stream().noneMatch(word -> word.startsWith("--timeout"))) {
            words.add("--timeout=90");
        }
        Result result = kubectl.run("restore", words.toArray(String[]::new));
        assertThat(result.code()).as("%s", result.printed()).isEqualTo(code);
        return result.printed();
    }
}
