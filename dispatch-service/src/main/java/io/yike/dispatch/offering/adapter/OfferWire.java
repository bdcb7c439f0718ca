package io.yike.dispatch.offering.adapter;

import io.yike.contracts.dispatch.model.CourierDeclineReasonJson;
import io.yike.contracts.dispatch.model.CourierOfferJson;
import io.yike.contracts.dispatch.model.CourierOfferStateJson;
import io.yike.contracts.dispatch.model.OfferAdditionJson;
import io.yike.contracts.dispatch.model.OfferedBesideJson;
import io.yike.dispatch.delivering.RideDistances;
import io.yike.dispatch.delivering.domain.Delivery;
import io.yike.dispatch.delivering.wire.DeliveryWire;
import io.yike.dispatch.offering.domain.CourierOffer;
import io.yike.dispatch.offering.domain.CourierOffer.BundledDelivery;
import io.yike.dispatch.offering.domain.CourierOffer.DeclineReason;
import io.yike.dispatch.wire.Wire;
import io.yike.kit.wire.WireValues;
import java.time.Instant;

/// Converts offers to JSON, with the details of their delivery.
final class OfferWire {

    private OfferWire() {}

    static CourierOfferJson of(CourierOffer offer, Delivery delivery, RideDistances distances) {
        var json = new CourierOfferJson(
                        offer.id(),
                        offer.deliveryId(),
                        delivery.order().orderId(),
                        offer.courierId(),
                        CourierOfferStateJson.fromValue(WireValues.wireValue(offer.state())),
                        offer.attempt(),
                        delivery.order().storeId(),
                        Wire.point(delivery.order().pickup()),
                        Wire.point(delivery.order().dropoff()),
                        WireValues.time(delivery.bag().readyAt()),
                        WireValues.time(delivery.order().promiseAt()),
                        WireValues.time(offer.pickupEta()),
                        WireValues.time(offer.dropoffEta()),
                        WireValues.time(offer.offeredAt()),
                        WireValues.time(offer.expiresAt()))
                .pay(Wire.money(offer.pay()))
                .rideMetres(distances.wholeMetres(delivery.order()))
                .addedSeconds(offer.added().toSeconds())
                .collect(DeliveryWire.amountDue(delivery.order()))
                .keptOpen(offer.keptOpen() ? Boolean.TRUE : null)
                .load(DeliveryWire.load(delivery.order().load()));
        if (!offer.beside().isEmpty()) {
            json.addition(new OfferAdditionJson(
                    offer.beside().stream().map(OfferWire::beside).toList()));
        }
        DeclineReason reason = offer.reason();
        if (reason != null) {
            json.reason(CourierDeclineReasonJson.fromValue(WireValues.wireValue(reason)));
        }
        Instant answeredAt = offer.answeredAt();
        if (answeredAt != null) {
            json.answeredAt(WireValues.time(answeredAt));
        }
        return json;
    }

    private static OfferedBesideJson beside(BundledDelivery beside) {
        OfferedBesideJson json = new OfferedBesideJson(beside.deliveryId(), WireValues.time(beside.dropoffEta()));
        Instant pickupEta = beside.pickupEta();
        return pickupEta == null ? json : json.pickupEta(WireValues.time(pickupEta));
    }
}
