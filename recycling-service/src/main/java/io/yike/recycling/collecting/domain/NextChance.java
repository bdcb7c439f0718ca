package io.yike.recycling.collecting.domain;

import io.yike.recycling.telemetry.domain.FillRules;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Decides from a bin's level and forecast whether it can wait for the crews' next chance, which may be after a night
/// or a weekend.
///
/// @param at when a crew would arrive if it were sent a little later than now
/// @param withMargin a later time, so that a wavering forecast does not send and recall a crew by turns
public record NextChance(FillRules rules, Instant at, Instant withMargin) {

    private static final Duration MARGIN = Duration.ofHours(1);

    public static NextChance of(FillRules rules, WorkingTime working, Instant now) {
        Instant at = working.after(now, rules.lookAhead());
        return new NextChance(rules, at, working.after(at, MARGIN));
    }

    /// Returns why a crew must be sent now, if it must.
    ///
    /// @param limitAt when the bin is forecast to reach [FillRules#limit]; null without a forecast
    public Optional<Cause> cause(double fillPercent, @Nullable Instant limitAt) {
        boolean isFull = fillPercent >= rules.full();
        boolean canWait =
                limitAt == null ? !isFull : fillPercent < rules.limit() && !isSoonFull(fillPercent, limitAt, at);
        return canWait ? Optional.empty() : Optional.of(isFull ? Cause.FULL : Cause.SOON_FULL);
    }

    /// Whether a cause that [#cause] gave still holds at a later reading.
    public boolean holds(Cause cause, double fillPercent, @Nullable Instant limitAt) {
        return cause == Cause.FULL
                ? fillPercent >= rules.noLongerFull()
                : limitAt != null && isSoonFull(fillPercent, limitAt, withMargin);
    }

    private boolean isSoonFull(double fillPercent, Instant limitAt, Instant by) {
        return fillPercent >= rules.filling() && !limitAt.isAfter(by);
    }
}
