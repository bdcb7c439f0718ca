package io.yike.demo.city;

import io.yike.contracts.booking.model.ResourceKindJson;
import io.yike.contracts.booking.model.RulesJson;
import io.yike.demo.city.district.Name;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The rooms and tools of the shared house, from `amenities.tsv`. A room comes before its parts.
public final class Amenities {

    public static final List<Amenity> ALL = read();

    private static final int UNITS = 4;

    /// A room or a tool.
    ///
    /// @param key its id in the demo's registry, which is its name in the first release
    /// @param partOf the key of the room that contains it; null if there is none
    /// @param people the capacity of a room; 0 for a tool
    public record Amenity(
            String key,
            Name name,
            String picture,
            @Nullable String partOf,
            int people,
            boolean needsApproval,
            List<String> features,
            Name description) {

        public boolean isTool() {
            return people == 0;
        }

        public ResourceKindJson kind() {
            return isTool() ? ResourceKindJson.ITEMS : ResourceKindJson.ROOM;
        }

        public int units() {
            return isTool() ? UNITS : 0;
        }

        public RulesJson rules() {
            var rules = isTool()
                    ? new RulesJson(15, 60, 2880).overnight(true)
                    : new RulesJson(30, 60, 240).capacity(people);
            return needsApproval ? rules.approvalHours(48) : rules;
        }
    }

    private Amenities() {}

    private static List<Amenity> read() {
        try (var file = Objects.requireNonNull(Amenities.class.getResourceAsStream("amenities.tsv"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .skip(1)
                    .map(line -> line.split("\t", -1))
                    .map(cells -> new Amenity(
                            cells[0],
                            new Name(cells[1], cells[2]),
                            "goods/" + cells[3],
                            cells[4].isEmpty() ? null : cells[4],
                            Integer.parseInt(cells[5]),
                            cells[6].equals("yes"),
                            cells[7].isEmpty() ? List.of() : List.of(cells[7].split(",", -1)),
                            new Name(cells[8], cells[9])))
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
