package io.yike.city.walking;

import io.yike.city.CitySettings;
import io.yike.city.homes.HomeReader;
import io.yike.city.homes.MapHomes;
import io.yike.facts.CityFacts;
import io.yike.kit.compute.LongComputation;
import io.yike.osm.Box;
import io.yike.osm.ExtractMemory;
import io.yike.travel.streets.StreetMap;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/// Reads the homes of the city's extract on first use, and again when the file is replaced.
@Component
public class CityHomes {

    private static final LongComputation READING = new LongComputation("city-homes");
    private static final Logger log = LoggerFactory.getLogger(CityHomes.class);

    private final CitySettings settings;
    private final CityFacts facts;
    private MapHomes homes = MapHomes.NONE;
    private String version = "";

    CityHomes(CitySettings settings, CityFacts facts) {
        this.settings = settings;
        this.facts = facts;
    }

    public Optional<Box> bounds() {
        return facts.bounds().map(city -> new Box(city.south(), city.west(), city.north(), city.east()));
    }

    /// Returns the homes. If the file is unreadable, the previous homes stay in use until it changes again.
    public synchronized MapHomes get() {
        Optional<Path> extract = StreetMap.findFile(settings.streets())
                .filter(file -> file.toString().toLowerCase(Locale.ROOT).endsWith(".pbf"));
        try {
            String current = extract.isEmpty() ? "" : StreetMap.version(extract.get());
            if (!current.equals(version)) {
                version = current;
                homes = extract.isEmpty()
                        ? MapHomes.NONE
                        : READING.run(() -> ExtractMemory.read(
                                extract.get(), () -> HomeReader.read(extract.get(), bounds().orElse(null))));
            }
        } catch (IOException unreadable) {
            log.warn("Reading the homes of the extract failed: {}", unreadable.getMessage());
        }
        return homes;
    }
}
