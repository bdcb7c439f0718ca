package io.yike.recycling.collecting.domain;

import io.yike.kit.time.Span;
import io.yike.recycling.points.domain.CityMaterial;
import io.yike.recycling.schedules.domain.WorkingDays;
import io.yike.recycling.telemetry.domain.FillRules;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The active crews, with the materials and holidays that decide what they collect and when.
public record Fleet(List<Crew> crews, List<CityMaterial> materials, Set<LocalDate> holidays) {

    public List<Crew> takers(CityMaterial material) {
        return crews.stream().filter(crew -> crew.takes(material)).toList();
    }

    public List<Crew> workingOn(LocalDate day) {
        return crews.stream().filter(crew -> crew.worksOn(day, holidays)).toList();
    }

    public WorkingDays workingDays(CityMaterial material) {
        return Crew.workingDays(crews, material, holidays);
    }

    /// Returns a function that finds the next chance for a material's code.
    public Function<String, NextChance> nextChances(FillRules rules, Instant now, ZoneId zone) {
        Map<String, NextChance> byCode = new HashMap<>();
        return code -> byCode.computeIfAbsent(code, _ -> NextChance.of(rules, workingTime(code, zone), now));
    }

    private WorkingTime workingTime(String code, ZoneId zone) {
        List<Crew> takers = materials.stream()
                .filter(material -> material.code().equals(code))
                .flatMap(material -> takers(material).stream())
                .toList();
        return new WorkingTime(
                zone,
                day -> takers.stream()
                        .filter(crew -> crew.worksOn(day, holidays))
                        .map(crew -> crew.shiftOn(day, zone))
                        .sorted(Comparator.comparing(Span::start))
                        .toList());
    }

    public Map<String, WorkingDays> workingDaysByCode() {
        return materials.stream().collect(Collectors.toMap(CityMaterial::code, this::workingDays));
    }
}
