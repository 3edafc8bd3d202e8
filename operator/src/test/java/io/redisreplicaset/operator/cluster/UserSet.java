package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.VoterStatus;
import io.redisreplicaset.operator.topology.model.Deadlines;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/// A set as its user sees it, through `kubectl` and the set's Services.
public final class UserSet {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    /// For waits while pods start: faster polling would take their CPU time.
    static final Duration SLOW_POLL = Duration.ofMillis(500);

    private static final int MAX_SWITCHOVER_TRIES = 3;
    private static final String SWITCHOVER = "redisreplicaset.io/switchover-to";
    private static final int REDIS = 6379;
    private static final int SENTINEL = 26379;
    private static final int HTTPS = 443;
    private static final int REACHABLE_MILLIS = 500;
    private static final int REPLY_MILLIS = 20_000;

    private final KubernetesCluster cluster;
    private final String name;

    UserSet(KubernetesCluster cluster, String name) {
        this.cluster = cluster;
        this.name = name;
    }

    String name() {
        return name;
    }

    /// Applies a spec, in YAML's flow style or block style.
    UserSet apply(String spec) throws IOException, InterruptedException {
        Path file = Files.createTempFile(name, ".yaml");
        try {
            Files.writeString(
                    file,
                    "apiVersion: redisreplicaset.io/v1alpha1\nkind: RedisReplicaSet\nmetadata: {name: " + name + "}\n"
                            + "spec:\n" + spec.indent(2));
            cluster.kubectl("apply", "--filename", file.toString());
        } finally {
            Files.delete(file);
        }
        return this;
    }

    UserSet patch(String spec) throws IOException, InterruptedException {
        cluster.kubectl("patch", "rrs", name, "--type", "merge", "--patch", "{\"spec\":" + spec + "}");
        return this;
    }

    void annotate(String annotation) throws IOException, InterruptedException {
        cluster.kubectl("annotate", "rrs", name, "--overwrite", annotation);
    }

    /// Returns when the operator has completed or aborted the switchover.
    void requestSwitchover(String target) throws IOException, InterruptedException {
        annotate(SWITCHOVER + "=" + target);
        await().atMost(TIMEOUT)
                .until(() -> !resource().get().getMetadata().getAnnotations().containsKey(SWITCHOVER));
    }

    /// Switches over as test setup. Retries, because the operator may abort a switchover on a busy cluster.
    void makeMaster(String target) throws IOException, InterruptedException {
        for (int tries = 0; tries < MAX_SWITCHOVER_TRIES && !master().equals(target); tries++) {
            requestSwitchover(target);
        }
        await().atMost(TIMEOUT).until(() -> master().equals(target));
        awaitRunning(status().replicas());
    }

    /// Puts the master on a matching Kubernetes node, unless it is on one, and returns that node.
    String moveMasterTo(Predicate<String> isWanted) throws IOException, InterruptedException {
        String node = Stream.concat(Stream.of(pod(master())), pods().stream())
                .map(pod -> pod.getSpec().getNodeName())
                .filter(isWanted)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no pod is on a wanted node: " + placement()));
        makeMaster(podOn(node));
        return node;
    }

    UserSet awaitRunning(int nodes) {
        await(name + " runs with " + nodes + " nodes").atMost(TIMEOUT).untilAsserted(() -> assertRunning(nodes));
        return this;
    }

    /// Like [#awaitRunning], for a set whose status must also report an obstacle that starts with the given text.
    UserSet awaitRunningDespite(String obstacle, int nodes) {
        await(name + " runs with " + nodes + " nodes despite " + obstacle)
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(phaseReasonOfRunning(nodes))
                        .startsWith(allServe(nodes) + "; obstructed: " + obstacle));
        return this;
    }

    private void assertRunning(int nodes) {
        // A completed switchover reports Running before the data nodes are observed again.
        assertThat(phaseReasonOfRunning(nodes)).isEqualTo(allServe(nodes));
    }

    private static String allServe(int nodes) {
        return nodes + " of " + nodes + " nodes serve";
    }

    /// Asserts that the set runs with that many ready voters, and returns `status.phaseReason`.
    private String phaseReasonOfRunning(int nodes) {
        RedisReplicaSet set = resource().get();
        RedisReplicaSetStatus status = set.getStatus();
        assertThat(status.phase()).as(status.phaseReason()).isEqualTo(Phase.RUNNING);
        assertThat(status.readyReplicas()).as("readyReplicas").isEqualTo(nodes);
        assertThat(status.replicas()).isEqualTo(nodes);
        assertThat(status.observedGeneration()).isEqualTo(set.getMetadata().getGeneration());
        assertThat(status.unfinishedVoters()).isNull();
        assertThat(Objects.requireNonNull(status.voters()).members()).hasSize(nodes);
        return Objects.toString(status.phaseReason(), "");
    }

    /// Waits for three ready voters on three Kubernetes nodes.
    UserSet awaitSpread() {
        await(name + " runs on three nodes").atMost(TIMEOUT).untilAsserted(this::assertSpread);
        return this;
    }

    /// Whether three ready voters run on three Kubernetes nodes other than the given one.
    boolean isSpreadWithout(String node) {
        try {
            assertThat(placement()).doesNotContainValue(node);
            assertSpread();
            return true;
        } catch (AssertionError notYet) {
            return false;
        }
    }

    private void assertSpread() {
        assertThat(placement().values()).hasSize(3).doesNotHaveDuplicates();
        assertReadyVoters(3);
    }

    /// Waits until every member is a ready and intact voter, so that the set tolerates its next fault.
    UserSet awaitIntactVoters(int nodes) {
        await(name + " has " + nodes + " intact voters")
                .pollInterval(SLOW_POLL)
                .atMost(TIMEOUT)
                .untilAsserted(() -> {
                    assertReadyVoters(nodes);
                    assertThat(status().nodes()).allMatch(DataNodeStatus::intact, "is intact");
                });
        return this;
    }

    private void assertReadyVoters(int nodes) {
        assertRunning(nodes);
        assertThat(pods()).allMatch(pod -> Readiness.isPodReady(pod) && !pod.isMarkedForDeletion(), "is ready");
        RedisReplicaSetStatus status = status();
        assertThat(Objects.requireNonNull(status.voters()).members())
                .extracting(VoterStatus::nodeId)
                .containsExactlyInAnyOrderElementsOf(
                        status.nodes().stream().map(DataNodeStatus::nodeId).toList());
    }

    /// The Kubernetes node of each pod that has one.
    Map<String, String> placement() {
        return pods().stream()
                .filter(pod -> pod.getSpec().getNodeName() != null)
                .collect(Collectors.toMap(
                        pod -> pod.getMetadata().getName(), pod -> pod.getSpec().getNodeName()));
    }

    String podOn(String node) {
        return placement().entrySet().stream()
                .filter(entry -> entry.getValue().equals(node))
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    Pod pod(String pod) {
        return client().pods().inNamespace(cluster.namespace()).withName(pod).require();
    }

    /// The pods in the EndpointSlices of the Service `<set><suffix>`.
    List<String> endpoints(String suffix) {
        return endpoints(suffix, _ -> true);
    }

    /// The pods that get new connections of the Service `<set>`.
    List<String> readyMasterEndpoints() {
        return endpoints("", endpoint -> endpoint.getConditions().getReady());
    }

    private List<String> endpoints(String suffix, Predicate<Endpoint> filter) {
        return client()
                .discovery()
                .v1()
                .endpointSlices()
                .inNamespace(cluster.namespace())
                .withLabel("kubernetes.io/service-name", name + suffix)
                .list()
                .getItems()
                .stream()
                .flatMap(slice -> Stream.ofNullable(slice.getEndpoints()))
                .flatMap(List::stream)
                .filter(filter)
                .map(endpoint -> endpoint.getTargetRef().getName())
                .toList();
    }

    RedisReplicaSetStatus status() {
        return resource().get().getStatus();
    }

    String master() {
        return Objects.requireNonNull(status().master(), "there is a master");
    }

    Resource<RedisReplicaSet> resource() {
        return client().resources(RedisReplicaSet.class)
                .inNamespace(cluster.namespace())
                .withName(name);
    }

    List<Pod> pods() {
        return client().pods()
                .inNamespace(cluster.namespace())
                .withLabel("redisreplicaset.io/set", name)
                .list()
                .getItems();
    }

    String podUid(String node) {
        return pod(node).getMetadata().getUid();
    }

    List<String> podUids() {
        return pods().stream().map(pod -> pod.getMetadata().getUid()).toList();
    }

    /// Maps each replica to the data node that it replicates from.
    Map<String, String> upstreams() {
        Map<String, String> upstreams = new TreeMap<>();
        for (DataNodeStatus node : status().nodes()) {
            if (node.role() == NodeRole.REPLICA) {
                upstreams.put(node.name(), String.valueOf(node.upstream()));
            }
        }
        return upstreams;
    }

    String password() {
        Secret secret = client().secrets()
                .inNamespace(cluster.namespace())
                .withName(name + "-auth")
                .require();
        return new String(Base64.getDecoder().decode(secret.getData().get("password")), StandardCharsets.UTF_8);
    }

    /// Returns the distinct reasons of the set's Events.
    List<String> reasons() {
        return events().stream().map(Event::getReason).distinct().toList();
    }

    /// Polls, because the operator writes Events asynchronously.
    void awaitReasons(String... wanted) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(reasons()).contains(wanted));
    }

    List<Event> events() {
        return client().v1()
                .events()
                .inNamespace(cluster.namespace())
                .withField("involvedObject.kind", "RedisReplicaSet")
                .withField("involvedObject.name", name)
                .list()
                .getItems();
    }

    PacedWriter writer() {
        return writer(PacedWriter.REPLY_MILLIS);
    }

    PacedWriter writer(int replyMillis) {
        HostAndPort endpointAddress = masterAddress();
        return new PacedWriter(() -> endpointAddress, password(), replyMillis);
    }

    /// Returns a writer that discovers the master through the current pods' Sentinel ports and connects to its pod.
    PacedWriter sentinelWriter(int replyMillis) {
        assumeTrue(servicesAreReachable(), "this machine is outside of the cluster's network");
        List<HostAndPort> sentinels = pods().stream()
                .map(pod -> new HostAndPort(pod.getStatus().getPodIP(), SENTINEL))
                .toList();
        String password = password();
        return new PacedWriter(() -> askForMaster(sentinels, password), password, replyMillis);
    }

    private HostAndPort askForMaster(List<HostAndPort> sentinels, String password) {
        var login = DefaultJedisClientConfig.builder()
                .password(password)
                .timeoutMillis(REACHABLE_MILLIS)
                .build();
        for (HostAndPort each : sentinels) {
            try (Jedis sentinel = new Jedis(each, login)) {
                List<String> address = sentinel.sentinelGetMasterAddrByName(name);
                if (address != null && !address.isEmpty()) {
                    return new HostAndPort(address.getFirst(), Integer.parseInt(address.getLast()));
                }
            } catch (JedisConnectionException down) {
                // The next Sentinel may answer.
            }
        }
        throw new JedisConnectionException("none of " + sentinels + " names a master");
    }

    /// Returns the address of the master Service if this machine can reach ClusterIPs. Otherwise returns that of a
    /// NodePort Service that selects the master by its role label.
    HostAndPort masterAddress() {
        Service service = client().services()
                .inNamespace(cluster.namespace())
                .withName(name)
                .require();
        return servicesAreReachable() ? new HostAndPort(service.getSpec().getClusterIP(), REDIS) : nodePort();
    }

    /// Connects through the master Service, retrying until it routes to the master.
    Jedis connect() {
        HostAndPort endpointAddress = masterAddress();
        return await(name + " is reached at " + endpointAddress)
                .atMost(TIMEOUT)
                .ignoreException(JedisConnectionException.class)
                .until(
                        () -> new Jedis(
                                endpointAddress,
                                DefaultJedisClientConfig.builder()
                                        .password(password())
                                        .socketTimeoutMillis(REPLY_MILLIS)
                                        .build()),
                        Jedis::isConnected);
    }

    /// Sends `SAVE` to each pod through a port forward, again if a background save is in progress.
    void saveOnEveryMember() throws IOException {
        onEveryMember(member -> await().atMost(TIMEOUT)
                .ignoreExceptionsMatching(refusal -> refusal.toString().contains("already in progress"))
                .until(member::save, "OK"::equals));
    }

    /// Waits until every member has finished its JIT warm-up. The master runs its own only while it is idle.
    void awaitWarmUp() throws IOException {
        onEveryMember(member -> await("the JIT warm-up")
                .pollInterval(SLOW_POLL)
                .atMost(Deadlines.WARM_UP)
                .untilAsserted(() -> assertThat(member.info("server")).contains("jit_warm_up:done")));
    }

    private void onEveryMember(Consumer<Jedis> action) throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        for (Pod pod : pods()) {
            try (LocalPortForward forward = client().pods().resource(pod).portForward(REDIS, loopback, 0);
                    Jedis member = new Jedis(loopback.getHostAddress(), forward.getLocalPort(), REPLY_MILLIS)) {
                member.auth(password());
                action.accept(member);
            }
        }
    }

    /// Probes the `kubernetes` Service, the only one that always has an endpoint.
    boolean servicesAreReachable() {
        String api = client().services()
                .inNamespace("default")
                .withName("kubernetes")
                .require()
                .getSpec()
                .getClusterIP();
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(api, HTTPS), REACHABLE_MILLIS);
            return true;
        } catch (IOException no) {
            return false;
        }
    }

    private HostAndPort nodePort() {
        Service copy = client().resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withName(name + "-door")
                        .withNamespace(cluster.namespace())
                        .endMetadata()
                        .withNewSpec()
                        .withType("NodePort")
                        .withSelector(Map.of("redisreplicaset.io/set", name, "redisreplicaset.io/role", "master"))
                        .addNewPort()
                        .withPort(REDIS)
                        .withTargetPort(new IntOrString("master"))
                        .endPort()
                        .endSpec()
                        .build())
                .serverSideApply();
        String host = client().nodes().list().getItems().getFirst().getStatus().getAddresses().stream()
                .filter(address -> address.getType().equals("InternalIP"))
                .findFirst()
                .orElseThrow()
                .getAddress();
        return new HostAndPort(host, copy.getSpec().getPorts().getFirst().getNodePort());
    }

    private KubernetesClient client() {
        return cluster.client();
    }
}
