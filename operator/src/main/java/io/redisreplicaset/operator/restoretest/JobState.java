package io.redisreplicaset.operator.restoretest;

import io.redisreplicaset.operator.api.RestoreTestRun;

/// The state of one shard's Job.
public sealed interface JobState {
    /// @param obstacle why its pod cannot start, or empty
    record Running(String obstacle) implements JobState {}

    record Passed(RestoreTestRun.Loaded figures) implements JobState {}

    record Failed(String why) implements JobState {}

    /// Kubernetes has ended the Job at its deadline.
    record TimedOut() implements JobState {}

    /// The Job has ended without showing anything about the backup.
    record Aborted(String why) implements JobState {}
}
