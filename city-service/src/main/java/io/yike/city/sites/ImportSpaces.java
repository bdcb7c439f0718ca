package io.yike.city.sites;

import io.yike.city.register.DatumShift;
import io.yike.city.register.IdleSpaces;
import io.yike.city.register.IdleSpaces.IdleSpace;
import io.yike.city.sites.Spaces.Space;
import io.yike.kit.id.Ids;
import io.yike.tables.lists.EarlierImports;
import io.yike.tables.lists.ListFile;
import io.yike.travel.Coordinate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;

/// Imports an office's list of idle spaces. Repeating it adds nothing, and brings back no removed space. With another
/// datum, it moves them.
@Service
class ImportSpaces {

    /// Spaces with the same name within this distance are the same space.
    private static final double SAME_SPACE_METRES = 150;

    private final Spaces spaces;
    private final Ids ids;
    private final Clock clock;

    ImportSpaces(Spaces spaces, Ids ids, Clock clock) {
        this.spaces = spaces;
        this.ids = ids;
        this.clock = clock;
    }

    /// The numbers of added and of already known spaces.
    ///
    /// @param changed the number of known spaces that the file moves or changes
    record Imported(int added, int known, int changed) {}

    /// Saves the spaces, in the import's transaction.
    Imported save(List<IdleSpace> listed, ListFile file, EarlierImports earlier) {
        if (!file.isDryRun()) {
            spaces.lock();
        }
        Map<String, List<Space>> vacant = byName(spaces.listAll());
        Map<String, List<Space>> removed = byName(spaces.listRemoved());
        Set<UUID> seen = new HashSet<>();
        int added = 0;
        int changed = 0;
        for (IdleSpace idle : listed) {
            Space before = find(vacant, idle).orElse(null);
            if (before == null ? find(removed, idle).isPresent() : seen.contains(before.id())) {
                file.skip(idle.row(), before == null ? "removed_since" : "listed_twice");
                continue;
            }
            Space stated = new Space(
                    before == null ? ids.next() : before.id(),
                    idle.name(),
                    idle.place(),
                    idle.squareMetres(),
                    idle.kinds(),
                    null);
            Space after = before == null ? stated : edited(before, stated, earlier);
            if (before == null) {
                spaces.add(after, clock.instant());
                vacant.computeIfAbsent(idle.name(), _ -> new ArrayList<>()).add(after);
                added++;
            } else if (!after.equals(before)) {
                spaces.save(after);
                changed++;
            }
            seen.add(after.id());
            earlier.remember(after.id().toString(), values(stated));
            file.used(idle.row(), () -> values(after));
        }
        return new Imported(added, seen.size() - added, changed);
    }

    private static Map<String, List<Space>> byName(List<Space> all) {
        return all.stream().collect(Collectors.groupingBy(Space::name));
    }

    private static Optional<Space> find(Map<String, List<Space>> byName, IdleSpace idle) {
        return byName.getOrDefault(idle.name(), List.of()).stream()
                .filter(space -> isNear(space, idle.place()) || DatumShift.explains(space.point(), idle.place()))
                .min(Comparator.comparingDouble(space -> space.point().metresTo(idle.place())));
    }

    private static boolean isNear(Space space, Coordinate place) {
        return space.point().metresTo(place) <= SAME_SPACE_METRES;
    }

    private static Space edited(Space before, Space stated, EarlierImports earlier) {
        Map<String, String> listed = values(stated);
        boolean isNear = isNear(before, stated.point());
        // A space that is farther away was read in the wrong datum, and always moves.
        listed.keySet().retainAll(isNear ? Set.of("area", "kinds", "latitude", "longitude") : Set.of("area", "kinds"));
        Set<String> changes = earlier.changes(
                before.id(),
                before.name(),
                listed,
                field -> !Objects.equals(listed.get(field), values(before).get(field)));
        boolean moves = !isNear || changes.contains("latitude") || changes.contains("longitude");
        return new Space(
                before.id(),
                before.name(),
                (moves ? stated : before).point(),
                (changes.contains("area") ? stated : before).squareMetres(),
                (changes.contains("kinds") ? stated : before).categories(),
                before.projectId());
    }

    private static Map<String, String> values(Space space) {
        return IdleSpaces.values(space.name(), space.point(), space.squareMetres(), space.categories());
    }
}
