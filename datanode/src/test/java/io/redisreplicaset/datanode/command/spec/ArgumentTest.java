package io.redisreplicaset.datanode.command.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ArgumentTest {
    @Test
    void parses_every_attribute_of_an_argument() {
        assertThat(Argument.parse("[GET=weight/shown:pattern1@2.8.0~7.0.0...!]"))
                .containsExactly(new Argument(
                        "weight",
                        "shown",
                        "pattern",
                        1,
                        "GET",
                        "2.8.0",
                        "7.0.0",
                        List.of("optional", "multiple", "multiple_token"),
                        List.of()));
    }

    @Test
    void infers_types_from_syntax() {
        assertThat(Argument.parse("key member NX 'ID' '*'=auto:token limit(offset count) where(LEFT|RIGHT)"))
                .extracting(each -> each.name() + " " + each.type())
                .containsExactly(
                        "key key",
                        "member string",
                        "nx pure-token",
                        "ID string",
                        "auto pure-token",
                        "limit block",
                        "where oneof");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[key", "count:number", "a(b|c d)", "a(b c|d)", "a(b", "NX@7"})
    void rejects_invalid_syntax(String syntax) {
        assertThatIllegalStateException()
                .isThrownBy(() -> Argument.parse(syntax))
                .withMessageContaining(syntax);
    }
}
