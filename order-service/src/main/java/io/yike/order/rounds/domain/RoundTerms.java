package io.yike.order.rounds.domain;

import io.yike.order.quoting.domain.Window;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What a store offers in a round. Only its times, and a meal's menu and portions, can change.
///
/// @param place where pickup orders are handed out; null for the store
/// @param point the location of that place
/// @param programmeId the programme whose members alone can join; null if anyone can
/// @param opensToAllAt until then, only members with `first` can join; null for no head start
/// @param ordersPerResident how many places one resident may take; null for rounds of earlier releases
/// @param atPoint null unless the round is handed out at a pickup point
/// @param meal null for a group buy
public record RoundTerms(
        UUID storeId,
        String storeName,
        String title,
        List<Item> items,
        Instant closesAt,
        Window window,
        int fewestOrders,
        int mostOrders,
        @Nullable String place,
        Coordinate point,
        @Nullable UUID programmeId,
        @Nullable Instant opensToAllAt,
        @Nullable Integer ordersPerResident,
        SecondNames secondNames,
        @Nullable AtPoint atPoint,
        @Nullable Meal meal) {

    /// The least time that a store has between the close and the window.
    public static final Duration PACKING_TIME = Duration.ofHours(2);

    public RoundTerms {
        items = List.copyOf(items);
    }

    /// An item of the round.
    ///
    /// @param name the store's name for it, because the names in order lines are the buyers' own text
    public record Item(String sku, String name, @Nullable String secondName) {}

    /// The round's pickup point, with the organiser's share as it was when the round opened.
    public record AtPoint(UUID id, int shareBasisPoints) {}

    /// The round's texts in a second language, each null if there is none.
    public record SecondNames(
            @Nullable String storeName,
            @Nullable String title,
            @Nullable String place) {}

    public RoundTerms withTimes(Instant nextClose, Window nextWindow) {
        return new RoundTerms(
                storeId,
                storeName,
                title,
                items,
                nextClose,
                nextWindow,
                fewestOrders,
                mostOrders,
                place,
                point,
                programmeId,
                opensToAllAt,
                ordersPerResident,
                secondNames,
                atPoint,
                meal);
    }

    public @Nullable UUID pickupPointId() {
        return atPoint == null ? null : atPoint.id();
    }

    public boolean isOpenToAll(Instant now) {
        return opensToAllAt == null || !now.isBefore(opensToAllAt);
    }

    public Optional<Item> findItem(String sku) {
        return items.stream().filter(item -> item.sku().equals(sku)).findFirst();
    }
}
