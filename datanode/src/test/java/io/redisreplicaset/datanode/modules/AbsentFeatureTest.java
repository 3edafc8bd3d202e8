package io.redisreplicaset.datanode.modules;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.family.AllCommands;
import io.redisreplicaset.datanode.server.WiredNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AbsentFeatureTest {
    private final WiredNode node;

    AbsentFeatureTest(@TempDir Path directory) {
        node = WiredNode.standalone(directory);
    }

    @ParameterizedTest
    @CsvSource({
        "FT.CREATE, search indexes",
        "FT._CREATEIFNX, search indexes",
        "ft.search, search indexes",
        "VADD, vector sets",
        "ARSET, arrays",
        "TS.ADD, time series",
        "CF.ADD, Cuckoo filters",
        "CMS.INCRBY, Count-Min sketches",
        "TOPK.ADD, Top-K sketches",
        "TDIGEST.ADD, t-digest sketches"
    })
    void a_command_is_unknown_as_in_redis_and_the_error_names_its_feature(String command, String feature) {
        String hint = "(" + feature + " are not supported)";

        assertThat(node.ask(command + " k"))
                .isEqualTo("-ERR unknown command '" + command + "', with args beginning with: 'k' " + hint);
        assertThat(node.ask("EVAL", "return redis.call(ARGV[1], 'k')", "0", command))
                .contains("Unknown Redis command called from script " + hint);
        assertThat(node.ask("COMMAND INFO " + command)).isEqualTo("[nil]");
        assertThat(node.ask("ACL SETUSER app +" + command + " -" + command)).isEqualTo("+OK");
    }

    @Test
    void no_command_of_this_server_belongs_to_an_absent_feature() {
        assertThat(AllCommands.table().all())
                .noneMatch(command -> AbsentFeature.ofCommand(command.name()).isPresent());
    }

    @Test
    void acl_rules_may_name_the_categories_and_subcommands_of_modules_but_no_mistyped_command() {
        assertThat(
                        node.ask(
                                "ACL SETUSER app +@search +@timeseries -@cuckoo +@json +@bloom +json.get +ft.config|get -_FT.DEBUG"))
                .isEqualTo("+OK");
        assertThat(node.ask("ACL SETUSER app -json.sett")).startsWith("-ERR");
        assertThat(node.ask("ACL", "SETUSER", "app", "-ft.config|a b")).startsWith("-ERR");
    }
}
