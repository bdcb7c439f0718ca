package io.yike.order.programmes.domain;

import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import io.yike.payments.Money;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What an office subsidises or rations, where and when.
///
/// @param platformId the office, which pays the subsidies
/// @param until the last day; null for no end
/// @param weekdays the days on which it applies; empty for every day
public record Programme(
        UUID id,
        UUID platformId,
        BilingualName names,
        List<UUID> storeIds,
        LocalDate from,
        @Nullable LocalDate until,
        RenewalPeriod period,
        List<DayOfWeek> weekdays,
        List<Good> goods,
        long version,
        Instant createdAt)
        implements Named {

    public Programme {
        storeIds = List.copyOf(storeIds);
        weekdays = List.copyOf(weekdays);
        goods = List.copyOf(goods);
    }

    /// An item of the programme.
    ///
    /// @param mostPieces the maximum quantity per household and period; null for no limit
    /// @param priceAtMost the maximum price of one piece; null for no ceiling
    public record Good(
            String sku,
            @Nullable String name,
            @Nullable String secondName,
            @Nullable Integer mostPieces,
            @Nullable Money priceAtMost) {}

    public List<String> skus() {
        return goods.stream().map(Good::sku).toList();
    }

    public Optional<Good> findGood(String sku) {
        return goods.stream().filter(good -> good.sku().equals(sku)).findFirst();
    }

    public boolean runsOn(LocalDate day) {
        return !day.isBefore(from) && (until == null || !day.isAfter(until));
    }

    /// Whether it runs on that day, and that is one of its weekdays.
    public boolean appliesOn(LocalDate day) {
        return runsOn(day) && (weekdays.isEmpty() || weekdays.contains(day.getDayOfWeek()));
    }

    /// Returns why the store cannot hand over goods of this programme on that day, or null if it can.
    public @Nullable ProgrammeRefusal refusal(UUID storeId, LocalDate day) {
        if (!storeIds.contains(storeId)) {
            return new ProgrammeRefusal(ProgrammeRefusal.Rule.STORE_NOT_IN_PROGRAMME, "programmeId");
        }
        return appliesOn(day) ? null : new ProgrammeRefusal(ProgrammeRefusal.Rule.PROGRAMME_NOT_RUNNING, "programmeId");
    }
}
