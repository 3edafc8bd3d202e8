package io.redisreplicaset.datanode.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.acl.SetUser;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.command.MembershipControl;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.login.Seals;
import io.redisreplicaset.datanode.login.SetPassword;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class ProfileCommandTest {
    private static final String PASSWORD = "between-nodes";

    private static final class Member implements MembershipControl {
        @Override
        public boolean isMember() {
            return true;
        }

        @Override
        public Optional<SetPassword> password() {
            return Optional.of(new SetPassword(PASSWORD, new Random(1)));
        }

        @Override
        public void run(Invocation in) {
            throw new AssertionError("PROFILE was passed on");
        }
    }

    @Test
    void a_profile_may_be_longer_than_other_text() throws ConfigException {
        EngineUnderTest node = new EngineUnderTest();
        ProfileFiles files = new ProfileFiles(node.core.settings());
        node.surroundings.replicaset = new ProfileCommand(new Member(), node.core, files)::run;
        ClientUnderTest coordinator = node.client();
        coordinator.client().loggedIn(SetUser.OPERATOR.user());
        StringBuilder profile = new StringBuilder("serial 7\n");
        for (int i = 0; i < 32; i++) {
            profile.append("user u" + i + " +get ~" + "k".repeat(2000) + "\n");
        }

        assertThat(coordinator.send("REPLICASET", "PROFILE", "KEEP", Seals.of(PASSWORD, profile + "end\n")))
                .isEqualTo(":7");
        assertThat(node.client().send("ACL USERS")).contains("u31");
    }
}
