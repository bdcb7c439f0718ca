package io.yike.recycling.imports.points;

import io.yike.recycling.imports.ListedTexts;
import io.yike.recycling.imports.points.ListedSite.ListedBin;
import io.yike.recycling.points.RegisterPoint;
import io.yike.recycling.points.domain.CityMaterial;
import io.yike.recycling.points.domain.Sensor;
import io.yike.recycling.schedules.domain.Schedule;
import io.yike.tables.Cells;
import io.yike.tables.Figure;
import io.yike.tables.TableRow;
import io.yike.tables.lists.ColumnContent;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListLayout;
import io.yike.tables.lists.UnclearList;
import io.yike.tables.lists.UnusableRow;
import io.yike.tables.places.ListedPlaces;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads the rows of one file, and groups them into points.
final class SiteReader {

    private static final int LONGEST_NAME = 80;
    private static final int LONGEST_NUMBER = 60;
    private static final Pattern SENSOR_ID = Pattern.compile("[A-Za-z0-9_:-]{1,64}");
    private static final Pattern TAGS = Pattern.compile("</?[a-zA-Z][^<>]{0,500}>");
    private static final Pattern IN_METRES = Pattern.compile("(?<![a-z])(?:m|met(?:er|re|ro)s?)(?![a-z])");

    /// Rows with one number but farther apart are different points, because some lists number each district from 1.
    static final double WIDEST_SITE_METRES = 150;

    private final ListFile file;
    private final ListedPlaces places;
    private final ListedMaterials materials;
    private final ListedSchedules schedules;
    private final ListedAccess access;
    private final List<ColumnContent> perMaterial;
    private final Optional<UUID> network;
    private final List<ListedSite> sites = new ArrayList<>();
    private final Map<String, ListedSite> byNumber = new HashMap<>();
    private final Map<List<Long>, ListedSite> byPlace = new HashMap<>();
    private final Set<String> sensorIds = new HashSet<>();
    private int binCount;

    SiteReader(
            ListFile file,
            ListedPlaces places,
            ListedMaterials materials,
            ListedSchedules schedules,
            List<ColumnContent> perMaterial,
            Optional<UUID> network) {
        this.file = file;
        this.places = places;
        this.materials = materials;
        this.schedules = schedules;
        this.access = new ListedAccess(file);
        this.perMaterial = perMaterial;
        this.network = network;
    }

    List<ListedSite> read() throws IOException {
        for (TableRow row : file.rows()) {
            Optional<Coordinate> place = places.findOrSkip(row);
            try {
                if (place.isPresent()) {
                    add(row, place.get());
                }
            } catch (UnusableRow unusable) {
                file.skip(row, unusable.reason());
            }
        }
        return sites.stream()
                .map(site -> new ListedSite(
                        site.number(),
                        site.name(),
                        site.place(),
                        access.isResidentsOnly(site.rows().stream().map(ListedSite.Row::source)),
                        site.rows()))
                .toList();
    }

    private void add(TableRow source, Coordinate place) throws IOException {
        ListedSite.Row row = readRow(source);
        String number =
                Cells.cut(ListFile.cell(source, "siteNumber"), LONGEST_NUMBER).replaceFirst("^([0-9]+)\\.0$", "$1");
        List<Long> spot = ListedSite.spot(place);
        ListedSite site = byNumber.get(number);
        if (site != null && site.place().metresTo(place) > WIDEST_SITE_METRES) {
            number = "";
        }
        site = number.isEmpty() ? byPlace.get(spot) : site;
        if (site == null) {
            site = new ListedSite(number.isEmpty() ? null : number, name(source), place, null, new ArrayList<>());
        } else if (row.isAssumed() && !countsEachRow() && row.bins().getFirst().sensor() == null) {
            row = new ListedSite.Row(source, List.of(), true);
        }
        if (site.bins().size() + row.bins().size() > RegisterPoint.MAX_BINS) {
            throw new UnusableRow("too_many_bins");
        }
        binCount += row.bins().size();
        if (binCount > ListLayout.LIMIT) {
            throw UnclearList.tooLarge(ListLayout.LIMIT, "bins");
        }
        if (site.rows().isEmpty()) {
            sites.add(site);
            byPlace.putIfAbsent(spot, site);
            if (!number.isEmpty()) {
                byNumber.put(number, site);
            }
        }
        site.rows().add(row);
    }

    private boolean countsEachRow() {
        List<Option> options = List.of(new Option("once", "", List.of()), new Option("each", "", List.of()));
        return file.ask("samePlace", "Several rows without materials have the same place", options)
                .equals("each");
    }

    private static String name(TableRow row) {
        String name = ListFile.cell(row, "name");
        String address = ListFile.cell(row, "address");
        String text = !name.isEmpty() || address.isEmpty() ? name : address + " " + ListFile.cell(row, "houseNumber");
        return Cells.cut(
                        TAGS.matcher(text).replaceAll(" ").replaceAll(" +", " ").strip(), LONGEST_NAME)
                .strip();
    }

    private ListedSite.Row readRow(TableRow row) {
        List<CityMaterial> listed = new ArrayList<>();
        boolean namesAny = false;
        for (ColumnContent column : perMaterial) {
            int count = count(column.cell(row));
            namesAny |= count > 0;
            for (CityMaterial material : count > 0 ? materials.named(column.heading()) : List.<CityMaterial>of()) {
                // Two columns for one material, such as `glass` and `glass_bottles`, describe the same bins.
                listed.addAll(
                        Collections.nCopies(Math.max(0, count - Collections.frequency(listed, material)), material));
            }
        }
        String cell = ListFile.cell(row, "material");
        boolean isAssumed = !namesAny && cell.isEmpty();
        if (!namesAny) {
            String quantity = ListFile.cell(row, "count");
            int count = quantity.isEmpty() ? 1 : count(quantity);
            if (count == 0) {
                throw new UnusableRow("no_bins");
            }
            boolean hasMaterials = file.table().heading().has("material") || !perMaterial.isEmpty();
            for (CityMaterial material : isAssumed ? materials.assumed(hasMaterials) : materials.named(cell)) {
                listed.addAll(Collections.nCopies(count, material));
            }
        }
        if (listed.isEmpty()) {
            throw new UnusableRow("material_missing");
        }
        Integer litres = litres(row).orElse(null);
        Schedule schedule = schedules.of(row).orElse(null);
        Optional<Sensor> sensor = sensor(row, listed);
        List<ListedBin> bins = new ArrayList<>();
        for (CityMaterial material : listed) {
            bins.add(new ListedBin(material, litres, schedule, bins.isEmpty() ? sensor.orElse(null) : null));
        }
        return new ListedSite.Row(row, bins, isAssumed);
    }

    private static int count(String cell) {
        int count = PointColumns.count(cell).orElseThrow(() -> new UnusableRow("count_invalid"));
        if (count > RegisterPoint.MAX_BINS) {
            throw new UnusableRow("too_many_bins");
        }
        return count;
    }

    /// Lists write 0 or a word for a volume that they do not know.
    private Optional<Integer> litres(TableRow row) {
        String cell = ListFile.cell(row, "litres");
        Optional<Integer> litres = ListedTexts.litres(
                cell, file.table().heading().text("litres"), file.table().decimalMark());
        if (litres.isEmpty() && cell.chars().anyMatch(digit -> digit > '0' && digit <= '9')) {
            throw new UnusableRow("volume_invalid");
        }
        return litres;
    }

    private Optional<Sensor> sensor(TableRow row, List<CityMaterial> listed) {
        String id = ListFile.cell(row, "sensor");
        if (id.isEmpty() || network.isEmpty()) {
            return Optional.empty();
        }
        if (Figure.isMangledCode(id) && !id.matches("[0-9A-Fa-f]+")) {
            throw new UnusableRow("code_mangled");
        }
        Sensor sensor =
                new Sensor(network.get(), id, millimetres(row, "emptyDistance"), millimetres(row, "fullDistance"));
        if (!SENSOR_ID.matcher(id).matches()
                || !sensor.hasValidDistances()
                || Set.copyOf(listed).size() > 1) {
            throw new UnusableRow("sensor_invalid");
        }
        if (!sensorIds.add(sensor.externalId())) {
            throw new UnusableRow("sensor_twice");
        }
        return Optional.of(sensor);
    }

    /// The unit is the cell's or the heading's, and else millimetres.
    private @Nullable Integer millimetres(TableRow row, String field) {
        String cell = ListFile.cell(row, field);
        if (cell.isEmpty()) {
            return null;
        }
        String unit = ListedTexts.plain(
                cell.chars().anyMatch(Character::isLetter)
                        ? cell
                        : file.table().heading().text(field));
        int factor = unit.contains("cm") || unit.contains("厘米")
                ? 10
                : IN_METRES.matcher(unit).find() ? 1000 : 1;
        return Figure.find(cell, file.table().decimalMark())
                .map(number -> number.doubleValue() * factor)
                .filter(distance -> distance <= 20_000 && !cell.startsWith("-"))
                .map(distance -> (int) Math.round(distance))
                .orElseThrow(() -> new UnusableRow("sensor_invalid"));
    }
}
