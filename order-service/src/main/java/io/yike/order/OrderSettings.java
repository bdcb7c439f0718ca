package io.yike.order;

import io.yike.order.quoting.domain.StorePriceLimit;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.PositiveOrZero;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// The service's settings, `yike.order.*`. The defaults are in application.yaml.
///
/// @param zone Time zone of night fees and of the days of statements.
/// @param currency ISO 4217 currency of all prices and fees.
/// @param basket Limits of a basket.
/// @param quoteHolds How long a quote is valid.
/// @param keepsContacts Retention period of the recipient's and payer's personal data after an order ends.
/// @param waits Timeouts of an order's steps.
/// @param terms The city's tariff until an operator saves one.
/// @param platformTerms Tariffs of single platforms, by platform id. Each has the keys of
///     `yike.order.terms`.
@Validated
@ConfigurationProperties("yike.order")
public record OrderSettings(
        @NotNull ZoneId zone,
        @Pattern(regexp = "[A-Z]{3}") String currency,
        @Valid @NotNull Basket basket,
        @NotNull Duration quoteHolds,
        @NotNull Duration keepsContacts,
        @Valid @NotNull Waits waits,
        @Valid @NotNull Terms terms,
        @Valid @NotNull Map<UUID, Terms> platformTerms) {

    public OrderSettings {
        platformTerms = Map.copyOf(platformTerms);
    }

    /// Limits of a basket.
    ///
    /// @param largestTotal Maximum total of an order's goods, in minor units.
    /// @param largestDeclaredValue Maximum declared value of an order's unlisted goods, in minor units.
    /// @param furthestWindow How far in the future a delivery window may end.
    /// @param shortestWindow Minimum part of a delivery window that must still lie in the future.
    /// @param longestWindow Maximum length of a delivery window.
    /// @param takeBackFrom Minimum unit price of an item for which an old appliance is taken back, in minor
    ///     units.
    /// @param storePricePercent The most that the store which prices a platform's order may ask for a line without
    ///     a limit of its own, as a percentage of the platform's price.
    /// @param storePriceAllowance Amount added to that limit for each unit, in minor units.
    public record Basket(
            @Min(1) long largestTotal,
            @PositiveOrZero long largestDeclaredValue,
            @NotNull Duration furthestWindow,
            @NotNull Duration shortestWindow,
            @NotNull Duration longestWindow,
            @PositiveOrZero long takeBackFrom,
            @DefaultValue("200") @Min(100) @Max(100_000) int storePricePercent,
            @DefaultValue("2000") @PositiveOrZero long storePriceAllowance) {

        public StorePriceLimit storePriceLimit() {
            return new StorePriceLimit(storePricePercent, storePriceAllowance);
        }
    }

    /// Timeouts of an order's steps.
    ///
    /// @param authorisation Timeout for authorising a payment.
    /// @param checkout How long an order waits for its payer to pay by checkout. At least 2 minutes.
    /// @param lateAuthorisation How long after the authorisation timeout a late authorisation is still
    ///     detected and released.
    /// @param routing Total timeout for finding a store.
    /// @param routingGrace Extra time for store-service to report that it found no store.
    /// @param counterStore Timeout for the stock reservation of a counter order.
    /// @param packing Timeout for packing, counted from the time that the store expected.
    /// @param locker Timeout for booking-service to grant or refuse a locker cell.
    /// @param lockerChoice How long the buyer has to choose another locker.
    /// @param lockerDrop How long after the promised time a locker cell stays reserved.
    /// @param courier Timeout for finding a courier once the order is ready. Keep it above
    ///     `yike.dispatch.waits.no-courier`.
    /// @param pickup How long the resident has to collect a pickup order. Only opening hours count.
    /// @param firstReminder How long before the pickup timeout the first reminder is sent.
    /// @param lastReminder How long before the pickup timeout the last reminder is sent.
    public record Waits(
            @NotNull Duration authorisation,
            @NotNull @DurationMin(minutes = 2) Duration checkout,
            @NotNull Duration lateAuthorisation,
            @NotNull Duration routing,
            @NotNull Duration routingGrace,
            @NotNull Duration counterStore,
            @NotNull Duration packing,
            @NotNull Duration locker,
            @NotNull Duration lockerChoice,
            @NotNull Duration lockerDrop,
            @NotNull Duration courier,
            @NotNull Duration pickup,
            @NotNull Duration firstReminder,
            @NotNull Duration lastReminder) {}

    /// A tariff.
    ///
    /// @param fee The delivery fee.
    /// @param cancelling The cancellation fee.
    /// @param commissionBasisPoints The city's commission on the store's price of the goods, in hundredths of a
    ///     percent. It has no effect in the terms of a single platform.
    /// @param minimumOrder Minimum total of the goods of a delivery, in minor units. 0 means no minimum.
    /// @param cashAtDoor Whether a delivery can be paid in cash at the door. It has no effect in the terms of a
    ///     single platform.
    /// @param cardAtDoor Whether a delivery can be paid by card at the door. It has no effect in the terms of a
    ///     single platform.
    public record Terms(
            @Valid @NotNull Fee fee,
            @Valid @NotNull Cancelling cancelling,

            @DefaultValue("0") @Min(0) @Max(10_000) @Nullable Integer commissionBasisPoints,

            @DefaultValue("0") @PositiveOrZero @Nullable Long minimumOrder,
            @DefaultValue("true") @Nullable Boolean cashAtDoor,
            @DefaultValue("false") @Nullable Boolean cardAtDoor) {

        /// Tariffs that earlier releases saved have no commission, no minimum, and only cash at the door.
        public Terms {
            commissionBasisPoints = Objects.requireNonNullElse(commissionBasisPoints, 0);
            minimumOrder = Objects.requireNonNullElse(minimumOrder, 0L);
            cashAtDoor = Objects.requireNonNullElse(cashAtDoor, true);
            cardAtDoor = Objects.requireNonNullElse(cardAtDoor, false);
        }

        public long minimum() {
            return Objects.requireNonNull(minimumOrder);
        }

        public boolean takesCashAtDoor() {
            return Objects.requireNonNull(cashAtDoor);
        }

        public boolean takesCardAtDoor() {
            return Objects.requireNonNull(cardAtDoor);
        }

        public int commission() {
            return Objects.requireNonNull(commissionBasisPoints);
        }
    }

    /// The delivery fee.
    ///
    /// @param base Delivery fee for the base distance, in minor units.
    /// @param baseMetres Distance that the base fee covers, in metres.
    /// @param perKilometre Delivery fee for each further kilometre, in minor units.
    /// @param nightFrom Local time at which the night fee begins.
    /// @param nightUntil Local time at which the night fee ends.
    /// @param nightPercent Night fee as a percentage of the day fee. 100 means no surcharge.
    /// @param freeAbove Total of goods above which delivery is free, in minor units.
    public record Fee(
            @PositiveOrZero long base,
            @PositiveOrZero long baseMetres,
            @PositiveOrZero long perKilometre,
            @NotNull LocalTime nightFrom,
            @NotNull LocalTime nightUntil,
            @Min(0) @Max(1000) int nightPercent,
            @PositiveOrZero long freeAbove) {}

    /// The cancellation fee.
    ///
    /// @param percentOfGoods Fee for cancelling while the store prepares the order, as a percentage of the
    ///     goods' total.
    /// @param atMost Maximum fee for cancelling while the store prepares the order, in minor units.
    /// @param laterAtMost How much later than first promised an order may be. Beyond that, cancellation is
    ///     free.
    public record Cancelling(
            @Min(0) @Max(100) int percentOfGoods,
            @PositiveOrZero long atMost,
            @DefaultValue("10m") @NotNull Duration laterAtMost) {}

    /// The configured terms of a platform, or else of the city. A tariff that an operator saved is not considered.
    public Terms termsFor(@Nullable UUID platformId) {
        return platformId == null ? terms : platformTerms.getOrDefault(platformId, terms);
    }
}
