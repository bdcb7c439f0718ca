package io.yike.store.ranking;

import io.yike.travel.Coordinate;
import io.yike.travel.Mode;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What is asked of the stores.
///
/// @param needs by SKU
/// @param window null for as soon as possible
/// @param longestPromise a store that needs longer is passed over
/// @param asked stores that had the order already, with how that ended
/// @param quotedStoreId the store whose prices the buyer was quoted, which is not skipped for raising them
public record Wanted(
        Fulfilment fulfilment,
        SortedMap<String, Need> needs,
        Coordinate destination,
        @Nullable Window window,
        Instant now,
        Duration longestPromise,
        Map<UUID, PassedOver> asked,
        @Nullable UUID quotedStoreId,
        Terms terms) {

    public Wanted {
        needs = Collections.unmodifiableSortedMap(new TreeMap<>(needs));
        asked = Map.copyOf(asked);
    }

    public Wanted(
            Fulfilment fulfilment,
            SortedMap<String, Need> needs,
            Coordinate destination,
            @Nullable Window window,
            Instant now,
            Duration longestPromise,
            Map<UUID, PassedOver> asked) {
        this(fulfilment, needs, destination, window, now, longestPromise, asked, null, Terms.UNKNOWN);
    }

    /// What the order may buy, and how it is paid.
    ///
    /// @param includeKept whether it belongs to a round or a programme
    /// @param paidAtHandOver whether the buyer pays in cash or by card on receiving it
    public record Terms(boolean includeKept, boolean paidAtHandOver) {

        /// For the catalogue, where there is no order yet.
        public static final Terms UNKNOWN = new Terms(false, false);

        boolean allows(ShelfItem item) {
            return includeKept || !item.kept();
        }
    }

    /// Whether a machine can take the order. It takes no money, and any piece may jam.
    boolean suitsUnattended() {
        return !terms.paidAtHandOver() && needs.values().stream().allMatch(need -> need.required() == 0);
    }

    /// A courier rides to the door; a buyer walks to the store.
    Mode mode() {
        return switch (fulfilment) {
            case DELIVERY -> Mode.RIDING;
            case PICKUP -> Mode.WALKING;
        };
    }

    public enum Fulfilment {
        DELIVERY,
        PICKUP
    }

    /// When the buyer wants it.
    public record Window(Instant start, Instant end) {

        public Window {
            if (!start.isBefore(end)) {
                throw new IllegalArgumentException("A window must start before it ends");
            }
        }
    }
}
