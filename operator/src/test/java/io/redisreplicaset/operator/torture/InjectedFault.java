package io.redisreplicaset.operator.torture;

import java.util.List;

/// A fault that was injected.
///
/// @param nodes the affected nodes
/// @param began the `System.nanoTime()` just before the injection
/// @param ended the time at which the fault was removed; the set may recover later
record InjectedFault(Event event, List<String> nodes, long began, long ended) {}
