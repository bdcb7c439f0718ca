package io.yike.platformtests.model;

import static io.yike.platformtests.model.Sale.amount;
import static io.yike.platformtests.model.Sale.sku;
import static java.time.temporal.ChronoUnit.MINUTES;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.platformtests.model.District.Round;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// An order that was taken fails only for a cause that arose later and could not be repaired in time.
record FulfilmentPromise(District district, Sale sale) {

    /// The longest time to answer, pack and deliver in the district.
    private static final Duration WORK = Duration.ofMinutes(12);

    /// The longest time before its window at which an order is offered.
    private static final Duration LEAD = WORK.plusMinutes(10);

    void check() {
        assertThat(hasCause())
                .withFailMessage("%s failed without a cause that arose after it was taken", sale)
                .isTrue();
        if (sale.is("unfulfilled") && !sale.seen.has("onlyStoreId")) {
            assertThat(Stream.of(district.grocer, district.kiosk).filter(this::couldTakeOver))
                    .as("%s failed although another store could serve it", sale)
                    .isEmpty();
        }
    }

    private boolean hasCause() {
        if (!sale.cancelledBy.isEmpty()) {
            return true;
        }
        return switch (sale.text("reason")) {
            case "round_cancelled" -> district.cancelledRounds.contains(sale.text("roundId"));
            case "round_too_small" -> hasTooFewBuyers();
            case "store_silent" -> hasWaited(Duration.ofHours(2), sale.dueUntil());
            case "not_collected" ->
                hasWaited(Duration.ofHours(2), sale.dueUntil())
                        && (sale.isAtPoint()
                                ? hasCome(sale.dueUntil().plus(Duration.ofDays(1)))
                                : sale.kind == Sale.Kind.MACHINE || openMinutes() >= 120);
            case "recipient_unreachable" -> sale.wasAbsent;
            case "goods_damaged", "vehicle_broken", "bag_lost" -> sale.isDelivery("returned");
            case "no_courier" -> hasWaited(Duration.ofMinutes(20), sale.dueFrom());
            default -> sale.refusedBy.contains(sale.shop) || isDayClosed() || isPausedTooLong() || lacksGoods();
        };
    }

    private boolean hasWaited(Duration time, Instant atLeastUntil) {
        return hasCome(sale.stateSince.plus(time)) && hasCome(atLeastUntil);
    }

    /// Returns for how long the buyer could have collected the bag, by the store's hours.
    private long openMinutes() {
        return Stream.iterate(
                        sale.stateSince.truncatedTo(MINUTES), district.now()::isAfter, time -> time.plus(1, MINUTES))
                .filter(sale.shop::isWithinHoursAt)
                .count();
    }

    private boolean hasTooFewBuyers() {
        Round round = requireNonNull(district.rounds.get(sale.text("roundId")));
        long buyers = district.sales.stream()
                .filter(other -> other.text("roundId").equals(round.id()))
                .filter(other -> other.isOpen() || other.text("reason").equals("round_too_small"))
                .map(other -> other.kind == Sale.Kind.ENTERED ? other.id : other.buyer)
                .distinct()
                .count();
        return hasCome(round.closesAt()) && buyers < round.fewestBuyers();
    }

    private boolean isDayClosed() {
        return aroseLater(sale.shop.closedDays.get(LocalDate.ofInstant(sale.dueFrom(), Shop.ZONE)));
    }

    private boolean isPausedTooLong() {
        Shop.Pause pause = sale.shop.pause;
        if (pause == null
                || pause.state().equals("busy")
                || !aroseLater(pause.since())
                || !pause.lastsAt(district.now())) {
            return false;
        }
        Instant lastChance = sale.dueUntil().minus(WORK);
        return pause.until() == null ? hasCome(lastChance) : pause.lastsAt(lastChance);
    }

    /// Goods can still arrive until the order is due. Even then, an order for later only loses its short lines, if
    /// the buyer allows that.
    private boolean lacksGoods() {
        Round round = district.rounds.get(sale.text("roundId"));
        List<JsonNode> shortLines = sale.lines().stream()
                .filter(line -> aroseLater(sale.shop.shortages.get(sku(line))))
                .toList();
        boolean canBeReduced = sale.isForLater()
                && !sale.quote.has("missing")
                && shortLines.stream().allMatch(Sale::isChangeable)
                && !sale.lines().stream().allMatch(line -> sale.shop.shortages.containsKey(sku(line)));
        return hasCome(round == null ? sale.dueFrom().minus(LEAD) : round.closesAt())
                && !shortLines.isEmpty()
                && !canBeReduced;
    }

    /// Whether the store certainly has the time, the goods and the prices for an order for later.
    private boolean couldTakeOver(Shop shop) {
        return sale.isForLater()
                && !hasCome(sale.dueFrom())
                && !sale.refusedBy.contains(shop)
                && (shop.pause == null || !shop.pause.lastsAt(district.now()))
                && shop.isWithinHoursAt(sale.dueFrom().minus(LEAD))
                && shop.isWithinHoursAt(sale.dueUntil())
                && sale.lines().stream()
                        .allMatch(line -> !shop.shortages.containsKey(sku(line))
                                && requireNonNull(shop.prices.get(sku(line)))
                                                * line.path("weightGrams").asInt(1000)
                                        <= amount(line, "unitPrice") * 1000);
    }

    private boolean aroseLater(@Nullable Instant cause) {
        return cause != null && cause.isAfter(sale.placedAt());
    }

    private boolean hasCome(Instant time) {
        return !district.now().isBefore(time);
    }
}
