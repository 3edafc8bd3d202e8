/// Geospatial commands. Locations are members of a sorted set whose scores are geohashes.
///
/// | file | responsibility |
/// |---|---|
/// | `GeoPoint`, `GeoCell` | longitude and latitude; a geohash cell, from 1/4 of the earth down to 0.5 m |
/// | `GeoShape` | the search area (circle or box), and the cells that cover it |
/// | `GeoSearch` | finds the members inside a shape |
/// | `GeoQuery` | parses the search options |
/// | [GeoCommands], `GeoSearchCommands` | the commands |
/// | `LengthUnit` | metres, kilometres, miles and feet |
/// | `GeoPolygon` | the area of BYPOLYGON |
@NullMarked
package io.redisreplicaset.datanode.command.family.geo;

import org.jspecify.annotations.NullMarked;
