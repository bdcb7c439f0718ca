package io.yike.recycling.figures;

import io.yike.recycling.RecyclingSettings;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Computes the city's recycling statistics for a range of local days.
@Component
public class ComputeFigures {

    private static final long MAX_PERIOD_DAYS = 366;

    private final Figures figures;
    private final RecyclingSettings settings;
    private final Clock clock;

    ComputeFigures(Figures figures, RecyclingSettings settings, Clock clock) {
        this.clock = clock;
        this.figures = figures;
        this.settings = settings;
    }

    /// Computes the statistics for the days `from` to `to`, inclusive. Empty if the period ends before it begins,
    /// or is too long.
    @Transactional(readOnly = true)
    public Optional<CityFigures> compute(LocalDate from, LocalDate to) {
        if (to.isBefore(from) || ChronoUnit.DAYS.between(from, to) >= MAX_PERIOD_DAYS) {
            return Optional.empty();
        }
        Instant begins = from.atStartOfDay(settings.zone()).toInstant();
        Instant ends = to.plusDays(1).atStartOfDay(settings.zone()).toInstant();
        return Optional.of(new CityFigures(
                from,
                to,
                figures.collected(begins, ends),
                // A reading stays valid for a while, but only the part that has passed counts.
                figures.overflow(
                        begins,
                        Collections.min(List.of(ends, clock.instant())),
                        settings.telemetry().staleAfter()),
                figures.metres(begins, ends),
                figures.visits(begins, ends),
                figures.residents(begins, ends),
                settings.households()));
    }
}
