package io.redisreplicaset.datanode.command.family.geo;

import java.util.DoubleSummaryStatistics;
import java.util.List;

/// The area of Valkey's BYPOLYGON. Its sides are straight in longitude and latitude.
///
/// @param centre the mean of the vertices on the sphere, from which distances are measured

record GeoPolygon(List<GeoPoint> vertices, GeoPoint centre, GeoShape.Edges edges) implements GeoShape {
    static GeoPolygon of(List<GeoPoint> vertices) {
        DoubleSummaryStatistics longitudes =
                vertices.stream().mapToDouble(GeoPoint::longitude).summaryStatistics();
        DoubleSummaryStatistics latitudes =
                vertices.stream().mapToDouble(GeoPoint::latitude).summaryStatistics();
        return new GeoPolygon(
                vertices,
                mean(vertices),
                new Edges(longitudes.getMin(), latitudes.getMin(), longitudes.getMax(), latitudes.getMax()));
    }

    private static GeoPoint mean(List<GeoPoint> points) {
        double x = 0;
        double y = 0;
        double z = 0;
        for (GeoPoint point : points) {
            double longitude = GeoPoint.radians(point.longitude());
            double latitude = GeoPoint.radians(point.latitude());
            x += StrictMath.cos(latitude) * StrictMath.cos(longitude);
            y += StrictMath.cos(latitude) * StrictMath.sin(longitude);
            z += StrictMath.sin(latitude);
        }
        return new GeoPoint(
                GeoPoint.degrees(StrictMath.atan2(y, x)),
                GeoPoint.degrees(StrictMath.atan2(z, StrictMath.hypot(x, y))));
    }

    @Override
    public double reach() {
        return Math.max(reachAt(edges.south()), reachAt(edges.north()));
    }

    private double reachAt(double latitude) {
        return Math.max(
                centre.distanceTo(new GeoPoint(edges.west(), latitude)),
                centre.distanceTo(new GeoPoint(edges.east(), latitude)));
    }

    /// A point is inside if a ray from it to the east crosses an odd number of sides.
    @Override
    public double distanceTo(GeoPoint point) {
        boolean isInside = false;
        GeoPoint from = vertices.getLast();
        for (GeoPoint to : vertices) {
            if ((from.latitude() > point.latitude()) != (to.latitude() > point.latitude())) {
                double share = (point.latitude() - from.latitude()) / (to.latitude() - from.latitude());
                isInside ^= point.longitude() < from.longitude() + share * (to.longitude() - from.longitude());
            }
            from = to;
        }
        return isInside ? centre.distanceTo(point) : Double.NaN;
    }
}
