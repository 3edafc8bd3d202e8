package io.redisreplicaset.datanode.command.family.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.acl.InternalUser;
import io.redisreplicaset.datanode.command.AccessControl;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests ACL beyond the recorded Redis transcripts: which clients are disconnected, and where users are stored.
final class AclCommandsTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest admin = node.client();
    private final ClientUnderTest ann = node.client();

    private static final class FileInMemory implements AccessControl.UserFile {
        private byte[] text;

        FileInMemory(String text) {
            this.text = text.getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public String path() {
            return "users.acl";
        }

        @Override
        public byte[] read() {
            return text;
        }

        @Override
        public void write(byte[] wanted) {
            text = wanted;
        }
    }

    private void makeAnn(String rules) {
        assertThat(admin.send("ACL SETUSER ann on nopass " + rules)).isEqualTo("+OK");
        assertThat(ann.send("AUTH ann x")).isEqualTo("+OK");
    }

    @Test
    void deleting_a_user_disconnects_its_clients() {
        makeAnn("+@all");

        assertThat(admin.send("ACL DELUSER ann nobody")).isEqualTo(":1");

        assertThat(ann.isDisconnected()).isTrue();
        assertThat(admin.isDisconnected()).isFalse();
    }

    @Test
    void a_user_that_deletes_itself_receives_the_reply() {
        makeAnn("+@all");

        assertThat(ann.send("ACL DELUSER ann")).isEqualTo(":1");

        assertThat(ann.isDisconnected()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SUBSCRIBE a", "PSUBSCRIBE a", "SSUBSCRIBE a"})
    void setuser_disconnects_a_subscriber_only_if_it_loses_a_subscribed_channel(String subscribe) {
        makeAnn("+@all &a &b");
        ann.send(subscribe);

        admin.send("ACL SETUSER ann resetchannels &a");
        assertThat(ann.isDisconnected()).isFalse();
        admin.send("ACL SETUSER ann resetchannels &b");
        assertThat(ann.isDisconnected()).isTrue();
    }

    @Test
    void exec_rejects_a_queued_command_whose_permission_was_revoked() {
        makeAnn("+@all ~*");
        ann.send("MULTI");
        ann.send("SET a 1");
        ann.send("GET a");

        admin.send("ACL SETUSER ann -set");

        assertThat(ann.send("EXEC"))
                .isEqualTo("[-NOPERM ACLs rules changed between the moment the transaction was accumulated and the EXEC"
                        + " call. This command is no longer allowed for the following reason: no permission to execute"
                        + " the command or subcommand, nil]");
        assertThat(admin.send("ACL LOG")).contains(" cmd=exec ");
    }

    @Test
    void acl_commands_do_not_affect_the_internal_user() {
        ann.client().loggedIn(InternalUser.OPERATOR.user());
        node.core.clientState().access().useFile(new FileInMemory("user bob on"));

        assertThat(admin.send("ACL SETUSER replicaset on")).startsWith("-ERR ");
        assertThat(admin.send("ACL DELUSER replicaset")).startsWith("-ERR ");
        assertThat(admin.send("ACL LOAD")).isEqualTo("+OK");

        assertThat(ann.isDisconnected()).isFalse();
        assertThat(ann.send("ACL WHOAMI")).isEqualTo("\"replicaset\"");
    }

    @Test
    void acl_load_and_acl_save_use_the_acl_file() {
        FileInMemory file = new FileInMemory("user ann on nopass +@all\n");
        node.core.clientState().access().useFile(file);
        assertThat(admin.send("ACL LOAD")).isEqualTo("+OK");
        assertThat(ann.send("AUTH ann x")).isEqualTo("+OK");
        admin.send("ACL SETUSER bob +get");

        assertThat(admin.send("ACL SAVE")).isEqualTo("+OK");
        assertThat(new String(file.text, StandardCharsets.UTF_8)).isEqualTo("""
                        user ann on nopass sanitize-payload resetchannels +@all
                        user bob off sanitize-payload resetchannels -@all +get
                        user default on nopass sanitize-payload ~* &* +@all
                        """);
    }

    @ParameterizedTest
    @CsvSource({"user ann on &a, false", "user ann on &b, true", "user bob on &a, true"})
    void acl_load_disconnects_only_clients_that_lose_their_user_or_a_subscribed_channel(String file, boolean isClosed) {
        makeAnn("+@all &a");
        ann.send("SUBSCRIBE a");
        node.core.clientState().access().useFile(new FileInMemory(file));

        assertThat(admin.send("ACL LOAD")).isEqualTo("+OK");

        assertThat(ann.isDisconnected()).isEqualTo(isClosed);
        assertThat(admin.isDisconnected()).isFalse();
    }

    @Test
    void a_repeated_denial_updates_its_acl_log_entry_and_the_info_counters() {
        makeAnn("+set");
        long created = node.clock.unixMillis();
        ann.send("SET a 1");
        ann.send("GET a");
        node.clock.advanceMillis(5);
        ann.send("GET a");

        assertThat(admin.send("ACL LOG 1"))
                .contains(
                        " cmd=get ",
                        "\"entry-id\", :1,",
                        "\"timestamp-created\", :" + created,
                        "\"timestamp-last-updated\", :" + (created + 5));
        assertThat(admin.send("INFO stats"))
                .contains("denied_auth:0", "denied_cmd:2", "denied_key:1", "denied_channel:0");
    }

    @Test
    void a_blocked_command_gets_noperm_if_its_key_permission_was_revoked() {
        makeAnn("+@all ~*");
        ann.send("BLPOP a 0");
        admin.send("ACL SETUSER ann resetkeys");
        admin.send("LPUSH a 1");

        assertThat(ann.received()).isEqualTo("-NOPERM No permissions to access a key");
        assertThat(admin.send("INFO commandstats")).contains("cmdstat_blpop:calls=0,");
    }

    @Test
    void denying_the_blocking_category_still_allows_the_wait_command() {
        makeAnn("+@all -@blocking");

        assertThat(ann.send("WAIT 0 0")).isEqualTo(":0");
    }

    @Test
    void config_rewrite_includes_the_default_user_only_if_more_than_requirepass_was_changed() {
        admin.send("CONFIG SET requirepass secret");
        admin.send("ACL SETUSER bob +get");
        assertThat(node.core.clientState().access().linesForConfig())
                .containsExactly("user bob off sanitize-payload resetchannels -@all +get");

        admin.send("ACL SETUSER default -flushall");

        assertThat(node.core.clientState().access().linesForConfig())
                .hasSize(2)
                .anyMatch(line -> line.endsWith(" +@all -flushall"));
    }

    @Test
    void acl_log_records_the_user_object_and_context_of_each_denial() {
        makeAnn("+multi +eval +set ~a");
        ann.send("GET a");
        ann.send("GET a");
        ann.send("SET b 1");
        ann.send("EVAL", "return redis.call('get', 'a')", "0");
        node.runIteration();
        ann.send("MULTI");
        ann.send("SET c 1");
        admin.send("AUTH eve x");
        node.clock.advanceMillis(1500);

        String log = admin.send("ACL LOG");

        assertThat(log.lines().toList()).hasSize(1);
        assertThat(log.split("\\[\"count\", "))
                .satisfiesExactly(
                        empty -> assertThat(empty).isEqualTo("["),
                        auth -> assertThat(auth)
                                .startsWith(":1, \"reason\", \"auth\", \"context\", \"toplevel\", \"object\", \"AUTH\","
                                        + " \"username\", \"eve\", \"age-seconds\", \"1.5\", \"client-info\", \"id=1 "),
                        queued -> assertThat(queued)
                                .startsWith(":1, \"reason\", \"key\", \"context\", \"multi\", \"object\", \"c\","),
                        script -> assertThat(script)
                                .startsWith(":1, \"reason\", \"command\", \"context\", \"lua\", \"object\", \"get\","),
                        key -> assertThat(key)
                                .startsWith(":1, \"reason\", \"key\", \"context\", \"toplevel\", \"object\", \"b\","),
                        twice -> assertThat(twice)
                                .startsWith(
                                        ":2, \"reason\", \"command\", \"context\", \"toplevel\", \"object\", \"get\","));
        assertThat(admin.send("ACL LOG RESET")).isEqualTo("+OK");
        assertThat(admin.send("ACL LOG")).isEqualTo("[]");
    }

    @Test
    void the_slow_log_redacts_passwords_and_user_names() {
        admin.send("CONFIG SET slowlog-log-slower-than 0");

        admin.send("ACL SETUSER ann >secret");
        admin.send("ACL GETUSER secret");
        admin.send("ACL DELUSER ann secret");

        assertThat(admin.send("SLOWLOG GET")).contains("SETUSER").doesNotContain("secret");
    }

    @Test
    void spublish_checks_channel_permissions_instead_of_key_permissions() {
        makeAnn("resetkeys resetchannels &news* +@all");

        assertThat(ann.send("SPUBLISH news 1")).isEqualTo(":0");
        assertThat(ann.send("SPUBLISH other 1")).startsWith("-NOPERM").contains("channel");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GEORADIUS app:none 0 0 1 m STORE app:x STORE secret",
                "GEORADIUS app:none 0 0 1 m STOREDIST app:x STOREDIST secret",
                "GEORADIUSBYMEMBER app:none member 1 m STORE app:x STORE secret",
                "GEORADIUS app:none 0 0 1 m STOREDIST store STORE secret",
                "XREADGROUP COUNT 1 GROUP g streams STREAMS secret >",
                "XREADGROUP COUNT 1 GROUP streams store STREAMS secret >"
            })
    void a_forbidden_key_gets_noperm_whatever_the_order_of_the_command_options(String request) {
        admin.send("ACL SETUSER ann on nopass +@all ~app:* ~store ~STORE ~STREAMS");
        admin.send("SET secret 1");
        ann.send("AUTH ann any");

        assertThat(ann.send(request)).startsWith("-NOPERM");
        assertThat(admin.send("EXISTS secret")).isEqualTo(":1");
    }
}
