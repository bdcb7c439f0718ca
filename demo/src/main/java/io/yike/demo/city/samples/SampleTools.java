package io.yike.demo.city.samples;

import io.yike.demo.city.SharedFacilities;
import io.yike.demo.city.Town;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import tools.jackson.databind.JsonNode;

/// Gives the shared house a tool library, by importing the invented tools of `tools.tsv` as a keeper would.
final class SampleTools {

    private static final String NO_SIZE = "-";

    private SampleTools() {}

    static void add(Town town, SharedFacilities facilities) {
        town.operator()
                .postText(
                        "/v1/facilities/" + facilities.houseId() + "/imports/tools",
                        "sample-tools",
                        "text/csv",
                        inventory(),
                        JsonNode.class)
                .get();
    }

    /// Returns a list with one row for each size of each tool. A category has only one name, so it is in both
    /// languages.
    private static String inventory() {
        var list = new StringBuilder("label,name,secondName,categories,quantity,loanDays,renewals\n");
        int number = 100;
        for (String line : lines()) {
            String[] cells = line.split("\t", -1);
            for (String size : cells[5].split(",", -1)) {
                String suffix = size.equals(NO_SIZE) ? "" : " " + size;
                list.append(String.format(
                        Locale.ROOT,
                        "T%d,%s,%s,%s,%s,7,1\n",
                        ++number,
                        cells[2] + suffix,
                        cells[3] + suffix,
                        cells[0] + " " + cells[1],
                        cells[4]));
            }
        }
        return list.toString();
    }

    private static List<String> lines() {
        try (var file = Objects.requireNonNull(SampleTools.class.getResourceAsStream("tools.tsv"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .skip(1)
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
