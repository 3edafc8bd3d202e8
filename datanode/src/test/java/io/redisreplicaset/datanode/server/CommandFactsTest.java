package io.redisreplicaset.datanode.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.acl.Category;
import io.redisreplicaset.datanode.command.Command;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.family.AllCommands;
import io.redisreplicaset.datanode.command.spec.Argument;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.spec.KeySpec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Compares the node's command metadata (arity, flags, keys, ACL categories) with Redis's.
final class CommandFactsTest {
    /// This server's own command.
    private static final Set<String> NOT_IN_REDIS = Set.of("replicaset");

    private static List<CommandSpec> all() {
        List<CommandSpec> all = new ArrayList<>();
        for (CommandSpec spec : AllCommands.table().all()) {
            all.add(spec);
            all.addAll(spec.subcommands().values());
        }
        return all;
    }

    private static String facts(CommandSpec spec) {
        String flags = spec.flags().stream()
                .filter(CommandFlag::isReported)
                .map(CommandFlag::wireName)
                .sorted()
                .collect(Collectors.joining(" "));
        CommandSpec.FixedKeys keys = spec.fixedKeys();
        return String.join(
                "\t",
                spec.name(),
                Integer.toString(spec.arity()),
                flags.isEmpty() ? "-" : flags,
                Integer.toString(keys.first()),
                Integer.toString(keys.last()),
                Integer.toString(keys.step()));
    }

    private static List<String> factsOf(String file) throws IOException {
        try (InputStream in = Objects.requireNonNull(CommandFactsTest.class.getResourceAsStream("/command/" + file))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }

    @Test
    void arity_flags_and_keys_are_those_of_redis() throws IOException {
        List<String> ours = all().stream()
                .filter(spec -> !NOT_IN_REDIS.contains(spec.name()))
                .map(CommandFactsTest::facts)
                .toList();

        List<String> theirs = new ArrayList<>(factsOf("facts.tsv"));
        theirs.addAll(factsOf("facts-since-7.0.tsv"));
        assertThat(ours).containsExactlyInAnyOrderElementsOf(theirs);
    }

    @Test
    void acl_categories_and_key_flags_match_redis() throws IOException {
        List<String> ours = all().stream().map(CommandFactsTest::access).toList();

        assertThat(factsOf("access.tsv"))
                .isNotEmpty()
                .filteredOn(line -> !ours.contains(line))
                .isEmpty();
    }

    private static String access(CommandSpec spec) {
        String categories =
                spec.categories().stream().map(Category::word).sorted().collect(Collectors.joining(" "));
        String uses = spec.keys().stream()
                .map(key -> String.join(" ", key.use().flags()))
                .distinct()
                .collect(Collectors.joining(", "));
        return String.join("\t", spec.name(), categories, uses.isEmpty() ? "-" : uses);
    }

    @Test
    void every_command_listed_as_absent_from_redis_is_implemented_by_the_data_node() {
        Set<String> names = all().stream().map(CommandSpec::name).collect(Collectors.toCollection(TreeSet::new));

        assertThat(names).containsAll(NOT_IN_REDIS);
    }

    @Test
    void every_command_has_a_summary() {
        for (CommandSpec spec : all()) {
            assertThat(spec.docs().summary()).as(spec.name()).isNotEmpty().endsWith(".");
            assertThat(spec.docs().since()).as(spec.name()).matches("\\d+\\.\\d+\\.\\d+");
        }
    }

    @Test
    void every_command_or_its_subcommands_have_a_handler() {
        CommandTable table = AllCommands.table();
        for (CommandSpec spec : table.all()) {
            Command command = Objects.requireNonNull(table.command(spec.name()));
            assertThat(command.handler() != null || command.hasSubcommands())
                    .as(spec.name())
                    .isTrue();
            assertThat(spec.subcommands().keySet())
                    .allMatch(name ->
                            Objects.requireNonNull(command.subcommand(name)).handler() != null);
        }
    }

    @Test
    void no_command_is_flagged_both_write_and_readonly() {
        for (CommandSpec spec : all()) {
            assertThat(spec.has(CommandFlag.WRITE) && spec.has(CommandFlag.READONLY))
                    .as(spec.name())
                    .isFalse();
        }
    }

    @Test
    void every_key_argument_has_a_key_spec() {
        for (CommandSpec spec : all()) {
            assertThat(withParts(spec.docs().arguments()))
                    .as(spec.name())
                    .allMatch(argument -> argument.keySpec() < 0
                            || argument.keySpec() < spec.keys().size()
                            || spec.keys().getFirst() instanceof KeySpec.FixedOrAfterOption);
        }
    }

    private static Stream<Argument> withParts(List<Argument> arguments) {
        return arguments.stream().flatMap(each -> Stream.concat(Stream.of(each), withParts(each.parts())));
    }
}
