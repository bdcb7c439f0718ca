package io.yike.city.skills;

import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Finds outlets with a skill near a place. Each skill has its own index, so a rare skill is as fast to search as a
/// common one. Immutable.
public final class SkillIndex<T> {

    private final Map<String, PointIndex<SkilledOutlet<T>>> bySkill = new HashMap<>();

    private SkillIndex(Map<String, List<SkilledOutlet<T>>> bySkill) {
        bySkill.forEach(
                (skill, outlets) -> this.bySkill.put(skill, new PointIndex<>(outlets.stream(), SkilledOutlet::place)));
    }

    public static <T> SkillIndex<T> of(List<SkilledOutlet<T>> outlets) {
        Map<String, List<SkilledOutlet<T>>> bySkill = new HashMap<>();
        for (SkilledOutlet<T> candidate : outlets) {
            for (String skill : candidate.skills()) {
                bySkill.computeIfAbsent(skill, _ -> new ArrayList<>()).add(candidate);
            }
        }
        return new SkillIndex<>(bySkill);
    }

    /// Returns the outlets within a distance, open ones first and then by distance. If there is none, returns the
    /// nearest outlet at any distance.
    ///
    /// @param limit the maximum number of results
    public List<SkillMatch<T>> search(String skill, Coordinate from, int metres, Predicate<T> isOpen, int limit) {
        PointIndex<SkilledOutlet<T>> outlets = bySkill.get(skill);
        if (outlets == null) {
            return List.of();
        }
        List<SkillMatch<T>> found = within(outlets, from, metres, isOpen, true);
        if (!found.isEmpty()) {
            found.sort(
                    Comparator.comparing((SkillMatch<T> one) -> !one.isOpen()).thenComparingInt(SkillMatch::metres));
            return List.copyOf(found.subList(0, Math.min(limit, found.size())));
        }
        for (double farther = 2.0 * metres + 1; found.isEmpty(); farther *= 2) {
            found = within(outlets, from, farther, isOpen, false);
        }
        return List.of(Collections.min(found, Comparator.comparingInt(SkillMatch::metres)));
    }

    private List<SkillMatch<T>> within(
            PointIndex<SkilledOutlet<T>> outlets, Coordinate from, double metres, Predicate<T> isOpen, boolean isNear) {
        List<SkillMatch<T>> found = new ArrayList<>();
        // A distance is rounded, so an outlet may be half a metre farther away.
        for (SkilledOutlet<T> candidate : outlets.around(from, metres + 1)) {
            int distance = (int) Math.round(from.metresTo(candidate.place()));
            if (distance <= metres) {
                found.add(new SkillMatch<>(candidate.outlet(), distance, isOpen.test(candidate.outlet()), isNear));
            }
        }
        return found;
    }
}
