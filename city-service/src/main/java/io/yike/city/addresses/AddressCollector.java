package io.yike.city.addresses;

import io.yike.city.addresses.Place.Kind;
import io.yike.city.addresses.Place.Source;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Collects streets, estates, houses and named places from any source, and builds their index.
public final class AddressCollector {

    private final Map<String, SiteDraft> streets = new LinkedHashMap<>();
    private final Map<String, SiteDraft> estates = new LinkedHashMap<>();
    private final List<SiteDraft> namedPlaces = new ArrayList<>();
    private NumberedNames numberedNames = new NumberedNames();

    /// Shares one parsed instance per house number, because a million houses use only a few thousand numbers.
    private final Map<String, HouseNumber> numbers = new HashMap<>();

    private final Map<String, String> keyByName = new HashMap<>();

    private final Set<String> listedAddresses = new HashSet<>();

    private final Set<String> towns = new HashSet<>();

    /// Adds the name of a town that people may type after an address.
    public void addTown(String name) {
        towns.add(keyByName.computeIfAbsent(name, _ -> Phrase.of(name).key()));
    }

    /// Adds a point that lies on a street.
    public void addStreetPoint(PlaceNames street, Coordinate point, Source source) {
        draft(streets, Kind.STREET, street).add(street, "", null, point, source);
    }

    public void addHouse(PlaceNames street, String number, Coordinate point, Source source) {
        draft(streets, Kind.STREET, street).add(street, "", number(number), point, source);
    }

    /// Adds the position of a housing estate. Its address may be empty.
    public void addEstate(PlaceNames estate, String address, Coordinate point, Source source) {
        draft(estates, Kind.ESTATE, estate).add(estate, address, null, point, source);
    }

    /// Adds a numbered building of a housing estate. The address is the estate's, and may be empty.
    public void addBuilding(PlaceNames estate, String address, String number, Coordinate point, Source source) {
        draft(estates, Kind.ESTATE, estate).add(estate, address, number(number), point, source);
    }

    /// Adds an outlet or a landmark.
    ///
    /// @param address its street address; may be empty
    public void addNamedPlace(Kind kind, PlaceNames names, String address, Coordinate point, Source source) {
        SiteDraft draft = new SiteDraft(kind);
        draft.add(names, address, null, point, source);
        namedPlaces.add(draft);
    }

    /// Lets a building be found by its own name, such as 南7楼, without its estate.
    void addNumberedName(String name, Place building) {
        numberedNames.add(name, building);
    }

    /// Adds a row of the city's address list. The row may have the estate and its building in one column or in
    /// two.
    public void listed(ListedAddress row) {
        String estate = row.estate();
        String building = row.building();
        String address = row.address();
        if (building.isEmpty() && !address.isEmpty() && AddressParts.isNumber(estate)) {
            building = estate;
            estate = "";
        }
        if (estate.isEmpty() && !building.isEmpty() && !AddressParts.isNumber(building)) {
            estate = building;
            building = "";
        } else if (estate.isEmpty() && (!building.isEmpty() || AddressParts.endsInBuilding(address))) {
            estate = address;
            address = "";
        }
        if (estate.isEmpty()) {
            AddressParts parts = AddressParts.of(address);
            PlaceNames street = PlaceNames.of(parts.name());
            if (parts.number().isEmpty()) {
                addNamedPlace(
                        Kind.LANDMARK, new PlaceNames(address, Map.of(), row.aliases()), "", row.point(), Source.LIST);
            } else {
                addHouse(street, parts.number(), row.point(), Source.LIST);
            }
            return;
        }
        if (building.isEmpty() && AddressParts.endsInBuilding(estate)) {
            AddressParts parts = AddressParts.of(estate);
            estate = parts.name();
            building = parts.number();
        } else if (building.startsWith(estate)) {
            building = building.substring(estate.length()).replaceFirst("^[\\s,，-]+", "");
        }
        PlaceNames names = new PlaceNames(estate, Map.of(), row.aliases());
        if (building.isEmpty()) {
            addEstate(names, address, row.point(), Source.LIST);
        } else {
            addBuilding(names, address, building, row.point(), Source.LIST);
        }
        // Also indexes the street address. If several rows share an address, only the first one adds a house.
        if (listedAddresses.add(address)) {
            addHouseIfNumbered(address, row.point(), Source.LIST);
        }
    }

    /// Adds a house if the text is a street with a number.
    public void addHouseIfNumbered(String address, Coordinate point, Source source) {
        AddressParts parts = AddressParts.of(address);
        if (!parts.number().isEmpty() && !AddressParts.endsInBuilding(address)) {
            addHouse(PlaceNames.of(parts.name()), parts.number(), point, source);
        }
    }

    public AddressIndex build() {
        List<SiteDraft.Built> sites = new ArrayList<>();
        streets.values().forEach(draft -> sites.addAll(draft.build()));
        estates.values().forEach(draft -> sites.addAll(draft.build()));
        namedPlaces.forEach(draft -> sites.addAll(draft.build()));
        streets.clear();
        estates.clear();
        namedPlaces.clear();
        AddressIndex index = new AddressIndex(sites, numberedNames, towns);
        numberedNames = new NumberedNames();
        return index;
    }

    private SiteDraft draft(Map<String, SiteDraft> drafts, Kind kind, PlaceNames names) {
        String key =
                keyByName.computeIfAbsent(names.name(), name -> Phrase.of(name).key());
        return drafts.computeIfAbsent(key, _ -> new SiteDraft(kind));
    }

    private HouseNumber number(String text) {
        return numbers.computeIfAbsent(text, HouseNumber::of);
    }
}
