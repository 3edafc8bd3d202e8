package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.Recording;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Address;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Checks that the current operator sends the same commands as each earlier release. [RecordedStatusTest] covers the
/// replies.
final class ReleasedCommandsTest {
    private static final String COMMANDS = "commands.txt";
    private static final Address MASTER = new Address("10.0.0.1", 6379);

    @TestFactory
    Stream<DynamicTest> the_commands_of_each_release_are_still_sent_unchanged() throws IOException {
        List<String> today = Stream.of(
                        NodeCommand.STATUS,
                        NodeCommand.fence("set", "operator-1", new Action.Fence("cache-1", 4)),
                        NodeCommand.promote(
                                "set",
                                "operator-1",
                                new Action.Promote("cache-1", 4, 2, List.of("disk-0", "disk-1"), false, false)),
                        NodeCommand.follow("set", new Action.Follow("cache-1", 4, "cache-0", MASTER)),
                        NodeCommand.pause("set", new Action.Pause("cache-1", 5_000)),
                        NodeCommand.peers(
                                "set", new Action.Peers("cache-1", List.of(new Action.Peer("cache-0", MASTER)))))
                .map(command -> String.join(" ", command.words()))
                .toList();
        Recording.offer(COMMANDS, today);

        return Recording.each(release -> assertThat(today).containsAll(release.lines(COMMANDS)));
    }
}
