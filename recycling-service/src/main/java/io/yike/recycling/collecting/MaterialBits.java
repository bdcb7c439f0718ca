package io.yike.recycling.collecting;

import io.yike.recycling.collecting.domain.CollectionJob;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.points.domain.CityMaterial;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/// Expresses materials as the skills of the route search, which has 32 bits. Materials that the same crews take share a
/// bit, so the city can have more materials than that.
final class MaterialBits {

    /// The lowest bits are those of [Skill].
    private static final int FIRST = 3;

    /// No crew has this bit. It also stands for any materials that find no free bit.
    private static final int NO_CREW = 30;

    private final List<Crew> crews;
    private final Map<Set<UUID>, Integer> bitByTakers = new HashMap<>();
    private final Map<CityMaterial, Integer> bitByMaterial = new HashMap<>();

    MaterialBits(List<Crew> crews) {
        this.crews = crews;
    }

    int of(CollectionJob job) {
        int bits = 0;
        for (CollectionJob.Load load : job.loads()) {
            bits |= 1 << bitByMaterial.computeIfAbsent(load.cityMaterial(), this::bit);
        }
        return bits;
    }

    private int bit(CityMaterial material) {
        Set<UUID> takers = crews.stream()
                .filter(crew -> crew.takes(material))
                .map(Crew::id)
                .collect(Collectors.toSet());
        int next = Math.min(FIRST + bitByTakers.size(), NO_CREW);
        return bitByTakers.computeIfAbsent(takers, _ -> next);
    }

    /// Returns the bits of the materials that the crew takes, among those of the jobs that were passed before.
    int of(Crew crew) {
        return bitByTakers.entrySet().stream()
                .filter(entry -> entry.getValue() != NO_CREW && entry.getKey().contains(crew.id()))
                .mapToInt(entry -> 1 << entry.getValue())
                .sum();
    }
}
