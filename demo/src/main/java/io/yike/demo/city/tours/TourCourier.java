package io.yike.demo.city.tours;

import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.dispatch.model.CourierDeclineReasonJson;
import io.yike.contracts.dispatch.model.CourierOfferDeclineJson;
import io.yike.contracts.dispatch.model.CourierOfferJson;
import io.yike.contracts.dispatch.model.DeliveryJson;
import io.yike.contracts.dispatch.model.DeliveryStateJson;
import io.yike.contracts.dispatch.model.HandOverCodeJson;
import io.yike.contracts.dispatch.model.HandOverJson;
import io.yike.contracts.dispatch.model.HandOverProofJson;
import io.yike.contracts.dispatch.model.NextTaskJson;
import io.yike.contracts.dispatch.model.PickUpJson;
import io.yike.contracts.dispatch.model.PositionReportJson;
import io.yike.contracts.dispatch.model.ReportedPositionJson;
import io.yike.contracts.dispatch.model.WithdrawalJson;
import io.yike.contracts.dispatch.model.WithdrawalReasonJson;
import io.yike.demo.city.Players;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiClient;
import io.yike.travel.Coordinate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/// The courier that a visitor plays. The tour moves her, and can act for her with her fleet's client.
public final class TourCourier {

    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);

    /// The number of positions from the store to the door. The tour reports one per second.
    private static final int POSITIONS_PER_RIDE = 8;

    private final Town town;
    private final UUID id;
    private final ApiClient client;
    private final Coordinate store;
    private volatile Coordinate place;
    private Instant reportedAt = Instant.EPOCH;
    private int positionsRidden;

    public TourCourier(Town town, UUID id) {
        this.town = town;
        this.id = id;
        this.client = town.fleetClientOf(Players.rider(town.district()));
        this.store = Players.shop(town.district()).address().point();
        this.place = store;
    }

    Coordinate place() {
        return place;
    }

    boolean has(DeliveryJson delivery) {
        return id.equals(delivery.getCourierId());
    }

    /// Puts her on shift at the store, unless she has an offer or a delivery.
    ///
    /// @return whether she needs work
    public boolean reportForWork() {
        client.post(path("/shift/start"), Map.of(), JsonNode.class).get();
        var task = nextTask();
        boolean isFree = task.getOffer() == null && task.getDelivery() == null;
        if (isFree) {
            moveTo(store);
        }
        return isFree;
    }

    /// The codes of her delivery, which the store and the recipient would show her; empty if she has none.
    public List<String> codes() {
        var delivery = nextTask().getDelivery();
        return delivery == null ? List.of() : List.of(bagCode(delivery), recipientCode(delivery));
    }

    /// Takes one step towards waiting at the store without a delivery.
    ///
    /// @return whether she waits there now
    boolean getReady() {
        positionsRidden = 0;
        client.post(path("/shift/start"), Map.of(), JsonNode.class).get();
        var task = nextTask();
        var offer = task.getOffer();
        var delivery = task.getDelivery();
        if (offer != null) {
            decline(offer);
        } else if (delivery != null) {
            finish(delivery);
        } else {
            moveTo(store);
            return true;
        }
        return false;
    }

    /// Gives up a delivery that she has not picked up, and ends one that she has. The simulation of her may do the same
    /// at the same time, so refusals are ignored.
    private void finish(DeliveryJson delivery) {
        switch (delivery.getState()) {
            case ASSIGNED, AT_PICKUP ->
                client.post(path(delivery, "withdraw"), new WithdrawalJson(WithdrawalReasonJson.OTHER), JsonNode.class);
            case PICKED_UP -> client.post(path(delivery, "arrive-at-dropoff"), Map.of(), JsonNode.class);
            case AT_DROPOFF -> handOver(delivery);
            case RETURNING -> town.operator().post(path(delivery, "return"), Map.of(), JsonNode.class);
            default -> {}
        }
    }

    /// Returns her open offer for the order. While the tour is watched, she declines offers for other orders.
    Optional<CourierOfferJson> offerFor(@Nullable UUID orderId, boolean isWatched) {
        var offer = nextTask().getOffer();
        if (offer != null && !offer.getOrderId().equals(orderId)) {
            if (isWatched) {
                decline(offer);
            }
            return Optional.empty();
        }
        return Optional.ofNullable(offer);
    }

    private NextTaskJson nextTask() {
        return client.get(path("/next-task"), NextTaskJson.class).get();
    }

    private void decline(CourierOfferJson offer) {
        client.post(
                "/v1/courier-offers/" + offer.getOfferId() + "/decline",
                new CourierOfferDeclineJson(CourierDeclineReasonJson.TOO_FAR),
                JsonNode.class);
    }

    void accept(CourierOfferJson offer) {
        client.post("/v1/courier-offers/" + offer.getOfferId() + "/accept", Map.of(), JsonNode.class)
                .get();
    }

    void arriveAtStore(DeliveryJson delivery) {
        if (delivery.getState() == DeliveryStateJson.ASSIGNED) {
            moveTo(coordinate(delivery.getPickup()));
            act(delivery, "arrive-at-pickup", Map.of());
        }
    }

    void pickUp(DeliveryJson delivery) {
        act(delivery, "pick-up", new PickUpJson(bagCode(delivery)));
    }

    /// Rides the next stretch, and reports her arrival after the last.
    void ride(DeliveryJson delivery) {
        var door = delivery.getDropoff();
        if (door != null && positionsRidden < POSITIONS_PER_RIDE) {
            var route = town.district().streets().between(coordinate(delivery.getPickup()), coordinate(door));
            positionsRidden++;
            moveTo(route.after(route.metres() * positionsRidden / POSITIONS_PER_RIDE));
        } else {
            act(delivery, "arrive-at-dropoff", Map.of());
        }
    }

    void handOver(DeliveryJson delivery) {
        act(
                delivery,
                "hand-over",
                new HandOverJson(HandOverProofJson.RECIPIENT_CODE)
                        .recipientCode(recipientCode(delivery))
                        .collected(delivery.getCollect())
                        .ageChecked(Boolean.TRUE.equals(delivery.getAgeRestricted()) ? true : null));
    }

    String bagCode(DeliveryJson delivery) {
        return code(delivery, "bag-code");
    }

    String recipientCode(DeliveryJson delivery) {
        return code(delivery, "recipient-code");
    }

    private String code(DeliveryJson delivery, String name) {
        return town.operator()
                .get(path(delivery, name), HandOverCodeJson.class)
                .get()
                .getCode();
    }

    /// Repeats her position, because dispatch-service takes a delivery away from a courier who reports none.
    void stayInContact() {
        if (reportedAt.plus(REPORT_INTERVAL).isBefore(town.clock().instant())) {
            moveTo(place);
        }
    }

    private void moveTo(Coordinate next) {
        place = next;
        reportedAt = town.clock().instant();
        var position = new ReportedPositionJson(
                new GeoPointJson(next.latitude(), next.longitude()), reportedAt.atOffset(ZoneOffset.UTC));
        client.post(path("/positions"), new PositionReportJson(List.of(position)), JsonNode.class);
    }

    private void act(DeliveryJson delivery, String action, Object body) {
        client.post(path(delivery, action), body, JsonNode.class).get();
    }

    private static Coordinate coordinate(GeoPointJson point) {
        return new Coordinate(point.getLat(), point.getLng());
    }

    private static String path(DeliveryJson delivery, String rest) {
        return "/v1/deliveries/" + delivery.getDeliveryId() + "/" + rest;
    }

    private String path(String rest) {
        return "/v1/couriers/" + id + rest;
    }
}
