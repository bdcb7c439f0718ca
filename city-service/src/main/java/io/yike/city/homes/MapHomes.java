package io.yike.city.homes;

import java.util.List;

/// What an OpenStreetMap extract says about where a city's people live.
///
/// An estimate uses either the buildings or the streets. No data says how many people a metre of street holds compared
/// with a square metre of floor.
///
/// @param buildings the buildings that may be homes
/// @param streets the residential streets, in short pieces that weigh their length in metres
/// @param emptyStreets the stretches of these streets that have no building nearby, longest first
public record MapHomes(List<Home> buildings, List<Home> streets, List<Home> emptyStreets, MapPlaces places) {

    /// A city without an extract.
    public static final MapHomes NONE =
            new MapHomes(List.of(), List.of(), List.of(), new MapPlaces(List.of(), List.of(), List.of()));

    /// Whether people are assumed to live along the streets, because most of these have no buildings on the map.
    public boolean usesStreets() {
        return buildings.isEmpty() || 2 * emptyStreetMetres() > streetMetres();
    }

    /// Returns the buildings or the pieces of street in which people are assumed to live.
    public List<Home> homes() {
        return usesStreets() ? streets : buildings;
    }

    public double streetMetres() {
        return streets.stream().mapToDouble(Home::weight).sum();
    }

    public double emptyStreetMetres() {
        return emptyStreets.stream().mapToDouble(Home::weight).sum();
    }
}
