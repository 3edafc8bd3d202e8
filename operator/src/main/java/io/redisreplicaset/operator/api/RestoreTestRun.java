package io.redisreplicaset.operator.api;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One restore test, running or ended.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record RestoreTestRun(
        @JsonPropertyDescription("When the test began.") @Required @JsonFormat(shape = JsonFormat.Shape.STRING)
        Instant startedAt,

        @JsonPropertyDescription("What is restored.") @Required
        Target target,

        @JsonPropertyDescription("What the Jobs that have passed have reported.") @Nullable
        Loaded loaded,

        @JsonPropertyDescription("The shards that have not passed. A RedisReplicaSet counts as shard 0.")
        @Size(max = Bounds.MAX_SHARDS)
        List<Integer> remainingShards,

        @JsonPropertyDescription("Passed, Failed or Inconclusive. Absent while the test runs.")
        @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
        @Nullable
        RestoreTestResult result,

        @JsonPropertyDescription("What the test is doing, or what it has found.")
        @Size(max = SetCondition.MAX_MESSAGE_CHARS)
        String message,

        @JsonPropertyDescription("When the test last took a step, or ended.")
        @Required
        @JsonFormat(shape = JsonFormat.Shape.STRING)
        Instant updatedAt) {

    public RestoreTestRun {
        remainingShards = Absent.orEmpty(remainingShards);
        message = MessageText.abbreviate(message, SetCondition.MAX_MESSAGE_CHARS);
    }

    /// A backup, or a point of an archive.
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Target(
            @JsonPropertyDescription("The RedisReplicaSetBackup. Absent for an archive.")
            @Size(max = Bounds.OBJECT_NAME_CHARS)
            @Nullable
            String backup,

            @JsonPropertyDescription("The bucket or PVC, with the path of the backup or archive.")
            @Required
            @Size(max = 2 * BackupRules.PATH_CHARS)
            String location,

            @JsonPropertyDescription("The time of the data. Absent until the point of an archive is chosen.")
            @JsonFormat(shape = JsonFormat.Shape.STRING)
            @Nullable
            Instant time) {
        /// Names it in a sentence.
        public String words() {
            return backup != null ? "the backup " + backup : "the archive" + (time == null ? "" : " at " + time);
        }
    }

    /// The figures of one or more Jobs.
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Loaded(
            @JsonPropertyDescription("Number of keys, including those that have expired since.")
            long keys,

            @JsonPropertyDescription("The time to download and load the data; of a sharded set, the slowest shard's.")
            long restoreSeconds,

            @JsonPropertyDescription(
                    "What the data of every shard was compared with: KeyCount, SnapshotDigest and" + " LogDigest.")
            @Size(max = MAX_CHECKS)
            List<@Size(max = MAX_CHECK_CHARS) String> compared) {
        public static final int MAX_CHECKS = 8;
        public static final int MAX_CHECK_CHARS = 32;

        public Loaded {
            compared = Absent.orEmpty(compared);
        }

        /// Adds a shard. One that had no slots has no files, and so nothing to compare.
        public Loaded plus(Loaded other) {
            List<String> common = compared.isEmpty() || other.compared.isEmpty()
                    ? (compared.isEmpty() ? other.compared : compared)
                    : compared.stream().filter(other.compared::contains).toList();
            return new Loaded(keys + other.keys, Math.max(restoreSeconds, other.restoreSeconds), common);
        }
    }

    /// Tells this test's Jobs and state records from those of the set's other tests.
    public String id() {
        return Long.toString(startedAt.getEpochSecond(), Character.MAX_RADIX);
    }

    public RestoreTestRun withMessage(String next) {
        return new RestoreTestRun(startedAt, target, loaded, remainingShards, result, next, updatedAt);
    }

    /// Returns the test with the chosen point of the archive.
    public RestoreTestRun at(Instant point, Instant now) {
        Target chosen = new Target(null, target.location, point);
        return new RestoreTestRun(startedAt, chosen, loaded, remainingShards, result, message, now);
    }

    public RestoreTestRun withPassed(int shard, Loaded figures, Instant now) {
        List<Integer> others =
                remainingShards.stream().filter(index -> index != shard).toList();
        Loaded sum = loaded == null ? figures : loaded.plus(figures);
        return new RestoreTestRun(startedAt, target, sum, others, result, message, now);
    }

    public RestoreTestRun ended(RestoreTestResult how, String finding, Instant now) {
        return new RestoreTestRun(startedAt, target, loaded, remainingShards, how, finding, now);
    }
}
