package io.redisreplicaset.datanode.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.Transcript.Section;
import io.redisreplicaset.datanode.command.Transcript.Step;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Replays commands recorded against redis-server 7.0.15 (or a later version, for newer commands) and expects
/// byte-identical replies. After each section, a replica must hold the same data as the master.
///
/// ```
/// ## a heading, which starts a section on a new node
/// b> SUBSCRIBE c              client b sends a command
/// ["subscribe", "c", :1]      the reply, as ReplyText formats it
/// a> PUBLISH c hi
/// :1
/// b< ["message", "c", "hi"]   a message that another client receives meanwhile
/// a> CLIENT KILL ID <id:b>    a placeholder for a client id
/// ```
final class TranscriptTest {
    private static final List<String> FILES = List.of(
            "acl",
            "bits",
            "bloom",
            "command",
            "config",
            "connection",
            "dump",
            "equal-strings",
            "events",
            "expiry",
            "field-times",
            "functions",
            "geo",
            "hashes",
            "hotkeys",
            "hyperloglog",
            "json",
            "keys",
            "latency",
            "later-types",
            "lcs",
            "lists",
            "lua",
            "memory",
            "numbers",
            "pubsub",
            "refusals",
            "scripts",
            "server",
            "shard-pubsub",
            "sets",
            "since-7.0",
            "streams-of-8.8",
            "sort",
            "sortedsets",
            "stream-groups",
            "stream-waits",
            "streams",
            "strings",
            "strings-in-parts",
            "tracking",
            "transactions",
            "watch");

    /// Commands that are not propagated, as in Redis: test keys, and the size at which a HyperLogLog becomes dense.
    private static final List<String> NOT_PROPAGATED = List.of("DEBUG POPULATE", "CONFIG SET hll-sparse-max-bytes");

    @TestFactory
    Stream<DynamicContainer> replies_match_the_recorded_redis_transcripts() {
        return FILES.stream()
                .map(file -> DynamicContainer.dynamicContainer(
                        file,
                        Transcript.read("transcripts/" + file).stream()
                                .map(section -> DynamicTest.dynamicTest(section.heading(), () -> play(section)))));
    }

    private static void play(Section section) {
        EngineUnderTest node = new EngineUnderTest("enable-debug-command yes", "save \"\"");
        Map<String, ClientUnderTest> clients = new HashMap<>();
        for (Step step : section.steps()) {
            ClientUnderTest client = clients.computeIfAbsent(step.client(), name -> node.client());

            byte[][] words = withIds(step.words(), name -> clients.computeIfAbsent(name, _ -> node.client()));
            List<String> actual = new ArrayList<>(client.isDisconnected() ? List.of() : lines(client.send(words)));
            node.runIteration();
            actual.addAll(lines(client.received()));
            clients.forEach((name, other) -> {
                if (other != client) {
                    lines(other.received()).forEach(line -> actual.add(name + "< " + line));
                }
            });

            assertThat(actual).as(step.location()).isEqualTo(step.expectedLines());
        }
        if (section.steps().stream().noneMatch(step -> NOT_PROPAGATED.stream().anyMatch(step.input()::startsWith))) {
            assertThat(node.replica().digest()).as("the data of a replica").isEqualTo(node.digest());
        }
    }

    /// Replaces each placeholder such as `<id:b>` with that client's id.
    private static byte[][] withIds(byte[][] words, Function<String, ClientUnderTest> clients) {
        for (int i = 0; i < words.length; i++) {
            String word = new String(words[i], StandardCharsets.ISO_8859_1);
            if (word.matches("<id:\\w>")) {
                long id = clients.apply(word.substring(4, 5)).client().id();
                words[i] = Long.toString(id).getBytes(StandardCharsets.US_ASCII);
            }
        }
        return words;
    }

    /// Splits replies into lines and masks what is not compared: client ids, and the modules in a reply to HELLO.
    private static List<String> lines(String replies) {
        return replies.replaceAll("\"id\"(,|:) :\\d+", "\"id\": :N")
                .replaceAll("(\"modules\"[,:] )\\[.*](?=[]}])", "$1[]")
                .lines()
                .toList();
    }
}
