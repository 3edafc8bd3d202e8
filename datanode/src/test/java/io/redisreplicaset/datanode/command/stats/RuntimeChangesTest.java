package io.redisreplicaset.datanode.command.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.EngineUnderTest;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RuntimeChangesTest {
    private static List<String> changedUsers(String configured, String applied) {
        EngineUnderTest node = new EngineUnderTest();
        RuntimeChanges changes = node.core.diagnostics().runtimeChanges();
        assertThat(node.client().send("ACL SETUSER app " + configured)).isEqualTo("+OK");
        changes.userConfigured("app");
        assertThat(node.client().send("ACL SETUSER app " + applied)).isEqualTo("+OK");
        return changes.users();
    }

    @ParameterizedTest
    @CsvSource({
        "+get +set, +get",
        "+@all, -get +get",
        "+@read, +get",
        "+select, +select|0",
        "+debug|log +debug|object, -debug +debug|OBJECT +debug|log",
        ">a >b ~a ~b &a &b, reset >b >a ~b ~a &b &a",
        "(+get) (+set), clearselectors (+set) (+get)"
    })
    void an_acl_user_with_equivalent_rules_is_not_reported_as_changed(String configured, String applied) {
        assertThat(changedUsers(configured, applied)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "+@read -get, +@read",
        "+select|0, +select|1",
        "+select|0, -select +echo|0",
        "on, off",
        ">a, >b",
        "%R~a, %W~a",
        "&a, allchannels",
        "(+get ~a) (+set ~b), clearselectors (+get ~b) (+set ~a)"
    })
    void an_acl_user_with_different_permissions_is_reported_as_changed(String configured, String applied) {
        assertThat(changedUsers(configured, applied)).containsExactly("app");
    }
}
