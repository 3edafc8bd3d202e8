package io.redisreplicaset.datanode.command.family.geo;

/// Geographic coordinates, in degrees.
record GeoPoint(double longitude, double latitude) {
    static final double MAX_LONGITUDE = 180;

    /// The latitude limit of the square Web Mercator projection (EPSG:3857).
    static final double MAX_LATITUDE = 85.05112878;

    static final double EARTH_RADIUS_METRES = 6372797.560856;

    private static final double RADIANS = Math.PI / 180;

    static double radians(double degrees) {
        return degrees * RADIANS;
    }

    static double degrees(double radians) {
        return radians / RADIANS;
    }

    boolean isOnMap() {
        return Math.abs(longitude) <= MAX_LONGITUDE && Math.abs(latitude) <= MAX_LATITUDE;
    }

    /// The great-circle distance in metres, by the haversine formula.
    ///
    /// `StrictMath` gives identical results on every machine: replicas repeat the search and must store the same
    /// distances.
    double distanceTo(GeoPoint other) {
        double here = radians(latitude);
        double there = radians(other.latitude);
        double north = StrictMath.sin((there - here) / 2);
        double east = StrictMath.sin((radians(other.longitude) - radians(longitude)) / 2);
        double square = north * north + StrictMath.cos(here) * StrictMath.cos(there) * east * east;
        return 2 * EARTH_RADIUS_METRES * StrictMath.asin(Math.sqrt(square));
    }
}
