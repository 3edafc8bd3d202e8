package io.redisreplicaset.operator.desired;

import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Estimates whether a data node at `maxmemory` can switch over and save within its termination grace period.
public final class GracePeriod {
    /// The least time allowed for a terminating master to switch over: the default of `shutdown-timeout`.
    private static final long HANDOVER_SECONDS = 10;

    /// The assumed write throughput, typical of a modest network volume.
    private static final long SAVED_MIB_A_SECOND = 50;

    private static final Pattern AMOUNT = Pattern.compile("([1-9][0-9]{0,14})([kmg]?)b?");

    private GracePeriod() {}

    /// Returns a warning if the grace period is too short. Empty without persistence or without a bound on the data
    /// size.
    public static Optional<String> warning(RedisReplicaSetSpec spec) {
        Optional<Long> dataBytes = dataBytes(spec);
        if (dataBytes.isEmpty() || !spec.persistence().enabled()) {
            return Optional.empty();
        }
        long dataMib = dataBytes.get() >> 20;
        long neededSeconds = HANDOVER_SECONDS + dataMib / SAVED_MIB_A_SECOND;
        return neededSeconds <= spec.terminationGracePeriodSeconds()
                ? Optional.empty()
                : Optional.of(
                        "spec.terminationGracePeriodSeconds: expected " + neededSeconds + " to switch over and save "
                                + dataMib + " MiB at " + SAVED_MIB_A_SECOND + " MiB/s, got "
                                + spec.terminationGracePeriodSeconds());
    }

    /// The most data that `maxmemory` and the memory limit allow; empty if the spec has neither.
    static Optional<Long> dataBytes(RedisReplicaSetSpec spec) {
        return Stream.concat(maxMemory(spec).stream(), maxMemoryCap(spec).stream())
                .min(Long::compare);
    }

    /// Parses `maxmemory` approximately: 1g is read as 1gb. Empty for 0 (unlimited) and for invalid values.
    static Optional<Long> maxMemory(RedisReplicaSetSpec spec) {
        Matcher amount =
                AMOUNT.matcher(spec.config().getOrDefault("maxmemory", "").toLowerCase(Locale.ROOT));
        if (!amount.matches()) {
            return Optional.empty();
        }
        int unit = amount.group(2).isEmpty() ? 0 : "kmg".indexOf(amount.group(2)) + 1;
        return Optional.of((long) Math.scalb(Double.parseDouble(amount.group(1)), 10 * unit));
    }

    private static Optional<Long> maxMemoryCap(RedisReplicaSetSpec spec) {
        return Optional.ofNullable(spec.resources())
                .map(resources -> resources.limits().get("memory"))
                .map(limit -> MemorySizing.CURRENT.maxMemoryMibFor(
                                limit.getNumericalAmount().longValue() >> 20)
                        << 20);
    }
}
