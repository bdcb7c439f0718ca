package io.yike.store;

import io.yike.facts.CityFacts;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/// The service's settings, `yike.store.*`.
///
/// @param currency ISO 4217 currency of all prices.
/// @param answerWithin How long a store has to accept or decline an offer.
/// @param longestPromise A store that needs longer than this for an as-soon-as-possible order is skipped.
/// @param windowLead How long before preparation must begin an order for a time window is offered.
/// @param courierWhenSilent Assumed time until a courier arrives when dispatch-service gives no estimate.
/// @param supplyValidFor Maximum age of courier supply data from dispatch-service.
/// @param countValidFor Maximum age of a stock count.
/// @param importBatch Number of import lines applied in one transaction.
/// @param importBytes Maximum size of an import, in bytes.
/// @param needsCourier Whether immediate delivery by courier is offered only while a courier is on shift.
/// @param lastStoreWait How long an offer stays open if no other store can serve the order. 0 uses `answer-within`.
/// @param closeOnHolidays Whether new stores and new delivery hours close on the city's holidays by default.
///     If it is not set, they do so everywhere but in China.
/// @param answerAlertWithin How long a store has to respond if its page is closed and its staff are sent an alert.
/// @param handOverTime What a delivery's promise allows for accepting the order, and for handing the bag to its carrier
///     and to its recipient.
@Validated
@ConfigurationProperties("yike.store")
public record StoreSettings(
        @DefaultValue("CNY") @Pattern(regexp = "[A-Z]{3}") String currency,
        @DefaultValue("60s") Duration answerWithin,
        @DefaultValue("60m") Duration longestPromise,
        @DefaultValue("10m") Duration windowLead,
        @DefaultValue("300s") Duration courierWhenSilent,
        @DefaultValue("60s") Duration supplyValidFor,
        @DefaultValue("7d") Duration countValidFor,
        @DefaultValue("5000") @Min(1) @Max(10_000) int importBatch,
        @DefaultValue("67108864") @Min(1024) long importBytes,
        @DefaultValue("true") boolean needsCourier,
        @DefaultValue("10m") Duration lastStoreWait,
        @Nullable Boolean closeOnHolidays,
        @DefaultValue("4m") Duration answerAlertWithin,
        @DefaultValue("90s") Duration handOverTime) {

    /// Chinese shops trade on public holidays.
    public boolean closesOnHolidaysIn(CityFacts city) {
        return closeOnHolidays == null ? !city.country().equals("CN") : closeOnHolidays;
    }
}
