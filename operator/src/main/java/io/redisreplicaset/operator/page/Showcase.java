package io.redisreplicaset.operator.page;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// All that one process shows.
///
/// @param sets those that it looks after at the moment; any thread may ask, and never waits
/// @param controls empty for a page that only shows
public record Showcase(Supplier<List<ShownSet>> sets, Optional<Controls> controls) {}
