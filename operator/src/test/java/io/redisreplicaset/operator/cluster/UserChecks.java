package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.cluster.ExpectedSet.Primary;
import io.redisreplicaset.operator.cluster.ExpectedSet.Restored;
import io.redisreplicaset.operator.cluster.ExpectedSet.Standby;
import io.redisreplicaset.operator.cluster.ExpectedSet.TakenOver;
import io.redisreplicaset.operator.cluster.ExpectedSet.Unspecified;
import io.redisreplicaset.operator.cluster.ExpectedSet.Yielded;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/// Compares each set's status, the plugin's output and the data with a [UserModel].
final class UserChecks {
    static final String PASSWORD = "the-password-of-all-sets";

    private static final String CONTINUED =
            "(A later set has continued this archive in \\S+ For its data, restore that path\\. ?)*";
    private static final int DATABASE = 1;
    private static final int REPLY_MILLIS = 20_000;

    private final KubernetesCluster cluster;
    private final UserModel model;
    private final IntFunction<String> pathOfPoint;

    /// The origin for which the plugin last ran, by set. It runs once for each.
    private final Map<String, ExpectedSet.Origin> printed = new HashMap<>();

    UserChecks(KubernetesCluster cluster, UserModel model, IntFunction<String> pathOfPoint) {
        this.cluster = cluster;
        this.model = model;
        this.pathOfPoint = pathOfPoint;
    }

    static void eventually(ThrowingRunnable assertion) {
        await().atMost(UserSet.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(UserSet.SLOW_POLL)
                .untilAsserted(assertion);
    }

    /// Connects through the master Service, retrying until it routes to the master.
    static Jedis connect(UserSet set) {
        var login = DefaultJedisClientConfig.builder()
                .password(PASSWORD)
                .database(DATABASE)
                .socketTimeoutMillis(REPLY_MILLIS)
                .build();
        return await(set.name() + " is reached")
                .atMost(UserSet.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .ignoreException(JedisConnectionException.class)
                .until(() -> new Jedis(set.masterAddress(), login), Jedis::isConnected);
    }

    static @Nullable SourceState sourceState(UserSet set) {
        SourceStatus source = set.status().source();
        return source == null ? null : source.state();
    }

    /// @param changed is checked first, since the others may have to catch up with it
    void all(String changed) throws IOException, InterruptedException {
        printed.keySet().retainAll(model.names());
        if (model.names().contains(changed)) {
            check(changed);
        }
        for (String name : model.names()) {
            if (!name.equals(changed)) {
                check(name);
            }
        }
    }

    /// The status may take its time, but once it has the expected state, only a standby's keys may lag.
    private void check(String name) throws IOException, InterruptedException {
        ExpectedSet expected = model.set(name);
        UserSet set = cluster.set(name);
        eventually(() -> assertState(set, expected));
        if (expected.isHibernated()) {
            return;
        }
        if (expected.role() instanceof Standby) {
            eventually(() -> keys(name));
        } else {
            keys(name);
        }
        assertThat(acceptsWrites(set)).as("%s accepts writes", name).isEqualTo(expected.takesWrites());
        if (expected.takesWrites()) {
            origin(set, expected.origin());
        }
    }

    private void assertState(UserSet set, ExpectedSet expected) {
        RedisReplicaSet resource = set.resource().require();
        RedisReplicaSetStatus status = resource.getStatus();
        assertThat(status).isNotNull();
        String about = set.name() + ": " + status.phaseReason() + "; " + status.condition(ConditionType.SOURCE_LINKED);
        assertThat(status.observedGeneration())
                .as(about)
                .isEqualTo(resource.getMetadata().getGeneration());
        if (expected.isHibernated()) {
            assertThat(status.phase()).as(about).isEqualTo(Phase.HIBERNATED);
            return;
        }
        assertThat(status.readyReplicas()).as(about).isEqualTo(expected.replicas());
        assertThat(set.pods()).as(about).hasSize(expected.replicas());
        switch (expected.role()) {
            case Primary() -> assertThat(status.phase()).as(about).isEqualTo(Phase.RUNNING);
            case Yielded _ -> assertThat(sourceState(set)).as(about).isEqualTo(SourceState.YIELDED);
            case Standby(String source) -> {
                ExpectedSet upstream = model.set(source);
                boolean isLive = upstream.takesWrites();
                assertThat(status.holds(ConditionType.SOURCE_LINKED)).as(about).isEqualTo(isLive);
                if (isLive) {
                    assertThat(sourceState(set)).as(about).isEqualTo(SourceState.FOLLOWING);
                } else if (upstream.role() instanceof Yielded && !upstream.isHibernated()) {
                    assertThat(sourceState(set)).as(about).isEqualTo(SourceState.SOURCE_CLOSED);
                }
            }
        }
    }

    void keys(String name) {
        try (Jedis client = connect(cluster.set(name))) {
            Map<String, String> actual = client.keys("*").stream()
                    .collect(Collectors.toMap(key -> key, key -> String.valueOf(client.get(key))));
            assertThat(actual)
                    .as("the keys of %s", name)
                    .isEqualTo(model.set(name).keys());
        }
    }

    private static boolean acceptsWrites(UserSet set) {
        try (Jedis client = connect(set)) {
            return client.del("no-such-key") == 0;
        } catch (JedisDataException refused) {
            assertThat(refused).hasMessageStartingWith("READONLY");
            return false;
        }
    }

    private void origin(UserSet set, ExpectedSet.Origin expected) throws IOException, InterruptedException {
        eventually(() -> assertOrigin(set, expected));
        if (!expected.equals(printed.put(set.name(), expected)) && !(expected instanceof Unspecified)) {
            assertThat(cluster.plugin("status", set.name()))
                    .contains(originOf(set).from());
        }
    }

    private void assertOrigin(UserSet set, ExpectedSet.Origin expected) {
        switch (expected) {
            case Unspecified() -> {}
            case Restored(int index, boolean mayBeContinued) -> {
                UserModel.Point point = model.points().get(index);
                OriginStatus origin = originOf(set);
                assertThat(origin)
                        .returns(point.isBackup() ? OriginKind.BACKUP : OriginKind.ARCHIVE, OriginStatus::kind)
                        .returns(pathOfPoint.apply(index), OriginStatus::from)
                        .returns((long) point.keys().size(), OriginStatus::keys);
                assertThat(origin.warning()).matches(mayBeContinued ? CONTINUED : "");
            }
            case TakenOver(String source, int _) -> {
                OriginStatus origin = originOf(set);
                assertThat(origin.kind()).isEqualTo(OriginKind.CUT_OVER);
                assertThat(origin.from()).startsWith(source + ":");
            }
        }
    }

    private static OriginStatus originOf(UserSet set) {
        OriginStatus origin = set.status().origin();
        assertThat(origin).as("the origin of %s", set.name()).isNotNull();
        return Objects.requireNonNull(origin);
    }
}
