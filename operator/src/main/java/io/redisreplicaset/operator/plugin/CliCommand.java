package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodePorts;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.desired.TlsSecret;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `kubectl rrs cli SET [-- WORD…]`. Runs the local redis-cli, because the data node image has no shell or client.
@Command(name = "cli", description = "Runs the local redis-cli against the master, as the default user.")
final class CliCommand extends PluginCommand {
    @Parameters(
            index = "1..*",
            paramLabel = "WORD",
            description = "Arguments for the client. Put its options after --.")
    private List<String> words = new ArrayList<>();

    @Option(names = "--node", paramLabel = "NODE", description = "The data node to connect to. Default: the master.")
    private @Nullable String node;

    @Option(names = "--client", paramLabel = "PROGRAM", description = "The client program. Default: ${DEFAULT-VALUE}")
    private String program = "redis-cli";

    @Override
    int run(NamedSet named) throws PluginException, IOException, InterruptedException {
        RedisReplicaSet set = named.read();
        String target = target(set);
        String password = password(named, set);
        Optional<String> authorities =
                entry(named, Names.connectionSecret(set.getMetadata().getName()), TlsSecret.AUTHORITIES);
        List<String> arguments = arguments(set, words);
        if (authorities.isEmpty()) {
            return runThroughPortForward(named, target, password, arguments);
        }
        Path file = Files.writeString(Files.createTempFile("rrs-ca", ".crt"), authorities.get());
        try {
            List<String> secured = new ArrayList<>(List.of("--tls", "--cacert", file.toString()));
            secured.addAll(arguments);
            return runThroughPortForward(named, target, password, secured);
        } finally {
            Files.delete(file);
        }
    }

    /// Returns the redis-cli arguments, adding `--user default` if that user needs no password: AUTH with only a
    /// password would fail then.
    static List<String> arguments(RedisReplicaSet set, List<String> words) {
        return set.getSpec().allowsPasswordless()
                ? Stream.concat(Stream.of("--user", "default"), words.stream()).toList()
                : words;
    }

    private int runThroughPortForward(NamedSet named, String target, String password, List<String> arguments)
            throws PluginException, IOException, InterruptedException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (LocalPortForward tunnel = named.pod(target).portForward(NodePorts.REDIS, loopback, 0)) {
            int code =
                    runClient(client(program, loopback.getHostAddress(), tunnel.getLocalPort(), password, arguments));
            Optional<Throwable> failure = tunnel.getServerThrowables().stream().findFirst();
            if (code != 0 && failure.isPresent()) {
                throw new PluginException(
                        "cannot port-forward to " + target + ": " + PluginException.messageOf(failure.get()));
            }
            return code;
        }
    }

    private String target(RedisReplicaSet set) throws PluginException {
        String target = node == null ? set.getStatus().master() : node;
        if (target == null) {
            throw new PluginException("the set has no master: name a node with --node");
        }
        NamedSet.checkNode(set, "--node", target);
        return target;
    }

    private static String password(NamedSet named, RedisReplicaSet set) throws PluginException {
        AuthSpec.SecretRef reference = NodeSecret.reference(set);
        return entry(named, reference.name(), reference.key())
                .orElseThrow(() -> new PluginException(
                        "there is no Secret " + reference.name() + " with the key " + reference.key()));
    }

    private static Optional<String> entry(NamedSet named, String secretName, String key) {
        Secret secret = named.client()
                .secrets()
                .inNamespace(named.namespace())
                .withName(secretName)
                .get();
        return Optional.ofNullable(secret).flatMap(present -> NodeSecret.password(present, key));
    }

    /// Passes the password in the environment, because every local user can see a command line.
    static ProcessBuilder client(String program, String host, int port, String password, List<String> words) {
        List<String> command = new ArrayList<>(List.of(program, "-h", host, "-p", String.valueOf(port)));
        command.addAll(words);
        ProcessBuilder client = new ProcessBuilder(command);
        client.environment().put("REDISCLI_AUTH", password);
        return client;
    }

    private int runClient(ProcessBuilder client) throws PluginException, InterruptedException {
        try {
            return client.inheritIO().start().waitFor();
        } catch (IOException missing) {
            throw new PluginException(program + " cannot be started: install it, or name another one with --client");
        }
    }
}
