package dev.synod.design.clouds;

import java.util.List;

/**
 * A region of a cloud.
 *
 * @param id as the cloud's own tools write it
 * @param place where it is, for people
 * @param latitude in degrees
 * @param longitude in degrees
 * @param area the legal area: EU, or the code of a country
 * @param zones the last parts of the names of its zones
 */
public record CloudRegion(
    Cloud cloud,
    String id,
    String place,
    double latitude,
    double longitude,
    String area,
    List<String> zones) {

  private static final double EARTH_RADIUS_KM = 6371;

  public CloudRegion {
    zones = List.copyOf(zones);
  }

  /** The distance on the surface of the earth (haversine formula). */
  public double kilometresTo(CloudRegion other) {
    double half = Math.toRadians(other.latitude - latitude) / 2;
    double halfAround = Math.toRadians(other.longitude - longitude) / 2;
    double square =
        Math.pow(Math.sin(half), 2)
            + Math.cos(Math.toRadians(latitude))
                * Math.cos(Math.toRadians(other.latitude))
                * Math.pow(Math.sin(halfAround), 2);
    return 2 * EARTH_RADIUS_KM * Math.asin(Math.sqrt(square));
  }
}
