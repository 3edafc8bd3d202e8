package io.redisreplicaset.datanode.command.family.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class HelpTextTest {
    /// Commands that are skipped: CLUSTER needs cluster mode, and REPLICASET has its own help.
    private static final List<String> SKIPPED = List.of("cluster", "replicaset");

    /// Unsupported subcommands. MODULE HELP says so in one line and does not list them.
    private static final List<String> REFUSED = List.of("module|load", "module|loadex", "module|unload");

    static Stream<CommandSpec> commandsWithHelp() {
        return EngineUnderTest.everyCommand().all().stream()
                .filter(spec -> spec.subcommand("help") != null && !SKIPPED.contains(spec.name()));
    }

    @ParameterizedTest
    @MethodSource("commandsWithHelp")
    void help_lists_every_subcommand(CommandSpec command) {
        ClientUnderTest client = new EngineUnderTest().client();
        List<String> help = List.of(client.send(command.name() + " help").split(", \\+"));

        assertThat(help.getFirst())
                .isEqualTo("[+" + command.name().toUpperCase(Locale.ROOT)
                        + " <subcommand> [<arg> [value] [opt] ...]. Subcommands are:");
        assertThat(help).endsWith("HELP", "    Print this help.]");
        command.subcommands().forEach((name, sub) -> {
            String word = name.toUpperCase(Locale.ROOT);
            if (!REFUSED.contains(sub.name())) {
                assertThat(help).anyMatch(line -> line.equals(word) || line.startsWith(word + " "));
            }
        });
    }
}
