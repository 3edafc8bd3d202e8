package io.redisreplicaset.datanode.persistence.aof;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ManifestTextTest {
    @ParameterizedTest
    @ValueSource(strings = {"appendonly.aof", " a \"b\"\n\t'c", "größe"})
    void render_and_parse_round_trip(String stem) throws AofFormatException {
        Manifest first = Manifest.ofSingleFile(stem).continuedBy(Manifest.NONE.nextIncrement(stem));
        Manifest second = first.rebasedOn(first.nextBase(stem, true), List.of(first.nextIncrement(stem)));

        assertThat(ManifestText.parse(ManifestText.render(second))).isEqualTo(second);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "\n",
                "file a seq 1 type b",
                "file ../a seq 1 type b\n",
                "file a seq 0 type b\n",
                "file \"a seq 1 type b\n",
                "file a seq 1 type x\n",
                "file a seq 1 type b\nfile b seq 2 type b\n",
                "file a seq 1 type i\nfile b seq 1 type i\n",
                "file a seq 1 type i\nfile b seq 2 type h\n"
            })
    void a_malformed_manifest_is_rejected_with_its_line_number(String text) {
        assertThatThrownBy(() -> ManifestText.parse(text)).hasMessageMatching(".+ in line \\d: expected .+, got .+");
    }

    @Test
    void a_new_incr_file_does_not_reuse_the_name_of_one_awaiting_deletion() {
        Manifest first = Manifest.NONE.continuedBy(Manifest.NONE.nextIncrement("a"));

        assertThat(first.rebasedOn(first.nextBase("a", true), List.of())
                        .nextIncrement("a")
                        .name())
                .isEqualTo("a.2.incr.aof");
    }
}
