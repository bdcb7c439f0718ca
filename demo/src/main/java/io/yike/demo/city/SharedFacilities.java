package io.yike.demo.city;

import io.yike.contracts.recycling.model.MaterialJson;
import io.yike.demo.city.Amenities.Amenity;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.Connection;
import io.yike.demo.city.district.Address;
import io.yike.demo.city.district.District;
import io.yike.demo.city.district.Name;
import io.yike.demo.city.district.ReleasedAddress;
import io.yike.demo.city.district.SeededRandom;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The ids and API clients of the district's shared facility and recycling bins.
///
/// @param amenities the facility's rooms and tools, with their ids
/// @param bins the bins of the recycling points
/// @param residents the residents who book and drop off, each with their own client
/// @param keeper the client of the facility's keeper
/// @param devices the client of the bins' devices
/// @param medicineId the medicine that the facility's box dispenses
/// @param keypad the client of the facility's locker and medicine box
/// @param carrier the client of the carrier that puts parcels into the locker
public record SharedFacilities(
        UUID houseId,
        Map<Amenity, UUID> amenities,
        List<Bin> bins,
        List<Resident> residents,
        ApiClient keeper,
        ApiClient devices,
        UUID medicineId,
        ApiClient keypad,
        ApiClient carrier) {

    public static final String HOUSE = "House by the canal";
    public static final String KEEPER = "Keepers of the house by the canal";
    public static final String BINS = "Smart bins";
    public static final String MEDICINE = "Paracetamol 500 mg";
    public static final String KEYPAD = "Locker and box of the house by the canal";
    public static final String CARRIER = "Parcel carrier";

    private static final int POINTS = 30;
    private static final int RESIDENTS = 12;
    private static final int CELLS = 20;
    private static final List<List<MaterialJson>> STREAMS = List.of(
            List.of(MaterialJson.PLASTIC, MaterialJson.PAPER),
            List.of(MaterialJson.GLASS, MaterialJson.METAL),
            List.of(MaterialJson.PAPER, MaterialJson.TEXTILES));

    /// A bin and its device.
    public record Bin(Point point, UUID pointId, MaterialJson material, UUID deviceId) {}

    /// A simulated resident and the API client of their app.
    public record Resident(UUID id, ApiClient app) {}

    /// A recycling point.
    ///
    /// @param key its id in the demo's registry, which is its name in the first release
    public record Point(String key, Name name, Address address, List<MaterialJson> materials) {

        public String bin(MaterialJson material) {
            return key + ", " + material.getValue();
        }
    }

    /// The labels of the locker's cells.
    public static List<String> cells() {
        return IntStream.rangeClosed(1, CELLS).mapToObj("A-%02d"::formatted).toList();
    }

    public static List<Point> points(District district) {
        var random = SeededRandom.of(district.seed(), "recycling points");
        var released = SeededRandom.of(district.seed(), "recycling points");
        return IntStream.rangeClosed(1, POINTS)
                .mapToObj(number -> {
                    var address = district.streets().house(random);
                    return new Point(
                            "Point %02d, %s"
                                    .formatted(
                                            number,
                                            ReleasedAddress.draw(released).text()),
                            new Name(address.text() + "回收点", address.english()),
                            address,
                            STREAMS.get(number % 3));
                })
                .toList();
    }

    /// The registry keys of the simulated residents.
    public static List<String> residentNames() {
        return IntStream.rangeClosed(1, RESIDENTS)
                .mapToObj(number -> "Resident " + number)
                .toList();
    }

    static SharedFacilities of(District district, Registry registry, Connection connection) {
        return new SharedFacilities(
                registry.getId(HOUSE),
                Amenities.ALL.stream()
                        .collect(Collectors.toUnmodifiableMap(
                                Function.identity(), amenity -> registry.getId(amenity.key()))),
                points(district).stream()
                        .flatMap(point -> point.materials().stream()
                                .map(material -> new Bin(
                                        point,
                                        registry.getId(point.key()),
                                        material,
                                        registry.getId(point.bin(material)))))
                        .toList(),
                residentNames().stream()
                        .map(name ->
                                new Resident(registry.getId(name), new ApiClient(connection, registry.getClient(name))))
                        .toList(),
                new ApiClient(connection, registry.getClient(KEEPER)),
                new ApiClient(connection, registry.getClient(BINS)),
                registry.getId(MEDICINE),
                new ApiClient(connection, registry.getClient(KEYPAD)),
                new ApiClient(connection, registry.getClient(CARRIER)));
    }
}
