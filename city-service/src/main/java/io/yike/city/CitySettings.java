package io.yike.city;

import java.time.ZoneId;
import org.springframework.boot.context.properties.ConfigurationProperties;

/// The service's start-up settings. All other rules are in the city's rulebook.
///
/// @param zone The city's IANA time zone, for all days and hours.
/// @param streets Path of the street network: an `.osm.pbf` extract, a `.geojson` file of lines, or a
///     folder with one of them. Empty: none.
@ConfigurationProperties("yike.city")
public record CitySettings(ZoneId zone, String streets) {}
