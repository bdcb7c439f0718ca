package io.yike.recycling;

import io.yike.recycling.dropoffs.domain.FraudLimits;
import io.yike.recycling.pickups.domain.PickupRules;
import io.yike.recycling.telemetry.domain.FillRules;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.time.Duration;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.validation.annotation.Validated;

/// The service's settings, `yike.recycling.*`. The defaults are in application.yaml.
///
/// @param zone Time zone of opening hours and of the forecasts' hours of the week.
/// @param currency ISO 4217 currency of residents' credit.
/// @param households Number of households in the city. Unset: the participation rate is not reported.
/// @param telemetry Limits on device readings.
/// @param alarms Alarm thresholds.
/// @param dropOffs Drop-offs at bins.
/// @param collecting Collection jobs and routes.
/// @param fraud Limits beyond which a weigh-in needs a review.
/// @param pickups Bulky pickups.
@Validated
@ConfigurationProperties("yike.recycling")
public record RecyclingSettings(
        @NotNull ZoneId zone,
        @Pattern(regexp = "[A-Z]{3}") String currency,
        @Min(1) @Nullable Long households,
        @Valid @NotNull Telemetry telemetry,
        @Valid @NotNull Alarms alarms,
        @Valid @NotNull DropOffs dropOffs,
        @Valid @NotNull Collecting collecting,
        @NotNull FraudLimits fraud,
        @Valid @NotNull Pickups pickups) {

    /// Limits on device readings.
    ///
    /// @param staleAfter Age at which a reading no longer counts as the bin's current state. Each sensor
    ///     network has its own.
    /// @param clockOffAtLeast Offset of a device's clock above which the times of its readings are
    ///     corrected.
    /// @param aheadAtMost A reading that is further in the future than this after correction is refused.
    /// @param oldest A reading older than this is refused.
    /// @param keepFor Retention period of readings.
    public record Telemetry(
            @NotNull Duration staleAfter,
            @NotNull Duration clockOffAtLeast,
            @NotNull Duration aheadAtMost,
            @NotNull Duration oldest,
            @NotNull Duration keepFor) {}

    /// Alarm thresholds.
    ///
    /// @param fireCelsius Temperature at which a fire alarm is raised, in degrees Celsius.
    /// @param tiltDegrees Tilt at which a tilt alarm is raised, in degrees.
    /// @param silentSensors Whether a bin whose fill level has become unknown raises an alarm and gets a crew.
    public record Alarms(
            @Min(30) @Max(300) double fireCelsius,
            @Min(5) @Max(180) double tiltDegrees,
            boolean silentSensors) {}

    /// Collection jobs and routes.
    ///
    /// @param every Poll interval for full bins.
    /// @param filling Fill level from which a bin gets a forecast, in percent.
    /// @param full Fill level at which a bin without a forecast gets a crew, in percent. With a forecast,
    ///     the crew should come before the bin has 10 points more.
    /// @param lookAhead Working time that crews need to reach a bin. Nights and days off do not count.
    /// @param forecastEvery Least interval between forecasts for a bin that is far from full.
    /// @param visitSilentAfter Age of its last fill level at which a bin with a silent sensor gets a crew.
    /// @param perStop Assumed working time at every stop. Consecutive jobs at one point need it once.
    /// @param perBin Additional working time for each bin.
    /// @param perLine Additional working time for each line of a pickup.
    /// @param unloading Assumed working time at the plant.
    /// @param retryAfter Delay before a job that a crew could not complete is planned again. After a
    ///     second visit in vain, it waits for the next day.
    /// @param lateBy A crew that has not started its shift this long after the scheduled start gets no
    ///     route.
    /// @param correctWithin How long a crew can correct its own report. An operator always can.
    /// @param reachKilometres Greatest straight-line distance from a crew's depot at which a pickup can be booked.
    /// @param reconsiderAfter Delay before a job that could not be planned is tried again.
    /// @param planFor Time limit of the route search. In the background, many new jobs get up to 30 times as long.
    public record Collecting(
            @NotNull Duration every,
            @Min(1) @Max(100) double filling,
            @Min(1) @Max(100) double full,
            @NotNull Duration lookAhead,
            @NotNull Duration forecastEvery,
            @NotNull Duration visitSilentAfter,
            @NotNull Duration perStop,
            @NotNull Duration perBin,
            @NotNull Duration perLine,
            @NotNull Duration unloading,
            @NotNull Duration retryAfter,
            @NotNull Duration lateBy,
            @NotNull Duration correctWithin,
            @Min(1) int reachKilometres,
            @NotNull Duration reconsiderAfter,
            @NotNull Duration planFor) {

        public FillRules fillRules() {
            return new FillRules(filling, full, lookAhead);
        }
    }

    /// Bulky pickups.
    ///
    /// @param hold How long a slot is held for an unconfirmed pickup.
    /// @param lead Minimum time between booking a slot and its start.
    /// @param farthestSlot How far in the future a slot may be opened.
    /// @param mostItems Maximum number of items in one pickup.
    /// @param mostUnderWay Maximum number of open pickups per resident.
    /// @param carryPerFloor Charge for carrying down one floor without a lift, in minor units.
    /// @param assisted Charge for a pickup at which the resident cannot help, in minor units.
    /// @param remindBefore How long before the slot the reminder is sent.
    /// @param keepsAddresses Retention period of a pickup's address after it ends.
    /// @param rules Deadlines and fees of a pickup.
    public record Pickups(
            @NotNull Duration hold,
            @NotNull Duration lead,
            @NotNull Duration farthestSlot,
            @Min(1) int mostItems,
            @Min(1) int mostUnderWay,
            @Min(0) long carryPerFloor,
            @Min(0) long assisted,
            @NotNull Duration remindBefore,
            @NotNull Duration keepsAddresses,
            @NotNull PickupRules rules) {}

    /// Drop-offs at bins.
    ///
    /// @param codeLives Lifetime of a drop-off code.
    /// @param openFor How long a drop-off stays open after its code is entered.
    /// @param wrongCodes Number of wrong drop-off codes that locks a bin.
    /// @param lockedFor Period over which wrong drop-off codes are counted, and length of the lockout.
    public record DropOffs(
            @NotNull Duration codeLives,
            @NotNull Duration openFor,
            @Min(1) @Max(100) int wrongCodes,
            @NotNull Duration lockedFor) {}
}
