package io.redisreplicaset.operator.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.profile.AclUser;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PasswordChangeTest {
    private static final List<String> LEAKED = List.of(AclUser.hash("leaked"));
    private static final List<String> NEW = List.of(AclUser.hash("new"));

    @Test
    void a_written_password_counts_only_if_the_user_still_has_it() {
        assertThat(PasswordChange.of(LEAKED, NEW, Optional.of("new"))).isEqualTo(PasswordChange.REPLACED);
        assertThat(PasswordChange.of(LEAKED, LEAKED, Optional.of("new"))).isEqualTo(PasswordChange.OVERWRITTEN);
    }

    @Test
    void a_kept_secret_counts_only_if_a_password_was_dropped() {
        List<String> both = List.of(NEW.getFirst(), LEAKED.getFirst());

        assertThat(PasswordChange.of(LEAKED, NEW, Optional.empty())).isEqualTo(PasswordChange.REPLACED);
        assertThat(PasswordChange.of(both, NEW, Optional.empty())).isEqualTo(PasswordChange.EARLIER_DROPPED);
        assertThat(PasswordChange.of(LEAKED, LEAKED, Optional.empty())).isEqualTo(PasswordChange.NONE);
    }
}
