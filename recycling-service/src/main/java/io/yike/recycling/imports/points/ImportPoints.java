package io.yike.recycling.imports.points;

import io.yike.facts.CityFacts;
import io.yike.recycling.collecting.Crews;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.imports.ImportReport;
import io.yike.recycling.imports.ImportReport.MaterialLoad;
import io.yike.recycling.imports.points.ListedSite.ListedBin;
import io.yike.recycling.imports.points.PointChange.BinChange;
import io.yike.recycling.points.Materials;
import io.yike.recycling.points.domain.Bin;
import io.yike.recycling.points.domain.CityMaterial;
import io.yike.recycling.schedules.domain.Schedule;
import io.yike.recycling.sensors.SensorNetworks;
import io.yike.tables.lists.EarlierImports;
import io.yike.tables.lists.FileQuestions.Unanswered;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.ListImports;
import io.yike.tables.lists.UnclearList;
import io.yike.tables.lists.Upload;
import io.yike.tables.places.ListedPlaces;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Imports recycling points with their bins and sensors. It adds and updates, and retires nothing.
///
/// It assumes no answer to an open question, because a wrong default sends trucks, or sends none.
@Component
public class ImportPoints {

    private static final String SKIP = "skip";
    private static final int MAX_LITRES = 50_000;
    private static final int MAX_PLACES = 2_000;
    private static final List<Integer> USUAL_LITRES = List.of(1100, 120, 240, 660, 1500, 2500, 3000, 5000);
    private final ComparePoints comparePoints;
    private final Materials materials;
    private final Crews crews;
    private final SensorNetworks networks;
    private final SiteNumbers siteNumbers;
    private final SavePoints savePoints;
    private final ListImports lists;
    private final CityFacts city;

    ImportPoints(
            ComparePoints comparePoints,
            Materials materials,
            Crews crews,
            SensorNetworks networks,
            SiteNumbers siteNumbers,
            SavePoints savePoints,
            ListImports lists,
            CityFacts city) {
        this.comparePoints = comparePoints;
        this.materials = materials;
        this.crews = crews;
        this.networks = networks;
        this.siteNumbers = siteNumbers;
        this.savePoints = savePoints;
        this.lists = lists;
        this.city = city;
    }

    public ImportReport run(Upload upload) {
        PointColumns columns = new PointColumns(upload.options().columns());
        return lists.run(
                columns,
                "points",
                upload.with(upload.options().withColumns(columns.assignedFields())),
                (file, earlier) -> run(file, earlier, columns));
    }

    private ImportReport run(ListFile file, EarlierImports earlier, PointColumns columns) throws IOException {
        ListedPlaces places = new ListedPlaces(file, ListedPlaces.Surroundings.of(city));
        ListedMaterials listedMaterials = new ListedMaterials(file, materials.list(), city.languages());
        ListedSchedules schedules = new ListedSchedules(file);
        List<PointChange> changes = comparePoints.compare(
                file,
                earlier,
                new SiteReader(file, places, listedMaterials, schedules, columns.perMaterial(file), chooseNetwork(file))
                        .read());
        Map<String, List<BinChange>> byMaterial = changes.stream()
                .flatMap(change -> change.bins().stream())
                .collect(Collectors.groupingBy(bin -> bin.listed().material().code()));
        Set<String> inUse = siteNumbers.listMaterialsInUse();
        List<Crew> allCrews = crews.listCrews();
        Map<String, Integer> usualLitres = new HashMap<>();
        List<CityMaterial> edited = new ArrayList<>();
        List<MaterialLoad> loads = new ArrayList<>();
        for (CityMaterial listed : listedMaterials.all()) {
            List<BinChange> bins = byMaterial.getOrDefault(listed.code(), List.of());
            List<ListedBin> newBins = bins.stream()
                    .filter(bin -> bin.stored() == null)
                    .map(BinChange::listed)
                    .toList();
            if (newBins.stream().anyMatch(bin -> bin.litres() == null)) {
                usualLitres.put(listed.code(), askLitres(file, listed, bins));
            }
            CityMaterial material =
                    listed.schedule() == null && newBins.stream().anyMatch(bin -> bin.schedule() == null)
                            ? withSchedule(
                                    listed,
                                    schedules
                                            .askFor(listed, inUse.contains(listed.code()))
                                            .orElse(null))
                            : listed;
            boolean isNew = listedMaterials.isNew(listed);
            if (!bins.isEmpty() && (isNew || !material.equals(listed))) {
                edited.add(material);
            }
            loads.add(load(material, isNew, bins, allCrews));
        }
        if (!file.isDryRun()) {
            savePoints.save(changes, edited, usualLitres, earlier);
        }
        return report(file, columns, changes, loads);
    }

    private Optional<UUID> chooseNetwork(ListFile file) {
        if (file.rows().stream().allMatch(row -> ListFile.cell(row, "sensor").isEmpty())) {
            return Optional.empty();
        }
        List<Option> options = new ArrayList<>();
        networks.list()
                .forEach(each -> options.add(
                        new Option(each.id().toString(), each.definition().name(), List.of())));
        options.add(new Option(SKIP, "", List.of()));
        String answer = file.ask("network", "The file has sensors", options);
        return answer.equals(SKIP) ? Optional.empty() : Optional.of(UUID.fromString(answer));
    }

    /// The first option is the commonest volume of the material's other bins.
    private static int askLitres(ListFile file, CityMaterial material, List<BinChange> bins) {
        String parameter = "litres." + material.code();
        Optional<Integer> commonest = bins.stream()
                .flatMap(bin -> Stream.ofNullable(bin.listed().litres()))
                .collect(Collectors.groupingBy(Function.identity(), TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
        List<String> values = Stream.concat(commonest.stream(), USUAL_LITRES.stream())
                .distinct()
                .map(String::valueOf)
                .toList();
        String answer = file.questions()
                .askForAny(
                        parameter,
                        new Unanswered(parameter, "required", "Some bins have no volume"),
                        ListedMaterials.about(material.code(), values));
        if (!answer.matches("[1-9][0-9]{0,4}") || Integer.parseInt(answer) > MAX_LITRES) {
            throw new UnclearList(parameter, "not_allowed", "Set " + parameter + " to a whole number from 1 to 50000");
        }
        return Integer.parseInt(answer);
    }

    private static CityMaterial withSchedule(CityMaterial material, @Nullable Schedule schedule) {
        return new CityMaterial(
                material.code(),
                material.family(),
                material.name(),
                material.secondName(),
                material.gramsPerLitre(),
                schedule);
    }

    private static MaterialLoad load(CityMaterial material, boolean isNew, List<BinChange> bins, List<Crew> crews) {
        int workingDays = Crew.workingDays(crews, material, Set.of()).weekdays().size();
        double visits = bins.stream()
                .flatMap(bin -> Optional.ofNullable(bin.schedule())
                        .or(() -> Optional.ofNullable(bin.stored()).map(Bin::ownSchedule))
                        .or(() -> Optional.ofNullable(material.schedule()))
                        .stream())
                .mapToDouble(schedule -> ListedSchedules.visitsAWeek(schedule, workingDays))
                .sum();
        return new MaterialLoad(material, isNew, bins.size(), (int) Math.ceil(visits / workingDays));
    }

    private static ImportReport report(
            ListFile file, PointColumns columns, List<PointChange> changes, List<MaterialLoad> loads) {
        int added =
                (int) changes.stream().filter(change -> change.point() == null).count();
        int unchanged = (int)
                changes.stream().filter(change -> !change.changesAnything()).count();
        List<BinChange> bins =
                changes.stream().flatMap(change -> change.bins().stream()).toList();
        int step = Math.ceilDiv(Math.max(1, changes.size()), MAX_PLACES);
        return new ImportReport(
                added,
                changes.size() - added - unchanged,
                unchanged,
                file.questions().list(),
                columns.reading(file),
                new ImportReport.Bins(
                        (int) bins.stream().filter(bin -> bin.stored() == null).count(),
                        (int) bins.stream().filter(bin -> bin.sensor() != null).count(),
                        loads,
                        IntStream.iterate(0, i -> i < changes.size(), i -> i + step)
                                .mapToObj(i -> changes.get(i).site().place())
                                .toList()));
    }
}
