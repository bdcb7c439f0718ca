package io.yike.platformtests.model;

import static java.util.Objects.requireNonNull;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The model of a store: what its staff have decided and reported, and when.
final class Shop {

    static final ZoneId ZONE = ZoneId.of("Asia/Shanghai");
    static final LocalTime OPENS = LocalTime.of(7, 0);
    static final LocalTime CLOSES = LocalTime.of(22, 0);

    /// A time in which the store is `busy`, `paused` or `closed`.
    ///
    /// @param until null if the store has named no end
    record Pause(String state, Instant since, @Nullable Instant until) {
        boolean lastsAt(Instant time) {
            return until == null || until.isAfter(time);
        }
    }

    record Special(long price, Instant until) {}

    final String id;
    final Map<String, Object> profile;
    /// The regular prices.
    final Map<String, Long> prices = new TreeMap<>();

    final Map<String, Special> specials = new TreeMap<>();

    /// When each item was last reported as short, unless it has been restocked since.
    final Map<String, Instant> shortages = new TreeMap<>();

    /// When each holiday was entered.
    final Map<LocalDate, Instant> closedDays = new TreeMap<>();

    @Nullable Pause pause;

    Shop(String id, Map<String, Object> profile) {
        this.id = id;
        this.profile = profile;
    }

    String party() {
        return "store:" + id;
    }

    String path() {
        return "/v1/stores/" + id;
    }

    Object point() {
        return requireNonNull(profile.get("point"));
    }

    long priceAt(String sku, Instant time) {
        Special special = specials.get(sku);
        return special != null && time.isBefore(special.until()) ? special.price() : requireNonNull(prices.get(sku));
    }

    boolean isClosedOnDayOf(Instant time) {
        return closedDays.containsKey(LocalDate.ofInstant(time, ZONE));
    }

    boolean isWithinHoursAt(Instant time) {
        LocalTime local = LocalTime.ofInstant(time, ZONE);
        return !isClosedOnDayOf(time) && !local.isBefore(OPENS) && local.isBefore(CLOSES);
    }

    static Map<String, Object> hours(Set<LocalDate> closedDays) {
        var weekly = Stream.of(DayOfWeek.values())
                .map(day -> Map.of(
                        "day",
                        day.name().toLowerCase(Locale.ROOT),
                        "opens",
                        OPENS.toString(),
                        "closes",
                        CLOSES.toString()));
        var exceptions = closedDays.stream().map(day -> Map.of("date", day, "openings", List.of()));
        return Map.of("weekly", weekly.toList(), "exceptions", exceptions.toList());
    }

    @Override
    public String toString() {
        return String.valueOf(profile.get("name"));
    }
}
