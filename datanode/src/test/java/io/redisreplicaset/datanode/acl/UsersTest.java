package io.redisreplicaset.datanode.acl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.family.AllCommands;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Tests ACL users and rules. The `acl` transcript and `config/compat/fuzz` check that they match Redis.
final class UsersTest {
    private static final CommandTable COMMANDS = AllCommands.table();

    private final Users users = new Users(AllCommands.known(), () -> false);

    private User user(String... rules) throws RuleException {
        users.set("ann", List.of(rules));
        return Objects.requireNonNull(users.find("ann"));
    }

    private static Denial.@Nullable Reason refusal(User user, String command) {
        String[] words = command.split(" ", -1);
        Request request = Request.of(words);
        List<NamedKey> keys = new ArrayList<>();
        CommandSpec spec = COMMANDS.named(words[0]);
        if (spec != null) {
            spec.findKeyUses(request, (use, at) -> keys.add(new NamedKey(at, use.access())));
        }
        Denial denial = user.denial(words[0], request, keys);
        return denial == null ? null : denial.reason();
    }

    @Test
    void the_default_user_has_all_permissions_and_a_new_user_has_none() throws RuleException {
        assertThat(users.defaultUser().isUnrestricted()).isTrue();
        assertThat(users.defaultUser().line()).isEqualTo("user default on nopass sanitize-payload ~* &* +@all");
        assertThat(user().isUnrestricted()).isFalse();
        assertThat(user().line()).isEqualTo("user ann off sanitize-payload resetchannels -@all");
    }

    @Test
    void setuser_with_one_invalid_rule_leaves_the_user_unchanged() throws RuleException {
        String before = user("on", "+get").line();

        assertThatExceptionOfType(RuleException.class)
                .isThrownBy(() -> users.set("ann", List.of("off", "+@all", "nonsense")))
                .withMessage("Error in ACL SETUSER modifier 'nonsense': Syntax error");

        assertThat(user().line()).isEqualTo(before);
    }

    @Test
    void passwords_are_kept_as_hashes() throws RuleException {
        User ann = user("on", ">secret");

        assertThat(ann.rules().passwords())
                .containsExactly("2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b");
        assertThat(users.authenticate("ann", "secret".getBytes(UTF_8))).isSameAs(ann);
        assertThat(users.authenticate("ann", "Secret".getBytes(UTF_8))).isNull();
        user("off");
        assertThat(users.authenticate("ann", "secret".getBytes(UTF_8))).isNull();
    }

    @Test
    void requirepass_sets_the_password_of_the_default_user_and_keeps_its_permissions() throws RuleException {
        users.set("default", List.of("-flushall"));

        users.requirePassword("pässword");

        assertThat(users.authenticate("default", "pässword".getBytes(UTF_8))).isSameAs(users.defaultUser());
        assertThat(users.authenticate("default", "".getBytes(UTF_8))).isNull();
        assertThat(refusal(users.defaultUser(), "flushall")).isEqualTo(Denial.Reason.COMMAND);
        assertThat(users.isDefaultPlain("pässword")).isFalse();
        users.requirePassword("");
        assertThat(users.defaultUser().needsNoAuth()).isTrue();
    }

    @Test
    void read_and_write_key_patterns_grant_only_that_kind_of_access() throws RuleException {
        User ann = user("+@all", "%R~in:*", "%W~out:*");

        assertThat(refusal(ann, "copy in:1 out:1")).isNull();
        assertThat(refusal(ann, "copy out:1 in:1")).isEqualTo(Denial.Reason.KEY);
        assertThat(refusal(ann, "set out:1 x")).isNull();
        assertThat(refusal(ann, "set out:1 x get")).isEqualTo(Denial.Reason.KEY);
        assertThat(refusal(ann, "strlen out:1")).isNull();
        assertThat(refusal(ann, "bitfield in:1 get u4 0")).isNull();
        assertThat(refusal(ann, "bitfield in:1 set u4 0 1")).isEqualTo(Denial.Reason.KEY);
    }

    @Test
    void permissions_of_different_selectors_are_not_combined() throws RuleException {
        User ann = user("(+get", "~a)", "(+set ~b)");

        assertThat(refusal(ann, "get a")).isNull();
        assertThat(refusal(ann, "get b")).isEqualTo(Denial.Reason.KEY);
        assertThat(refusal(ann, "del b")).isEqualTo(Denial.Reason.COMMAND);
    }

    @Test
    void psubscribe_requires_a_pattern_that_equals_an_allowed_channel_pattern() throws RuleException {
        User ann = user("+@pubsub", "&news:*");

        assertThat(refusal(ann, "subscribe news:1 news:2")).isNull();
        assertThat(refusal(ann, "subscribe news:1 other")).isEqualTo(Denial.Reason.CHANNEL);
        assertThat(refusal(ann, "psubscribe news:*")).isNull();
        assertThat(refusal(ann, "psubscribe news:1*")).isEqualTo(Denial.Reason.CHANNEL);
        assertThat(refusal(ann, "unsubscribe other")).isNull();
    }

    @Test
    void the_listed_rules_of_a_user_recreate_an_identical_user() throws RuleException {
        User ann =
                user("on", ">x", "+@all", "-@dangerous", "+info", "-config|set", "~a*", "%R~b", "&c", "(+select|0 &*)");
        String[] words = ann.line().split(" ");

        users.set("bob", List.of(words).subList(2, words.length));

        assertThat(Objects.requireNonNull(users.find("bob")).line())
                .isEqualTo(ann.line().replace("user ann", "user bob"));
    }

    @Test
    void the_internal_user_cannot_be_looked_up_modified_or_deleted() {
        assertThat(users.find("replicaset")).isNull();
        assertThatExceptionOfType(RuleException.class).isThrownBy(() -> users.set("replicaset", List.of("on")));
        assertThatExceptionOfType(RuleException.class).isThrownBy(() -> users.requireRemovable("replicaset"));
        assertThatExceptionOfType(RuleException.class)
                .isThrownBy(() -> users.replaceAll("users.acl", "user replicaset on"));
    }

    @Test
    void an_invalid_acl_file_changes_no_user_and_all_its_errors_are_reported() throws RuleException {
        User before = user("on", "+get");

        assertThatExceptionOfType(RuleException.class)
                .isThrownBy(
                        () -> users.replaceAll("f", "user bob on\nbob\n\nuser bob off\nuser eve +nothing >pw <secret"))
                .withMessage("f:2 should start with user keyword followed by the username."
                        + " WARNING: Duplicate user 'bob' found on line 4."
                        + " f:5: Error in applying operation '+nothing': Unknown command or category name in ACL."
                        + " f:5: The password you are trying to remove from the user does not exist."
                        + " WARNING: ACL errors detected, no change to the previously active ACL rules was performed");
        assertThat(users.find("ann")).isSameAs(before);

        users.replaceAll("f", "user bob on +get\r\n");

        assertThat(users.all()).extracting(User::name).containsExactly("bob", "default");
    }

    @Test
    void an_acl_file_with_a_byte_order_mark_is_accepted() throws RuleException {
        users.replaceAll("f", "\uFEFFuser bob on\r\n");

        assertThat(users.find("bob")).isNotNull();
    }

    @Test
    void setuser_fails_above_the_acl_memory_limit_but_can_always_remove_rules() throws RuleException {
        List<String> pattern = List.of("~" + "x".repeat(1000));
        users.set("ann", pattern, 6000);

        assertThatExceptionOfType(RuleException.class)
                .isThrownBy(() -> users.set("bob", pattern, 6000))
                .withMessageStartingWith("ACL users and rules are limited to 6000 bytes on a node of this size");
        assertThat(users.find("bob")).isNull();

        users.set("ann", List.of("resetkeys"), 0);
        users.set("bob", pattern, 6000);
    }
}
