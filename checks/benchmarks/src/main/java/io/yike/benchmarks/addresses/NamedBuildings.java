package io.yike.benchmarks.addresses;

import io.yike.city.addresses.AddressIndex;
import io.yike.city.addresses.AddressStyle;
import io.yike.city.addresses.Match;
import io.yike.osm.Feature;
import io.yike.travel.Coordinate;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Searches for each named building of an extract by its name. Of buildings with the same name, any counts as found.
record NamedBuildings(List<Feature<String>> buildings, AddressIndex index, AddressStyle style, boolean listsMisses) {

    private static final String UNIT = "3单元201";

    /// Neighbouring blocks of flats are less than 30 m apart.
    private static final double FOUND_METRES = 10;

    void measure(PrintWriter out) {
        out.printf(
                Locale.ROOT,
                "%n%,d named buildings, found within %.0f m%n%-22s %8s %12s %8s%n",
                buildings.size(),
                FOUND_METRES,
                "",
                "first",
                "among eight",
                "names");
        measure(out, "by name", ".*", name -> name);
        measure(out, "with unit and flat", ".*\\p{IsHan}.*", name -> name + (name.matches(".*\\w") ? "楼" : "") + UNIT);
        measure(
                out,
                "with another marker",
                ".*\\p{IsHan}.*\\d(?:号?楼)?",
                name -> name.endsWith("号楼") ? name.replaceFirst("号楼$", "楼") : name.replaceFirst("楼?$", "号楼"));
    }

    private void measure(PrintWriter out, String label, String names, UnaryOperator<String> spelling) {
        Map<String, List<Coordinate>> points = buildings.stream()
                .collect(Collectors.groupingBy(
                        Feature::value,
                        Collectors.mapping(
                                each -> new Coordinate(each.latitude(), each.longitude()), Collectors.toList())));
        List<String> typed = buildings.stream()
                .map(Feature::value)
                .filter(name -> name.matches(names))
                .toList();
        int first = 0;
        int suggested = 0;
        for (String name : typed) {
            String text = spelling.apply(name);
            List<Match> found = index.search(text, null, style, AddressesBench.SUGGESTIONS);
            int rank = found.stream()
                    .map(Match::place)
                    .map(place -> (!text.endsWith(UNIT) || place.detail().equals(UNIT))
                            && points.getOrDefault(name, List.of()).stream()
                                    .anyMatch(point -> point.metresTo(place.point()) <= FOUND_METRES))
                    .toList()
                    .indexOf(true);
            first += rank == 0 ? 1 : 0;
            suggested += rank >= 0 ? 1 : 0;
            if (listsMisses && rank != 0) {
                out.printf(
                        "  %s -> %s%n",
                        text,
                        found.stream()
                                .map(match -> match.place().name() + " "
                                        + match.place().detail())
                                .findFirst()
                                .orElse("nothing"));
            }
        }
        if (!typed.isEmpty()) {
            out.printf(
                    Locale.ROOT,
                    "%-22s %6.1f %% %10.1f %% %8d%n",
                    label,
                    100.0 * first / typed.size(),
                    100.0 * suggested / typed.size(),
                    typed.size());
        }
    }
}
