package io.yike.local.city;

import io.yike.contracts.booking.model.CellCodeJson;
import io.yike.contracts.booking.model.CellOpeningJson;
import io.yike.contracts.booking.model.OpeningTryJson;
import io.yike.contracts.dispatch.model.DeliveryCellJson;
import io.yike.contracts.dispatch.model.DeliveryJson;
import io.yike.contracts.dispatch.model.HandOverCodeJson;
import io.yike.contracts.order.model.CollectRequestJson;
import io.yike.contracts.order.model.OrderJson;
import io.yike.contracts.order.model.PickupCodeJson;
import io.yike.local.city.api.Answer;
import io.yike.local.city.api.Answer.Given;
import io.yike.local.city.api.Answer.Refused;
import io.yike.local.city.api.ApiClient;
import io.yike.local.city.district.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// The people who ordered: they come to the shop, or to the door when the courier rings, and show their code.
///
/// They know their codes from the platform through which they ordered. Whoever buys for themselves, as a visitor who is
/// a resident, opens the door too: an operator knows their codes.
final class Visitors {

    private static final double NOT_AT_HOME = 0.012;
    private static final double NO_CODE_AT_HAND = 0.04;
    private static final Duration WALK = Duration.ofMinutes(2);
    private static final Set<String> TOO_EARLY = Set.of("not_accepted_yet", "not_ready");
    private static final Duration SHOWN_AGAIN = Duration.ofSeconds(1);
    private static final int MOST_SHOWN = 60;

    private final Town town;
    private final Supplier<Sharing> sharing;
    private final SeededRandom dice;
    private final Set<UUID> waiting = ConcurrentHashMap.newKeySet();

    /// @param sharing is asked for only when a bag goes into the locker
    Visitors(Town town, Supplier<Sharing> sharing) {
        this.town = town;
        this.sharing = sharing;
        this.dice = SeededRandom.of(town.district().seed(), "doors");
    }

    /// Somebody waits behind the door for this order and will open.
    void waitFor(UUID orderId) {
        waiting.add(orderId);
    }

    /// Somebody walks to the shop and shows the pickup code, which the shop enters.
    void comeFor(UUID orderId, ApiClient till) {
        if (!town.patience().wait(town.pace().of(WALK))) {
            return;
        }
        for (var buyer : buyers(till)) {
            var answer = onceReady(() -> buyer.get("/v1/orders/" + orderId + "/pickup-code", PickupCodeJson.class));
            if (answer instanceof Given<PickupCodeJson>(var code, var _)) {
                onceReady(() -> till.post(
                        "/v1/orders/" + orderId + "/collect", new CollectRequestJson(code.getCode()), OrderJson.class));
                return;
            }
        }
    }

    /// One of them knows the code of any order.
    private List<ApiClient> buyers(ApiClient till) {
        return List.of(town.platform(), town.smallPlatform(), till, town.operator());
    }

    /// The shop has said that it is ready, which may not have come round yet.
    private <T> Answer<T> onceReady(Supplier<Answer<T>> question) {
        var answer = question.get();
        for (int tried = 1;
                tried < MOST_SHOWN
                        && answer instanceof Refused<T> refused
                        && TOO_EARLY.contains(refused.code())
                        && town.patience().wait(SHOWN_AGAIN);
                tried++) {
            answer = question.get();
        }
        return answer;
    }

    /// What the courier finds at the door.
    ///
    /// @param till of the store, which tells whoever ordered at its counter the code
    Door ring(DeliveryJson delivery, ApiClient till) {
        boolean away = dice.hits(NOT_AT_HOME);
        boolean codeless = dice.hits(NO_CODE_AT_HAND);
        boolean expected = waiting.remove(delivery.getOrderId());
        if (away && !expected) {
            return new Door.Nobody();
        }
        if (codeless && !expected) {
            return new Door.NoCode();
        }
        var code = code(delivery.getDeliveryId(), till);
        if (code.isEmpty()) {
            return new Door.NoCode();
        }
        return new Door.Code(code.get());
    }

    /// The courier puts the bag into its cell, and whoever ordered it collects it, each with their own code.
    ///
    /// @return whether the cell opened for the courier
    boolean stow(DeliveryCellJson cell) {
        String code = cell.getCode();
        if (code == null || !opened(code)) {
            return false;
        }
        for (var buyer : List.of(town.platform(), town.smallPlatform())) {
            if (buyer.get("/v1/cell-holds/" + cell.getHoldId() + "/code", CellCodeJson.class)
                    instanceof Given<CellCodeJson>(var collect, var _)) {
                opened(collect.getCode());
                break;
            }
        }
        return true;
    }

    private boolean opened(String code) {
        var shared = sharing.get();
        return shared.keypad()
                        .post(
                                "/v1/facilities/" + shared.houseId() + "/cell-openings",
                                "keypad-" + UUID.randomUUID(),
                                new OpeningTryJson(code),
                                CellOpeningJson.class)
                instanceof Given<CellOpeningJson>;
    }

    private Optional<String> code(UUID deliveryId, ApiClient till) {
        for (var buyer : buyers(till)) {
            if (buyer.get("/v1/deliveries/" + deliveryId + "/recipient-code", HandOverCodeJson.class)
                    instanceof Given<HandOverCodeJson>(var code, var _)) {
                return Optional.of(code.getCode());
            }
        }
        return Optional.empty();
    }

    /// Who opens.
    sealed interface Door {
        record Code(String code) implements Door {}

        /// Somebody who has no code at hand.
        record NoCode() implements Door {}

        record Nobody() implements Door {}
    }
}
