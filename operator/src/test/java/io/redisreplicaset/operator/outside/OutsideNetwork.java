package io.redisreplicaset.operator.outside;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.testing.TestFork;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;

/// A network namespace whose only route leads to one address of this machine. Needs root.
public final class OutsideNetwork implements AutoCloseable {
    private final String name = "rrs-outside" + TestFork.index();
    private final String subnet = "198.18." + TestFork.index() + ".";

    public OutsideNetwork() throws IOException {
        close(); // a killed test run may have left the namespace behind
        for (String command : List.of(
                "netns add " + name,
                "link add " + name + " type veth peer name eth0 netns " + name,
                "address add " + gateway() + "/30 dev " + name,
                "link set " + name + " up",
                "-n " + name + " address add " + subnet + "2/30 dev eth0",
                "-n " + name + " link set eth0 up")) {
            assertThat(ip(command)).as("ip %s", command).isEmpty();
        }
    }

    /// The only address that programs in this network can reach.
    public String gateway() {
        return subnet + "1";
    }

    /// Runs a program in this network, and returns what it printed.
    public String run(List<String> command) throws IOException {
        return output(process(command));
    }

    ProcessBuilder process(List<String> command) {
        return new ProcessBuilder(Stream.concat(Stream.of("ip", "netns", "exec", name), command.stream())
                .toList());
    }

    private static String ip(String arguments) throws IOException {
        return output(new ProcessBuilder(("ip " + arguments).split(" ", -1)));
    }

    private static String output(ProcessBuilder program) throws IOException {
        try (InputStream printed = program.redirectErrorStream(true).start().getInputStream()) {
            return new String(printed.readAllBytes(), UTF_8).strip();
        }
    }

    @Override
    public void close() throws IOException {
        ip("link delete " + name);
        ip("netns delete " + name);
    }
}
