package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.utils.URLUtils;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.EncryptionSpec;
import io.redisreplicaset.operator.api.RecipientSyntax;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.TimeSyntax;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `restore` that choose the data.
final class RestoreSource {
    private static final String LAST = "last";

    /// With three upload intervals, the lag beyond which the condition `Archiving` turns false, and one status update.
    private static final Duration LAG_ALLOWANCE = Duration.ofSeconds(45);

    private static final int LAG_INTERVALS = 3;

    @Option(names = "--backup", paramLabel = "NAME", description = "Restores this RedisReplicaSetBackup.")
    private @Nullable String backup;

    @Option(names = "--time", paramLabel = "TIME", description = "Restores the archive as of a time with a zone.")
    private @Nullable String time;

    @Option(
            names = "--before-flush",
            paramLabel = "ID",
            arity = "0..1",
            fallbackValue = LAST,
            description = "Restores the archive just before the last FLUSHALL or FLUSHDB, or the one with this ID.")
    private @Nullable String flush;

    @Option(names = "--before-loss", description = "Restores the archive just before the last loss of data.")
    private boolean isBeforeLoss;

    @Option(names = "--latest", description = "Restores the latest time of the archive.")
    private boolean isLatest;

    @Option(
            names = "--decryption-secret",
            paramLabel = "NAME",
            description = "The Secret with the age private keys, if the data is encrypted.")
    private @Nullable String secret;

    void check() throws PluginException {
        long given = Stream.of(backup != null, time != null, flush != null, isBeforeLoss, isLatest)
                .filter(Boolean::booleanValue)
                .count();
        if (given != 1) {
            throw new PluginException(
                    "expected one of --backup, --time, --before-flush, --before-loss and --latest, got " + given);
        }
        if (backup != null && backup.isBlank()) {
            throw new PluginException("--backup: expected the name of a backup, got none");
        }
        if (secret != null && RecipientSyntax.mayHavePrivateKey(secret)) {
            throw new PluginException("--decryption-secret: expected the name of a Secret, got a private key");
        }
        if (time != null) {
            parse(time);
        }
    }

    private static Instant parse(String text) throws PluginException {
        return TimeSyntax.parse("--time", text, PluginException::new);
    }

    RestorePoint resolve(TargetSet target, RestoreProgress progress) throws PluginException, InterruptedException {
        if (backup != null) {
            RedisReplicaSetBackup found = target.named().sibling(backup).require(RedisReplicaSetBackup.class);
            return RestorePoint.of(found, target)
                    .decryptedWith(
                            Optional.ofNullable(secret), found.getStatus().recipients());
        }
        return inArchive(target, progress)
                .decryptedWith(
                        Optional.ofNullable(secret),
                        EncryptionSpec.keys(target.subject().backupPolicy()));
    }

    /// The options that a later restore of this set needs too.
    Stream<String> keyOptions() {
        return Stream.ofNullable(secret).map("--decryption-secret="::concat);
    }

    private RestorePoint inArchive(TargetSet target, RestoreProgress progress)
            throws PluginException, InterruptedException {
        ArchivePoints listed = ArchivePoints.of(target);
        Instant now = clusterTime(target.named().client());
        if (time != null) {
            Instant wanted = parse(time);
            return (wanted.isAfter(now) ? listed : caughtUp(target, wanted, progress)).at(wanted);
        }
        if (flush != null && !flush.equals(LAST)) {
            return (listed.flush(flush).isPresent() ? listed : caughtUp(target, now, progress)).beforeFlush(flush);
        }
        // An unfinished restore has kept the set read-only, so nothing has happened that the archive could lack.
        boolean isFrozen = InPlaceRecord.isReadOnly(target);
        ArchivePoints points = isFrozen ? listed : caughtUp(target, now, progress);
        RestorePoint point =
                isLatest ? points.latest() : isBeforeLoss ? points.beforeLastLoss() : points.beforeLastFlush();
        if (!isFrozen && !points.reaches(now)) {
            throw new PluginException("the archive ends at "
                    + points.archive().end().map(Instant::toString).orElse("no time")
                    + ", and lacks what has happened since. To restore " + point.description() + ", give "
                    + point.option());
        }
        return point;
    }

    /// Waits until the status covers a time, because it lists a flush or loss only some seconds later. Returns the
    /// archive as it is if it does not get there.
    private static ArchivePoints caughtUp(TargetSet target, Instant time, RestoreProgress progress)
            throws PluginException, InterruptedException {
        BackupPolicy policy = Objects.requireNonNull(target.subject().backupPolicy());
        Duration limit = Objects.requireNonNull(policy.archive())
                .interval()
                .multipliedBy(LAG_INTERVALS)
                .plus(LAG_ALLOWANCE);
        long began = System.nanoTime();
        progress.await(
                () -> ArchivePoints.of(target.reread()).reaches(time) || System.nanoTime() - began > limit.toNanos()
                        ? Optional.empty()
                        : Optional.of("Waiting for the archive to reach " + time));
        return ArchivePoints.of(target.reread());
    }

    /// Reads the API server's clock, which is closer to the data nodes' than that of the user's machine. Rounds up,
    /// because the header has whole seconds.
    private static Instant clusterTime(KubernetesClient client) throws PluginException, InterruptedException {
        HttpClient http = client.getHttpClient();
        HttpRequest request = http.newHttpRequestBuilder()
                .uri(URLUtils.join(client.getMasterUrl().toString(), "version"))
                .timeout(client.getConfiguration().getRequestTimeout(), TimeUnit.MILLISECONDS)
                .build();
        try {
            return http.sendAsync(request, String.class).get().headers("Date").stream()
                    .findFirst()
                    .flatMap(TimeSyntax::tryParse)
                    .map(date -> date.plusSeconds(1))
                    .orElseGet(Instant::now);
        } catch (ExecutionException failed) {
            throw new PluginException("no answer from the API server: " + PluginException.messageOf(failed));
        }
    }
}
