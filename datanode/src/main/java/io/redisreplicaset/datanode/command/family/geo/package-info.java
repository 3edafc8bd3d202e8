/// Geospatial commands. Locations are members of a sorted set whose scores are geohashes.
///
/// Start with [GeoCommands].
@NullMarked
package io.redisreplicaset.datanode.command.family.geo;

import org.jspecify.annotations.NullMarked;
