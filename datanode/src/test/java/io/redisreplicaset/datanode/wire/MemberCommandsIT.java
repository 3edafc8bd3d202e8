package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.MemberCommandsPage;
import io.redisreplicaset.datanode.command.MemberCommandsPage.Decision;
import io.redisreplicaset.datanode.command.family.AllCommands;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.config.Directive;
import io.redisreplicaset.datanode.config.Directives;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Real members do what `docs/member-commands.md` says.
final class MemberCommandsIT {
    private static final String PASSWORD = "of-the-clients";
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|\\S+");

    /// Distinguishes a member's refusal from a syntax error, or from one that any node would return.
    private static final String NAMES_THE_SET = "^-.*(\\b(a|the) set\\b|spec\\.)";

    private final CommandTable commands = AllCommands.table();

    @TempDir
    Path directory = Path.of("");

    @Test
    void master_and_replica_reject_the_commands_documented_as_restricted()
            throws IOException, NoSuchAlgorithmException {
        String[] directives = {
            "--replicaset-durability", "quorum-fsync",
            "--replicaset-isolation", "keep-writing",
            "--replicaset-profile-file", profile().toString(),
            "--requirepass", PASSWORD,
            "--enable-protected-configs", "yes",
            "--maxmemory", "256mb"
        };
        try (MemberSet set = MemberSet.start(directory, 1, directives)) {
            set.add(
                    directory,
                    Stream.concat(Stream.of(directives), Stream.of("--enable-debug-command", "no"))
                            .toArray(String[]::new));
            for (int master = 0; master < 2; master++) {
                set.elect(master + 1, master);
                set.awaitSynced(master);
                assertRefused(set.node(0), requests().filter(MemberCommandsIT::isDebug));
                assertRefused(set.node(1), requests().filter(request -> !isDebug(request)));
            }
        }
    }

    @Test
    void commands_that_bypass_replication_in_redis_keep_a_managed_master_and_replica_identical() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 2, "--replicaset-isolation", "keep-writing")) {
            set.elect(1, 0);
            set.awaitSynced(0);
            Member replica = set.node(1);
            try (Wire toMaster = set.node(0).client();
                    Wire toReplica = replica.client()) {
                toMaster.callText("EVAL", "redis.set_repl(redis.REPL_NONE) redis.call('SET', 'quiet', 1)", "0");
                assertThat(toMaster.callText("DEBUG", "POPULATE", "100")).isEqualTo("OK");
                toMaster.callText("PFADD", "visitors", "a", "b");
                assertThat(toMaster.callText("WAIT", "1", "30000")).isEqualTo("1");

                assertThat(toReplica.callText("DEBUG", "POPULATE", "200")).startsWith("-READONLY");
                assertThat(toReplica.callText("PFCOUNT", "visitors")).isEqualTo("2");
                assertThat(toReplica.callText("DEBUG", "RELOAD")).isEqualTo("OK");
                assertThat(toReplica.callText("DBSIZE")).isEqualTo("102");
                assertThat(toReplica.callText("DEBUG", "DIGEST")).isEqualTo(toMaster.callText("DEBUG", "DIGEST"));

                toReplica.send("SHUTDOWN", "NOSAVE", "NOW");
                replica.process().awaitExit();
            }
            // Without a master, the replica can become intact only from its own files.
            set.node(0).process().killAtOnce();
            replica.startAgain();

            assertThat(replica.status("intact")).isEqualTo("1");
            assertThat(replica.status("empty")).isEqualTo("0");
        }
    }

    @Test
    void shutdown_nosave_during_an_endless_script_loses_no_data_on_managed_nodes() throws IOException {
        try (MemberSet set = MemberSet.start(directory, 2, "--busy-reply-threshold", "50", "--shutdown-timeout", "1")) {
            set.elect(1, 0);
            set.awaitSynced(0);

            shutDownDuring(set.node(1), "while true do end");
            shutDownDuring(set.node(0), "redis.call('SET', 'half', 1) while true do end");

            // Neither node has a master, so each can become intact only from its own files.
            for (Member member : List.of(set.node(0), set.node(1))) {
                member.startAgain();
                assertThat(member.status("intact")).isEqualTo("1");
            }
        }
    }

    private static void shutDownDuring(Member member, String script) throws IOException {
        try (Wire caller = member.client();
                Wire other = member.client()) {
            caller.send("EVAL", script, "0");
            Awaitility.await()
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> other.callText("PING").startsWith("-BUSY"));
            other.send("SHUTDOWN", "NOSAVE");
            member.process().awaitExit();
        }
    }

    private static void assertRefused(Member member, Stream<List<String>> requests) {
        try (Wire client = member.client()) {
            assertThat(client.callText("AUTH", PASSWORD)).isEqualTo("OK");
            SoftAssertions.assertSoftly(softly ->
                    requests.forEach(request -> softly.assertThat(client.callText(request.toArray(String[]::new)))
                            .as("%s on a %s", request, member.status("role"))
                            .containsPattern(NAMES_THE_SET)));
        }
    }

    private static boolean isDebug(List<String> request) {
        return request.getFirst().equals("DEBUG");
    }

    /// Returns a request for each command or directive that the page lists as refused, plus the page's examples for
    /// the restricted ones.
    private Stream<List<String>> requests() {
        return Stream.concat(
                MemberCommandsPage.names(Decision.REFUSED).stream().map(this::request),
                MemberCommandsPage.rows().stream()
                        .flatMap(row -> row.examples().stream())
                        .map(MemberCommandsIT::words));
    }

    private List<String> request(String name) {
        Directive<?> directive = name.equals(name.toLowerCase(Locale.ROOT)) ? Directives.find(name) : null;
        if (directive != null) {
            // With quorum-fsync, `appendonly yes` is the configured value.
            String value = directive.equals(Directives.APPEND_ONLY) ? "no" : MemberCommandsPage.otherValue(directive);
            return List.of("CONFIG", "SET", name, value);
        }
        List<String> words = new ArrayList<>(words(name));
        CommandSpec command =
                Objects.requireNonNull(commands.named(words.getFirst().toLowerCase(Locale.ROOT)));
        int count = command.arity() > 0 ? command.arity() : words.size() + 1;
        while (words.size() < count) {
            words.add("1");
        }
        return List.copyOf(words);
    }

    private static List<String> words(String line) {
        return WORD.matcher(line)
                .results()
                .map(found -> Objects.requireNonNullElse(found.group(1), found.group()))
                .toList();
    }

    /// Writes the profile of a set whose spec defines the user `shop`.
    private Path profile() throws IOException, NoSuchAlgorithmException {
        String hash = HexFormat.of()
                .formatHex(MessageDigest.getInstance("SHA-256").digest(PASSWORD.getBytes(StandardCharsets.UTF_8)));
        return Files.writeString(directory.resolve("profile"), """
                serial 1
                user default ~* &* +@all
                password default %1$s
                user shop ~cart:* +@read
                password shop %1$s
                end
                """.formatted(hash));
    }
}
