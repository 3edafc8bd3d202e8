package io.redisreplicaset.datanode.command.family.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.spec.Argument;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// ACL checks rely on the keys that a [CommandSpec] finds in a request, so a command must access no other key.
///
/// Requests are generated from each command's documented grammar, with options repeated and out of order, and with the
/// command's own keywords as names. Every argument also exists as an expired key, so any lookup deletes it.
final class ReportedKeysTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();
    private final Random random = new Random(1);

    @Test
    void commands_access_only_keys_declared_by_their_key_specs() {
        Map<String, String> unreported = new TreeMap<>();
        Set<String> touchedNothing = new HashSet<>();
        for (CommandSpec spec : commandsWithKeys()) {
            touchedNothing.add(spec.name());
            for (int i = spec.has(CommandFlag.MOVABLEKEYS) ? 300 : 10; i > 0; i--) {
                String[] words = request(spec);
                Set<String> touched = touchedBy(words);
                if (!touched.isEmpty() || !spec.has(CommandFlag.MOVABLEKEYS)) {
                    touchedNothing.remove(spec.name());
                }
                spec.findKeys(Request.of(words), at -> touched.remove(words[at]));
                if (!touched.isEmpty()) {
                    unreported.put(spec.name(), String.join(" ", words) + " touches " + touched);
                }
            }
        }

        assertThat(unreported).isEmpty();
        assertThat(touchedNothing)
                .as("commands for which no valid request was generated")
                .isEmpty();
    }

    /// Excludes scripts, because each command that a script calls is checked separately.
    private List<CommandSpec> commandsWithKeys() {
        return node.commands().all().stream()
                .flatMap(spec -> Stream.concat(Stream.of(spec), spec.subcommands().values().stream()))
                .filter(spec -> !spec.keys().isEmpty())
                .filter(spec -> !spec.has(CommandFlag.RUNS_SCRIPT) && !spec.has(CommandFlag.PUBSUB))
                .toList();
    }

    private Set<String> touchedBy(String[] words) {
        for (String word : words) {
            if (!isUntouched(word)) {
                client.send("SET", word, "bait", "PX", "1");
            }
        }
        node.clock.advanceMillis(2);
        // Inside MULTI, blocking commands return immediately.
        client.send("MULTI");
        client.send(words);
        client.send("EXEC");
        Set<String> touched = new HashSet<>(List.of(words));
        touched.removeIf(this::isUntouched);
        return touched;
    }

    private boolean isUntouched(String word) {
        StoredKey key = node.core.dataset().keyspace().database(0).find(Ascii.bytes(word));
        return key != null && key.isExpired(node.clock.unixMillis());
    }

    private String[] request(CommandSpec spec) {
        List<Argument> grammar = spec.docs().arguments();
        List<String> names = new ArrayList<>(List.of("a", "b", "0"));
        tokens(grammar).filter(t -> !t.isEmpty()).forEach(names::add);
        List<String> words = new ArrayList<>(List.of(spec.name().split("\\|", -1)));
        sequence(grammar, names, words);
        return words.toArray(String[]::new);
    }

    private static Stream<String> tokens(List<Argument> arguments) {
        return arguments.stream().flatMap(each -> Stream.concat(Stream.of(each.token()), tokens(each.parts())));
    }

    private void sequence(List<Argument> arguments, List<String> names, List<String> words) {
        List<Argument> drawn = new ArrayList<>();
        for (Argument argument : arguments) {
            List<String> flags = argument.flags();
            int times = flags.contains("optional")
                    ? Math.max(0, random.nextInt(5) - 2)
                    : flags.contains("multiple") ? 1 + random.nextInt(2) : 1;
            drawn.addAll(Collections.nCopies(times, argument));
        }
        for (int i = 1; i < drawn.size(); i++) {
            if (isOption(drawn.get(i - 1)) && isOption(drawn.get(i)) && random.nextInt(3) == 0) {
                Collections.swap(drawn, i - 1, i);
            }
        }
        drawn.forEach(argument -> argument(argument, names, words));
    }

    private static boolean isOption(Argument argument) {
        return !argument.token().isEmpty();
    }

    private void argument(Argument argument, List<String> names, List<String> words) {
        if (isOption(argument)) {
            words.add(argument.token());
        }
        List<Argument> parts = argument.parts();
        switch (argument.type()) {
            case "pure-token" -> {}
            case "block" -> sequence(parts, names, words);
            case "oneof" -> argument(parts.get(random.nextInt(parts.size())), names, words);
            case "integer", "double", "unix-time" -> words.add(Integer.toString(1 + random.nextInt(2)));
            default -> words.add(names.get(random.nextInt(names.size())));
        }
    }
}
