package io.yike.recycling.imports.points;

import io.yike.kit.wire.WireValues;
import io.yike.recycling.imports.ListedTexts;
import io.yike.recycling.points.domain.CityMaterial;
import io.yike.recycling.points.domain.Material;
import io.yike.tables.Cells;
import io.yike.tables.lists.FileQuestions.Unanswered;
import io.yike.tables.lists.ImportQuestion.Example;
import io.yike.tables.lists.ImportQuestion.Option;
import io.yike.tables.lists.ListFile;
import io.yike.tables.lists.UnclearList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Turns the words of one file into materials, and asks once for each word that it does not know.
final class ListedMaterials {

    private static final String SKIP = "skip";
    private static final String NEW = "new:";
    private static final List<String> NAME_LANGUAGES = List.of("en", "zh", "pt");
    private static final Pattern LIST_SIGNS = Pattern.compile("[,;|、，；]");
    private static final Pattern CONJUNCTIONS = Pattern.compile("[,;|、，；/+&]| (?:and|und|e|y|et|en) ");

    /// A column with more unknown words than this holds something else.
    private static final int MAX_QUESTIONS = 30;

    private static final int LONGEST_NAME = 40;

    private final ListFile file;
    private final List<String> languages;
    private final Map<String, CityMaterial> stored = new LinkedHashMap<>();

    /// The city's materials, and those that the file adds or a question offers.
    private final Map<String, CityMaterial> all = new LinkedHashMap<>();

    private final Map<String, List<CityMaterial>> byCell = new HashMap<>();
    private final Map<String, Optional<CityMaterial>> answers = new HashMap<>();
    private @Nullable List<CityMaterial> assumed;

    ListedMaterials(ListFile file, List<CityMaterial> ofCity, List<String> languages) {
        this.file = file;
        this.languages = languages;
        ofCity.forEach(material -> stored.put(material.code(), material));
        all.putAll(stored);
    }

    Collection<CityMaterial> all() {
        return all.values();
    }

    boolean isNew(CityMaterial material) {
        return !stored.containsKey(material.code());
    }

    /// Returns the materials that a cell or a heading names; none if the operator leaves it out.
    List<CityMaterial> named(String cell) {
        List<CityMaterial> known = byCell.get(cell);
        if (known != null) {
            return known;
        }
        Set<CityMaterial> materials = new LinkedHashSet<>();
        for (String word : split(Cells.cut(cell, 300))) {
            Optional<CityMaterial> found = find(word);
            (found.isPresent() ? found : ask(word)).ifPresent(materials::add);
        }
        byCell.put(cell, List.copyOf(materials));
        return List.copyOf(materials);
    }

    /// "Paper and card" is one material, and "paper and glass" are two.
    private List<String> split(String cell) {
        if (find(cell).isPresent() && parts(LIST_SIGNS, cell).stream().allMatch(PointWords::namesAnyMaterial)) {
            return List.of(cell);
        }
        List<String> joined = parts(CONJUNCTIONS, cell);
        // "Packaging and paper" may be one bin.
        return joined.stream()
                        .allMatch(part -> find(part)
                                .filter(each -> each.family() != Material.MIXED)
                                .isPresent())
                ? joined
                : cell.contains("(") ? List.of(cell) : parts(LIST_SIGNS, cell);
    }

    private static List<String> parts(Pattern separator, String cell) {
        return separator
                .splitAsStream(cell)
                .map(String::strip)
                .filter(part -> !ListedTexts.words(part).isEmpty())
                .toList();
    }

    private Optional<CityMaterial> find(String word) {
        return findByName(word).or(() -> PointWords.findMaterial(word).map(this::withCode));
    }

    private Optional<CityMaterial> findByName(String name) {
        String words = ListedTexts.words(name);
        return stored.values().stream()
                .filter(material -> Stream.of(material.code(), material.name(), material.secondName())
                        .anyMatch(own -> own != null && ListedTexts.words(own).equals(words)))
                .findFirst();
    }

    /// Returns the city's material with a code of `words.txt` or its name, or else a new one.
    private CityMaterial withCode(String code) {
        CityMaterial known = all.get(code);
        if (known != null) {
            return known;
        }
        List<String> entry =
                Objects.requireNonNull(PointWords.section("materials").get(code));
        List<String> names = languages.stream()
                .map(language -> entry.get(1 + Math.max(0, NAME_LANGUAGES.indexOf(language))))
                .distinct()
                .toList();
        return findByName(names.getFirst())
                .orElseGet(() -> add(code, entry.getFirst(), names.getFirst(), names.size() > 1 ? names.get(1) : null));
    }

    private CityMaterial add(String code, String family, String name, @Nullable String secondName) {
        CityMaterial standard = Objects.requireNonNull(stored.get(family));
        return all.computeIfAbsent(
                code, _ -> new CityMaterial(code, standard.family(), name, secondName, standard.gramsPerLitre(), null));
    }

    private Optional<CityMaterial> ask(String word) {
        String key = ListedTexts.fingerprint(word);
        Optional<CityMaterial> earlier = answers.get(key);
        if (earlier != null || answers.size() == MAX_QUESTIONS) {
            return Objects.requireNonNullElse(earlier, Optional.empty());
        }
        Set<String> values = new LinkedHashSet<>();
        values.add(PointWords.guessMaterial(word)
                .map(code -> withCode(code).code())
                .orElse(NEW + "other"));
        values.addAll(stored.keySet());
        Stream.of(Material.values()).forEach(family -> values.add(NEW + WireValues.wireValue(family)));
        values.add(SKIP);
        String answer = file.ask("material." + key, "The material \"" + word + "\" is unknown", about(word, values));
        Optional<CityMaterial> material = answer.startsWith(NEW)
                ? Optional.of(add("listed_" + key, answer.substring(NEW.length()), Cells.cut(word, LONGEST_NAME), null))
                : Optional.ofNullable(answer.equals(SKIP) ? null : all.get(answer));
        answers.put(key, material);
        return material;
    }

    /// Returns options, of which the first quotes the text that the question is about.
    static List<Option> about(String text, Collection<String> values) {
        List<Option> options = new ArrayList<>();
        for (String value : values) {
            options.add(new Option(
                    value, "", options.isEmpty() ? List.of(new Example("", Cells.cut(text, 80))) : List.of()));
        }
        return options;
    }

    /// Returns the materials of a row that names none.
    ///
    /// @param othersNameTheirs whether the file has materials, so that such a row is likely a mistake
    List<CityMaterial> assumed(boolean othersNameTheirs) {
        if (assumed != null) {
            return assumed;
        }
        List<String> usual = List.of("glass:paper:plastic", SKIP);
        List<String> values = othersNameTheirs ? usual.reversed() : usual;
        String answer = file.questions()
                .askForAny(
                        "materials",
                        new Unanswered("materials", "required", "Some rows name no material"),
                        values.stream()
                                .map(value -> new Option(value, "", List.of()))
                                .toList());
        List<String> codes = answer.equals(SKIP) ? List.of() : List.of(answer.split(":", -1));
        if (!stored.keySet().containsAll(codes)) {
            throw new UnclearList(
                    "materials", "not_allowed", "Set materials to codes of the city's materials, separated by colons");
        }
        assumed = codes.stream()
                .distinct()
                .map(code -> Objects.requireNonNull(stored.get(code)))
                .toList();
        return assumed;
    }
}
