package io.redisreplicaset.operator.archiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

final class RestoreSpaceTest {
    private final RestoreSpace space = new RestoreSpace(2 << 20, 203 << 20);

    @Test
    void a_volume_without_space_for_a_snapshot_as_large_as_the_base_is_refused() {
        assertThatThrownBy(() -> space.check(206 << 20)).hasMessageContainingAll("207 to 410 MiB", "has 206 MiB free");
    }

    @Test
    void a_volume_without_space_for_the_keys_that_the_log_may_add_gets_a_warning() throws IOException {
        assertThat(space.check(207 << 20)).get().asString().contains("207 to 410 MiB", "spec.persistence.size");
        assertThat(space.check(410 << 20)).isEmpty();
    }
}
