package io.yike.city.imports;

import io.yike.city.CitySettings;
import io.yike.city.register.CategoryMatcher;
import io.yike.city.register.MapRegister;
import io.yike.city.rules.Rulebooks;
import io.yike.city.rules.Rules;
import io.yike.facts.CityFacts;
import io.yike.kit.compute.LongComputation;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.osm.ExtractMemory;
import io.yike.travel.streets.StreetMap;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

/// Exports the places of the city's own extract as a register.
@Service
class ExportMapOutlets {

    private static final LongComputation READING = new LongComputation("map-outlets");

    private static final Logger log = LoggerFactory.getLogger(ExportMapOutlets.class);

    private final CitySettings settings;
    private final Rulebooks rulebooks;
    private final CityFacts city;

    ExportMapOutlets(CitySettings settings, Rulebooks rulebooks, CityFacts city) {
        this.settings = settings;
        this.rulebooks = rulebooks;
        this.city = city;
    }

    /// Reads one extract at a time, which bounds the memory.
    synchronized String csv() {
        Optional<Path> extract = StreetMap.findFile(settings.streets())
                .filter(file -> file.toString().toLowerCase(Locale.ROOT).endsWith(".pbf"));
        Rules rules = rulebooks.rules();
        var categories = new CategoryMatcher(rules.aliasesByCategory());
        try {
            return extract.isEmpty()
                    ? MapRegister.HEADER
                    : READING.run(() -> ExtractMemory.read(
                            extract.get(),
                            () -> MapRegister.write(
                                    extract.get(),
                                    categories,
                                    code -> name(rules, code),
                                    city.bounds().orElse(null))));
        } catch (IOException unreadable) {
            log.warn("Reading the places of the extract failed: {}", unreadable.getMessage());
            throw new ProblemException(Problem.unavailable(Duration.ofMinutes(1)));
        }
    }

    private String name(Rules rules, String category) {
        Rules.BilingualText name = rules.find(category).orElseThrow().name();
        return city.languages().getFirst().equals("zh") ? name.zh() : name.en();
    }
}
