package io.yike.dispatch.wire;

import io.yike.contracts.dispatch.model.CourierDeclineReasonJson;
import io.yike.contracts.dispatch.model.CourierOfferJson;
import io.yike.contracts.dispatch.model.CourierOfferStateJson;
import io.yike.contracts.dispatch.model.OfferAdditionJson;
import io.yike.contracts.dispatch.model.OfferedBesideJson;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.offering.domain.CourierOffer;
import io.yike.dispatch.offering.domain.CourierOffer.Beside;
import io.yike.dispatch.offering.domain.CourierOffer.DeclineReason;
import io.yike.kit.wire.WireValues;
import java.time.Instant;

/// Offers as answers carry them, with what is known of the delivery.
public final class OfferWire {

    private OfferWire() {}

    public static CourierOfferJson of(CourierOffer offer, Delivery delivery) {
        var answer = new CourierOfferJson(
                        offer.id(),
                        offer.deliveryId(),
                        delivery.errand().orderId(),
                        offer.courierId(),
                        CourierOfferStateJson.fromValue(WireValues.word(offer.state())),
                        offer.attempt(),
                        delivery.errand().storeId(),
                        Wire.point(delivery.errand().pickup()),
                        Wire.point(delivery.errand().dropoff()),
                        WireValues.time(delivery.bag().readyAt()),
                        WireValues.time(delivery.errand().promiseAt()),
                        WireValues.time(offer.pickupEta()),
                        WireValues.time(offer.dropoffEta()),
                        WireValues.time(offer.offeredAt()),
                        WireValues.time(offer.expiresAt()))
                .pay(Wire.money(offer.pay()))
                .addedSeconds(offer.added().toSeconds())
                .load(DeliveryWire.load(delivery.errand().load()));
        if (!offer.beside().isEmpty()) {
            answer.addition(new OfferAdditionJson(
                    offer.beside().stream().map(OfferWire::beside).toList()));
        }
        DeclineReason reason = offer.reason();
        if (reason != null) {
            answer.reason(CourierDeclineReasonJson.fromValue(WireValues.word(reason)));
        }
        Instant answeredAt = offer.answeredAt();
        if (answeredAt != null) {
            answer.answeredAt(WireValues.time(answeredAt));
        }
        return answer;
    }

    private static OfferedBesideJson beside(Beside beside) {
        OfferedBesideJson answer = new OfferedBesideJson(beside.deliveryId(), WireValues.time(beside.dropoffEta()));
        Instant pickupEta = beside.pickupEta();
        return pickupEta == null ? answer : answer.pickupEta(WireValues.time(pickupEta));
    }
}
