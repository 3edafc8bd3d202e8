package io.redisreplicaset.datanode.command.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.acl.KeyAccess;
import io.redisreplicaset.datanode.acl.KnownCommands;
import io.redisreplicaset.datanode.command.CommandFlag;
import io.redisreplicaset.datanode.command.CommandSpec;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CommandManualTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    @Test
    void knows_what_becomes_of_the_keys_of_every_command_that_has_some() {
        for (CommandSpec spec : node.commands().all()) {
            if (!spec.keys().isEmpty()) {
                assertThat(CommandManual.of(spec.name()).keys()).as(spec.name()).isNotEmpty();
            }
        }
    }

    @Test
    void tells_of_a_command_in_both_protocols() {
        assertThat(client.send("COMMAND INFO get"))
                .isEqualTo(
                        "[[\"get\", :2, [+readonly, +fast], :1, :1, :1, [+@read, +@string, +@fast], [], [[\"flags\", [+RO, +access],"
                                + " \"begin_search\", [\"type\", \"index\", \"spec\", [\"index\", :1]],"
                                + " \"find_keys\", [\"type\", \"range\", \"spec\", [\"lastkey\", :0, \"keystep\", :1, \"limit\", :0]]]],"
                                + " []]]");

        client.send("HELLO 3");
        assertThat(client.send("COMMAND DOCS bitpos"))
                .startsWith("{\"bitpos\": {\"summary\": ")
                .contains(
                        "\"since\": \"2.8.7\", \"group\": \"bitmap\", \"complexity\": \"O(N)\"",
                        "{\"name\": \"end_index\", \"type\": \"block\", \"flags\": ~[+optional], \"arguments\": [{\"name\": \"end\"");
        assertThat(client.send("COMMAND DOCS none")).isEqualTo("{}");
    }

    @Test
    void the_keys_after_an_option_have_the_flags_that_redis_tells() {
        assertThat(client.send("COMMAND GETKEYSANDFLAGS MIGRATE host 1  0 0 KEYS a b"))
                .isEqualTo("[[\"a\", [+RW, +access, +delete]], [\"b\", [+RW, +access, +delete]]]");
    }

    @Test
    void the_categories_of_acl_rules_say_what_the_flags_say() {
        Map<CommandFlag, Category> same = Map.of(
                CommandFlag.WRITE, Category.WRITE,
                CommandFlag.READONLY, Category.READ,
                CommandFlag.FAST, Category.FAST,
                CommandFlag.ADMIN, Category.ADMIN,
                CommandFlag.BLOCKING, Category.BLOCKING,
                CommandFlag.PUBSUB, Category.PUBSUB);
        List<String> differing = new ArrayList<>();

        withSubcommands()
                .forEach(spec -> same.forEach((flag, category) -> {
                    if (spec.has(flag) != CommandCommands.categoriesOf(spec).contains(category)) {
                        differing.add(spec.name() + " @" + category.word());
                    }
                }));

        assertThat(differing)
                .as("where Redis's own differ")
                .containsExactlyInAnyOrder(
                        "eval_ro @read", "evalsha_ro @read", "fcall_ro @read", "lastsave @admin", "role @admin");
    }

    @Test
    void acl_rules_ask_for_the_access_to_keys_that_the_manual_tells() {
        // What SET does with its key depends on its options.
        withSubcommands().filter(spec -> !spec.name().equals("set")).forEach(spec -> {
            List<KeyAccess> told = CommandManual.of(spec.name()).keys().stream()
                    .filter(use -> !use.isNoKey())
                    .map(CommandManualTest::access)
                    .distinct()
                    .toList();
            assertThat(Objects.requireNonNull(KnownCommands.named(spec.name())).keyAccesses())
                    .as(spec.name())
                    .isEqualTo(told);
        });
    }

    private Stream<CommandSpec> withSubcommands() {
        return node.commands().all().stream()
                .flatMap(spec -> Stream.concat(Stream.of(spec), spec.subcommands().values().stream()));
    }

    private static KeyAccess access(KeyUse use) {
        boolean writes = Stream.of("insert", "update", "delete").anyMatch(use.flags()::contains);
        if (use.flags().contains("access")) {
            return writes ? KeyAccess.READ_AND_WRITE : KeyAccess.READ;
        }
        return writes ? KeyAccess.WRITE : KeyAccess.NONE;
    }
}
