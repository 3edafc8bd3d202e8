package io.redisreplicaset.datanode.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.EngineUnderTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LogRedactionTest {
    @ParameterizedTest
    @ValueSource(strings = {"NONSENSE secret", "XCLAIM a'secret secret c 0 1-1", "XGROUP SETID secret secret 0"})
    void command_arguments_are_redacted_from_error_messages(String command) {
        EngineUnderTest node = new EngineUnderTest();
        node.client().send("XADD secret 1-1 a b");
        String error = node.client().send(command);

        assertThat(error).contains("secret");
        assertThat(LogRedaction.apply(error)).doesNotContain("secret");
    }

    @Test
    void redaction_removes_only_key_names_client_names_and_user_names_from_a_log_line() {
        assertThat(LogRedaction.apply("key 'a\nb' of database 0")).isEqualTo("key '*redacted*' of database 0");
        assertThat(LogRedaction.apply("id=3 name=me db=0 user=me"))
                .isEqualTo("id=3 name=*redacted* db=0 user=*redacted*");
    }
}
