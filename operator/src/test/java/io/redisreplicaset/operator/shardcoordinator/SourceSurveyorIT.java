package io.redisreplicaset.operator.shardcoordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.RealRedis;
import io.redisreplicaset.operator.RealRedisCluster;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.ClusterSourceStatus.Master;
import io.redisreplicaset.operator.api.SourceSpec;
import io.redisreplicaset.operator.clusterimport.SourceSurvey;
import io.redisreplicaset.operator.clusterimport.SourceSurvey.Kind;
import io.redisreplicaset.operator.node.ReplyBudget;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.tls.TestCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Surveys a real Redis Cluster that requires a client certificate and an ACL user.
final class SourceSurveyorIT {
    private static final String NAME = "redis.example.com";
    private static final String USER =
            "ACL SETUSER importer on >secret +info +config|set +config|rewrite +cluster|nodes";

    private final RealRedisCluster cluster = new RealRedisCluster();
    private final TestCertificates authority = new TestCertificates(Instant.now());
    private final Map<String, String> files = authority.issue(NAME).files();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void blocks_writes_on_every_node_of_the_expected_source_cluster_and_reports_failures(@TempDir Path directory)
            throws IOException {
        cluster.start(directory, files);
        for (RealRedis node : cluster.nodes()) {
            node.ask(USER.split(" ", -1));
        }
        SourceAccess.Known access = access(NAME, "secret");
        int port = RealRedisCluster.tlsPort(cluster.first());
        Master first = new Master(RealRedisCluster.id(cluster.first()), "127.0.0.1", port, "0");
        Master stranger = new Master("0".repeat(40), "127.0.0.1", port, "0");

        awaitFailure(Kind.CLOSE, access("other.example.com", "secret"), first, "No subject alternative DNS name");
        awaitFailure(Kind.CLOSE, access(NAME, "wrong"), first, "AUTH failed with WRONGPASS");
        awaitFailure(Kind.CLOSE, access, stranger, "is not in the cluster that the import began with");
        cluster.second().ask("ACL", "SETUSER", "importer", "-config|set");
        awaitFailure(Kind.CHECK, access, first, "CONFIG failed with NOPERM");
        assertFences("0");

        cluster.second().ask("ACL", "SETUSER", "importer", "+config|set", "-config|rewrite");
        SourceSurvey closed = awaitSurvey(
                Kind.CLOSE, access, first, survey -> survey.failures().isEmpty());
        assertThat(closed.nodes())
                .extracting(node -> node.slots().toString())
                .containsExactlyInAnyOrder(RealRedisCluster.FIRST_SLOTS, RealRedisCluster.SECOND_SLOTS, "-");
        assertThat(closed.unsavedNodes()).isOne();
        assertFences("1000000");

        String named = RealRedisCluster.id(cluster.replica());
        cluster.replica().kill();
        assertThat(awaitSurvey(
                                Kind.READ,
                                access,
                                first,
                                survey -> survey.nodes().size() == 2)
                        .failures())
                .singleElement()
                .asString()
                .contains(named);
    }

    @Test
    void finds_the_address_and_certificate_name_of_each_node(@TempDir Path directory) throws IOException {
        Map<String, String> byAddress = authority.issue("IP:127.0.0.1").files();
        String hostname = RealRedisCluster.SECOND_HOSTNAME;
        cluster.start(directory, List.of(byAddress, authority.issue(hostname).files(), byAddress));
        for (RealRedis node : cluster.nodes()) {
            node.ask(USER.split(" ", -1));
        }
        int port = RealRedisCluster.tlsPort(cluster.second());
        Master second = new Master(RealRedisCluster.id(cluster.second()), "127.0.0.1", port, "0", hostname);

        // A user who has named the source by a hostname has not trusted the owners of addresses with the password.
        awaitFailure(Kind.READ, access(hostname, port, null, "secret"), second, "matching localhost");
        assertThat(cluster.first().ask("INFO", "commandstats")).doesNotContain("cmdstat_auth");

        // Nothing listens on this address.
        cluster.second().ask("CONFIG", "SET", "cluster-announce-ip", "127.0.0.2");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> cluster.replica().ask("CLUSTER", "NODES"), nodes -> nodes.contains("127.0.0.2"));

        SourceSurvey closed = awaitSurvey(
                Kind.CLOSE,
                access(null, "secret"),
                second,
                survey -> survey.failures().isEmpty());
        assertThat(closed.nodes())
                .extracting(node ->
                        node.address().host() + " as " + node.route().ownName().orElse("the seed"))
                .containsExactlyInAnyOrder("127.0.0.1 as the seed", "127.0.0.1 as the seed", "localhost as localhost");
        assertFences("1000000");

        // Without the seed, the name in the status leads to the other nodes, unless the user has set another.
        cluster.replica().kill();
        awaitSurvey(
                Kind.READ,
                access(null, "secret"),
                second,
                survey -> survey.nodes().size() == 2);
        assertThat(SourceSurveyor.survey(
                                Kind.READ,
                                access("127.0.0.1", "secret"),
                                List.of(second),
                                List.of(),
                                Set.of(),
                                ReplyBudget.UNLIMITED)
                        .nodes())
                .isEmpty();
    }

    private SourceAccess.Known access(@Nullable String serverName, String password) {
        return access("127.0.0.1", RealRedisCluster.tlsPort(cluster.replica()), serverName, password);
    }

    private SourceAccess.Known access(String host, int port, @Nullable String serverName, String password) {
        SourceSpec spec = new SourceSpec(
                host,
                port,
                "importer",
                new AuthSpec.SecretRef("login", "password"),
                new SourceSpec.Tls("tls", "tls", serverName));
        return (SourceAccess.Known) SourceAccess.of(
                spec, (_, key) -> Optional.of(new SourceAccess.Entry(files.getOrDefault(key, password), "1")));
    }

    private static void awaitFailure(Kind kind, SourceAccess.Known access, Master master, String part) {
        awaitSurvey(kind, access, master, survey -> survey.failures().toString().contains(part));
    }

    /// Repeats the survey, because a request may time out on a busy machine.
    private static SourceSurvey awaitSurvey(
            Kind kind, SourceAccess.Known access, Master master, Predicate<SourceSurvey> isExpected) {
        return await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> SourceSurveyor.survey(
                                kind,
                                access,
                                List.of(master),
                                List.of(),
                                ConcurrentHashMap.newKeySet(),
                                ReplyBudget.UNLIMITED),
                        isExpected);
    }

    private void assertFences(String value) throws IOException {
        for (RealRedis node : cluster.nodes()) {
            assertThat(node.ask("CONFIG", "GET", "min-replicas-to-write")).endsWith(" " + value);
        }
    }
}
