package io.redisreplicaset.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.redisreplicaset.operator.tls.Pem;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Comparator;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/// A real kube-apiserver and etcd on loopback, without a kubelet or controllers. That is enough to test which requests
/// it accepts and rejects. Both stop when the tests end.
public final class LoneApiServer implements AutoCloseable {
    private static final Duration START_DEADLINE = Duration.ofSeconds(90);

    private final Deque<Process> processes = new ConcurrentLinkedDeque<>();
    private final Path directory;
    private final Config config;
    private final Thread shutdownHook = new Thread(() -> processes.forEach(Process::destroyForcibly));

    private LoneApiServer(Path etcd, Path apiServer, Path directory) throws IOException {
        this.directory = directory;
        Runtime.getRuntime().addShutdownHook(shutdownHook);
        int etcdPort = FreePorts.findConsecutive(3);
        int peerPort = etcdPort + 1;
        int port = etcdPort + 2;
        String token = HexFormat.of().formatHex(new SecureRandom().generateSeed(16));
        Path tokens = Files.writeString(directory.resolve("tokens.csv"), token + ",admin,admin,system:masters\n");
        KeyPair keys = newKeyPair();
        Path privateKey = writePem(directory.resolve("service-accounts.key"), "PRIVATE KEY", keys.getPrivate());
        Path publicKey = writePem(directory.resolve("service-accounts.pub"), "PUBLIC KEY", keys.getPublic());
        String etcdUrl = "http://127.0.0.1:" + etcdPort;
        start(
                "etcd",
                etcd.toString(),
                "--data-dir=" + directory.resolve("etcd"),
                "--unsafe-no-fsync",
                "--listen-client-urls=" + etcdUrl,
                "--advertise-client-urls=" + etcdUrl,
                "--listen-peer-urls=http://127.0.0.1:" + peerPort,
                "--initial-advertise-peer-urls=http://127.0.0.1:" + peerPort,
                "--initial-cluster=default=http://127.0.0.1:" + peerPort);
        start(
                "kube-apiserver",
                apiServer.toString(),
                "--etcd-servers=" + etcdUrl,
                "--cert-dir=" + directory.resolve("certificates"),
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--secure-port=" + port,
                "--token-auth-file=" + tokens,
                "--authorization-mode=RBAC",
                // No garbage collector runs, so the Services of all earlier tests keep their addresses.
                "--service-cluster-ip-range=10.0.0.0/16",
                "--service-account-issuer=https://kubernetes.default.svc",
                "--service-account-signing-key-file=" + privateKey,
                "--service-account-key-file=" + publicKey,
                // Validate addresses as Kubernetes 1.36 does. Another release may not know the gate.
                "--feature-gates=" + (System.getenv("RRS_API_SERVER") == null ? "StrictIPCIDRValidation=true" : ""),
                // No controller makes the default service account that this plugin waits for.
                "--disable-admission-plugins=ServiceAccount");
        config = new ConfigBuilder(Config.empty())
                .withMasterUrl("https://127.0.0.1:" + port)
                .withOauthToken(token)
                .withTrustCerts(true)
                .withNamespace("default")
                .build();
    }

    /// Starts a server, or prints why it cannot and returns empty. The environment variable `RRS_API_SERVER`
    /// selects the kube-apiserver of another release.
    public static Optional<LoneApiServer> start() throws IOException {
        Optional<Path> etcd = onPath("etcd");
        Path apiServer = Optional.ofNullable(System.getenv("RRS_API_SERVER"))
                .map(Path::of)
                .orElse(program("kube-apiserver"));
        if (etcd.isEmpty() || !Files.isExecutable(apiServer)) {
            System.out.println("SKIPPED: no etcd on the PATH, or no kube-apiserver under " + clusterHome()
                    + " (make cluster builds it): nothing is tried on a real API server");
            return Optional.empty();
        }
        LoneApiServer server = new LoneApiServer(etcd.get(), apiServer, Files.createTempDirectory("rrs-api-server"));
        try {
            server.awaitReadiness();
        } catch (RuntimeException | Error e) {
            server.close();
            throw e;
        }
        return Optional.of(server);
    }

    public KubernetesClient client() {
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    private void awaitReadiness() {
        try (KubernetesClient client = client()) {
            Awaitility.await("API server; its log is in " + directory)
                    .atMost(START_DEADLINE)
                    .pollInterval(Duration.ofMillis(200))
                    .ignoreExceptions()
                    .untilAsserted(() -> {
                        assertThat(processes).allMatch(Process::isAlive);
                        assertThat(client.raw("/readyz")).isEqualTo("ok");
                    });
        }
    }

    @Override
    public void close() throws IOException {
        while (!processes.isEmpty()) {
            end(processes.pop());
        }
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }

    /// Kills the process and waits for its exit, because its directory is deleted next.
    private static void end(Process process) {
        process.destroyForcibly().onExit().join();
    }

    private void start(String name, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command);
        // Less frequent garbage collection, and no spinning second thread, save a fifth of the CPU time.
        builder.environment().put("GOGC", "600");
        builder.environment().put("GOMAXPROCS", "1");
        processes.push(builder.redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile())
                .start());
    }

    /// Returns the path of a binary that is built together with kube-apiserver.
    public static Path program(String name) {
        return clusterHome().resolve("bin").resolve(name);
    }

    private static Path clusterHome() {
        String home = System.getenv("RRS_CLUSTER_HOME");
        return home != null ? Path.of(home) : Path.of(System.getProperty("user.home"), ".cache", "rrs-cluster");
    }

    private static Optional<Path> onPath(String program) {
        return List.of(System.getenv("PATH").split(File.pathSeparator)).stream()
                .map(entry -> Path.of(entry, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /// An RSA key would take seconds in a JVM without C2.
    private static KeyPair newKeyPair() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("the JDK has no EC keys", e);
        }
    }

    private static Path writePem(Path file, String label, Key key) throws IOException {
        return Files.writeString(file, Pem.block(label, key.getEncoded()));
    }
}
