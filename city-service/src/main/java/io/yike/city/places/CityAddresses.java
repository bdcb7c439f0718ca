package io.yike.city.places;

import io.yike.city.CityChanges;
import io.yike.city.CitySettings;
import io.yike.city.addresses.AddressCollector;
import io.yike.city.addresses.AddressIndex;
import io.yike.city.addresses.ExtractAddresses;
import io.yike.city.addresses.Place;
import io.yike.city.addresses.PlaceNames;
import io.yike.city.outlets.Outlet;
import io.yike.city.outlets.Outlets;
import io.yike.city.rules.Rulebooks;
import io.yike.facts.CityFacts;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.memory.MemoryBudget;
import io.yike.osm.ExtractMemory;
import io.yike.travel.streets.StreetMap;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/// Keeps the city's addresses in memory. Outlets change often, so they have an index of their own.
@Component
class CityAddresses {

    private static final Logger log = LoggerFactory.getLogger(CityAddresses.class);

    /// The heap size that is required per point of the extract. A point takes about 300 bytes, and reading may use
    /// a third of the heap.
    private static final long HEAP_BYTES_PER_POINT = 900;

    /// The memory of a listed address in the index.
    private static final long BYTES_PER_LISTED_ADDRESS = 700;

    private final AddressList list;
    private final Outlets outlets;
    private final Rulebooks rulebooks;
    private final CitySettings settings;
    private final CityFacts facts;
    private final Clock clock;
    private final RefreshedIndex addresses;
    private final RefreshedIndex landmarks;
    private volatile @Nullable Built built;

    private record Built(Optional<AddressList.Import> listImport, AddressIndex index) {}

    CityAddresses(
            AddressList list,
            Outlets outlets,
            Rulebooks rulebooks,
            CityChanges changes,
            CitySettings settings,
            CityFacts facts,
            Clock clock) {
        this.list = list;
        this.outlets = outlets;
        this.rulebooks = rulebooks;
        this.settings = settings;
        this.facts = facts;
        this.clock = clock;
        addresses = new RefreshedIndex("addresses", Duration.ofSeconds(4), this::addressVersion, this::indexAddresses);
        landmarks = new RefreshedIndex(
                "outlets",
                Duration.ofMillis(20),
                () -> changes.cacheKey()
                        + clock.instant().atZone(settings.zone()).toLocalDate(),
                this::indexOutlets);
    }

    @EventListener(ApplicationReadyEvent.class)
    void refresh() {
        addresses.refreshIfDue();
    }

    /// Returns the indexes of addresses and of outlets.
    ///
    /// @throws ProblemException 503 while the addresses are read for the first time
    List<AddressIndex> indexes() {
        landmarks.refreshIfDue();
        AddressIndex main =
                addresses.get().orElseThrow(() -> new ProblemException(Problem.unavailable(Duration.ofSeconds(2))));
        return Stream.concat(Stream.of(main), landmarks.get().stream()).toList();
    }

    private Optional<Path> extract() {
        return StreetMap.findFile(settings.streets())
                .filter(file -> file.toString().toLowerCase(Locale.ROOT).endsWith(".pbf"));
    }

    private String addressVersion() {
        Optional<File> file = extract().map(Path::toFile);
        return list.findImport().map(AddressList.Import::id) + " " + file.map(File::lastModified)
                + file.map(File::length);
    }

    private AddressIndex indexAddresses() {
        AddressCollector collector = new AddressCollector();
        Optional<AddressList.Import> listImport = list.findImport();
        Optional<Path> file = extract();
        try {
            if (file.isPresent()) {
                ExtractMemory.read(file.get(), () -> {
                    new ExtractAddresses(facts.country(), facts.languages(), collector)
                            .read(file.get(), Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_POINT);
                    return collector;
                });
            }
        } catch (IOException unreadable) {
            Built previous = built;
            if (previous != null && previous.listImport().equals(listImport)) {
                log.warn("Address search keeps its previous addresses: {}", unreadable.getMessage());
                return previous.index();
            }
            log.warn("Address search works without the extract: {}", unreadable.getMessage());
        }
        long entries = listImport.map(AddressList.Import::entries).orElse(0);
        AddressIndex index = MemoryBudget.SHARED.runInTurn(BYTES_PER_LISTED_ADDRESS * entries, () -> {
            list.forEach(collector::listed);
            return collector.build();
        });
        built = new Built(listImport, index);
        return index;
    }

    private AddressIndex indexOutlets() {
        AddressCollector collector = new AddressCollector();
        Instant now = clock.instant();
        var liveness = rulebooks.rules().liveness();
        for (Outlet outlet : outlets.listOpen()) {
            Outlet.Profile profile = outlet.profile();
            boolean isLandmark = switch (outlet.stateAt(now, settings.zone(), liveness)) {
                case ALIVE, TO_CHECK -> profile.stops().isEmpty();
                case DOUBTFUL, CLOSED -> false;
            };
            if (isLandmark) {
                String address = Objects.requireNonNullElse(profile.address(), "");
                var names = new PlaceNames(
                        profile.name(),
                        Map.of(),
                        Stream.ofNullable(profile.secondName()).toList());
                collector.addNamedPlace(Place.Kind.OUTLET, names, address, profile.point(), Place.Source.OUTLETS);
                collector.addHouseIfNumbered(address, profile.point(), Place.Source.OUTLETS);
            }
        }
        return collector.build();
    }
}
