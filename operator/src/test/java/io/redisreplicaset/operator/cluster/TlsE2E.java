package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.TlsMode;
import io.redisreplicaset.operator.api.TlsStatus;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.tls.TestCertificates;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/// TLS tests that need a full cluster: the kubelet refreshes the certificate files of running data nodes, and rolling
/// updates change the TLS mode.
final class TlsE2E {
    @RegisterExtension
    static final KubernetesCluster CLUSTER = new KubernetesCluster();

    private static final String MISSING_SECRET = "spec.tls.secretName: expected a Secret mine, got none";
    private static final String QUORUM = "durability: Quorum, terminationGracePeriodSeconds: 5";

    @Test
    void a_ca_rotation_keeps_tls_connections_open_and_a_later_failover_loses_no_write()
            throws IOException, InterruptedException {
        UserSet set = CLUSTER.set("sealed").apply("{" + QUORUM + ", tls: {}}").awaitRunning(3);
        BoundApplication application = new BoundApplication(CLUSTER, "sealed");
        await().atMost(UserSet.TIMEOUT)
                .ignoreExceptions()
                .until(() -> application.value("uri").startsWith("rediss:"));
        String authority = application.value("ca.crt");
        TlsStatus first = tls(set);
        List<String> pods = set.podUids();

        try (PacedWriter writer = application.writer()) {
            writer.awaitWrite();
            assertRefusesPlain(set);
            assertThat(CLUSTER.plugin("cli", "sealed", "ROLE")).startsWith("master");
            int reconnects = writer.reconnects();

            CLUSTER.kubectl("delete", "secret", "sealed-tls-ca");
            CLUSTER.kubectl("annotate", "rrs", "sealed", "look=now");
            await().atMost(UserSet.TIMEOUT)
                    .until(() -> !application.value("ca.crt").contains(authority));
            awaitReason(set, "CertificateInForce");
            writer.awaitWrite();

            assertThat(tls(set).certificate()).isNotEqualTo(first.certificate());
            assertThat(writer.reconnects()).isEqualTo(reconnects);
            assertThat(set.podUids()).isEqualTo(pods);
            await().atMost(UserSet.TIMEOUT)
                    .untilAsserted(() -> assertThat(
                                    CLUSTER.operator().metric("rrs_operator_set_certificate_expiry_timestamp_seconds"))
                            .isGreaterThanOrEqualTo((double) tls(set).notAfter().getEpochSecond()));

            killTheMaster(set, writer);
            assertThat(writer.lost()).isEmpty();
        }
    }

    @Test
    @Tag("long")
    void a_running_replica_set_enables_and_disables_tls_and_survives_the_loss_of_its_secret()
            throws IOException, InterruptedException {
        UserSet set = CLUSTER.set("moving").apply("{" + QUORUM + "}").awaitRunning(3);
        BoundApplication application = new BoundApplication(CLUSTER, "moving");
        await().atMost(UserSet.TIMEOUT)
                .ignoreExceptions()
                .until(() -> application.value("uri").startsWith("redis:"));
        List<String> pods = set.podUids();

        try (PacedWriter writer = application.writer()) {
            set.patch("{\"tls\": {\"secretName\": \"mine\"}}");
            awaitReason(set, "CertificateRejected");
            assertThat(set.awaitRunningDespite(MISSING_SECRET, 3).podUids()).isEqualTo(pods);

            Map<String, String> files = new TestCertificates(Instant.now())
                    .issue(application.value("host"))
                    .files();
            CLUSTER.client()
                    .resource(NodeSecret.holding(set.resource().get(), "mine", files))
                    .create();
            await().atMost(UserSet.TIMEOUT.multipliedBy(3))
                    .ignoreExceptions()
                    .until(() -> tls(set).mode() == TlsMode.REQUIRED);
            assertRefusesPlain(set.awaitRunning(3));
            report("plain to TLS", writer);

            CLUSTER.kubectl("delete", "secret", "mine");
            CLUSTER.kubectl("annotate", "rrs", "moving", "look=now");
            awaitReason(set, "CertificateRejected");
            killTheMaster(set, writer);

            set.awaitRunningDespite(MISSING_SECRET, 3).patch("{\"tls\": null}");
            await().atMost(UserSet.TIMEOUT.multipliedBy(3))
                    .until(() -> set.status().tls() == null);
            set.awaitRunning(3);
            report("TLS to plain", writer);
            assertThat(application.binding()).doesNotContainKey("ca.crt");
            assertThat(writer.lost()).isEmpty();
        }
    }

    private static void killTheMaster(UserSet set, PacedWriter writer) throws IOException, InterruptedException {
        String master = set.master();
        writer.takeLongestGap();
        CLUSTER.signal(CLUSTER.namespace(), master, "KILL");
        await().atMost(UserSet.TIMEOUT).until(() -> !master.equals(set.master()));
        report("kill -9 with TLS", writer);
    }

    private static void report(String what, PacedWriter writer) {
        writer.awaitWrite();
        System.out.printf(
                "figure  %-22s longest gap of writes, ms: %d; connections lost so far: %d; writes: %d%n",
                what, writer.takeLongestGap().toMillis(), writer.reconnects(), writer.acknowledgedCount());
    }

    private static void assertRefusesPlain(UserSet set) {
        assertThatThrownBy(() -> {
                    try (Jedis plain = new Jedis(set.masterAddress())) {
                        plain.auth(set.password());
                    }
                })
                .isInstanceOf(JedisException.class);
    }

    private static void awaitReason(UserSet set, String reason) {
        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(() -> assertThat(set.status().conditions())
                        .anyMatch(each -> each.type() == ConditionType.TLS_READY
                                && each.reason().equals(reason)));
    }

    private static TlsStatus tls(UserSet set) {
        return Objects.requireNonNull(set.status().tls(), "status.tls");
    }
}
