package io.redisreplicaset.operator.torture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RecoveriesTest {
    private static final List<String> NODES = List.of("cache-0", "cache-1");

    private final Recoveries recoveries = new Recoveries();

    @Test
    void a_killed_node_counts_as_recovered_only_with_a_new_process_that_has_all_data() throws IOException {
        recoveries.expect(List.of("cache-0"), shown("before", true));

        assertThat(recoveries.missedIn(shown("before", true), NODES))
                .as("what is shown is from before the kill")
                .containsExactly("cache-0");
        assertThat(recoveries.missedIn(shown("after", false), NODES)).containsExactly("cache-0");
        assertThat(recoveries.missedIn(shown("after", true), NODES)).isEmpty();
    }

    @Test
    void a_node_that_was_scaled_away_need_not_recover() throws IOException {
        recoveries.expect(List.of("cache-0", "cache-1"), shown("before", true));

        assertThat(recoveries.missedIn(shown("before", true), List.of("cache-0")))
                .containsExactly("cache-0");
    }

    @Test
    void no_node_counts_as_recovered_while_the_set_has_no_status() {
        recoveries.expect(NODES, Optional.empty());

        assertThat(recoveries.missedIn(Optional.empty(), NODES)).containsExactlyInAnyOrderElementsOf(NODES);
    }

    private static Optional<StatusView> shown(String runId, boolean isIntact) throws IOException {
        return Optional.of(StatusView.parse("""
                {"status": {"nodes": [
                  {"name": "cache-0", "role": "master", "ready": true, "intact": %s, "runId": "%s"}]}}
                """.formatted(isIntact, runId)));
    }
}
