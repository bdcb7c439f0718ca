package io.yike.recycling.pickups.adapter;

import io.yike.contracts.common.model.GeoPointJson;
import io.yike.contracts.recycling.model.PickupQuoteJson;
import io.yike.contracts.recycling.model.PickupSettlementJson;
import io.yike.contracts.recycling.model.PickupSlotListJson;
import io.yike.contracts.recycling.model.PickupWishJson;
import io.yike.contracts.recycling.model.RecyclingPickupJson;
import io.yike.kit.wire.WireValues;
import io.yike.payments.paidfirst.CheckoutRefunds;
import io.yike.payments.paidfirst.RefundTotals;
import io.yike.payments.steps.Payments;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.payments.ProviderPayment;
import io.yike.recycling.pickups.PickupCharges;
import io.yike.recycling.pickups.Pickups;
import io.yike.recycling.pickups.SuitableSlots;
import io.yike.recycling.pickups.domain.Actor;
import io.yike.recycling.pickups.domain.Charges;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupNeeds;
import io.yike.recycling.pickups.domain.Quote;
import io.yike.recycling.pickups.wire.PickupWire;
import io.yike.recycling.wire.Wire;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Maps pickups to their API type, with their payments, settlements and links.
@Component
class PickupViews {

    private final SuitableSlots suitableSlots;
    private final Pickups pickups;
    private final PickupCharges charges;
    private final Payments<ProviderPayment> payments;
    private final CheckoutRefunds checkoutRefunds;
    private final RecyclingSettings settings;

    PickupViews(
            SuitableSlots suitableSlots,
            Pickups pickups,
            PickupCharges charges,
            Payments<ProviderPayment> payments,
            CheckoutRefunds checkoutRefunds,
            RecyclingSettings settings) {
        this.suitableSlots = suitableSlots;
        this.pickups = pickups;
        this.charges = charges;
        this.payments = payments;
        this.checkoutRefunds = checkoutRefunds;
        this.settings = settings;
    }

    RecyclingPickupJson json(Pickup pickup) {
        return json(List.of(pickup)).getFirst();
    }

    List<RecyclingPickupJson> json(List<Pickup> listed) {
        List<UUID> ids = listed.stream().map(Pickup::id).toList();
        Map<UUID, List<ProviderPayment>> paymentsByPickup = payments.list(ids);
        Map<UUID, RefundTotals> refunds = checkoutRefunds.totals(paymentsByPickup.values().stream()
                .flatMap(List::stream)
                .filter(ProviderPayment::isCheckout)
                .map(ProviderPayment::id)
                .toList());
        Map<UUID, Charges> chargesByPickup = charges.of(ids);
        Map<UUID, Pickups.Links> linksByPickup = pickups.links(ids);
        return listed.stream()
                .map(pickup -> {
                    Pickups.Links links = Objects.requireNonNull(linksByPickup.get(pickup.id()));
                    Charges charged = chargesByPickup.get(pickup.id());
                    return PickupWire.json(
                                    pickup,
                                    paymentsByPickup.getOrDefault(pickup.id(), List.of()),
                                    refunds,
                                    settings.pickups().rules())
                            .replacedByPickupId(links.replacedById())
                            .crewId(links.crewId())
                            .settlement(charged == null ? null : json(charged));
                })
                .toList();
    }

    /// Maps a quote, with the slots in which it cannot be booked.
    PickupQuoteJson json(Quote quote, PickupWishJson request) {
        GeoPointJson place = request.getPlace();
        var unserved = suitableSlots.unserved(new PickupNeeds(
                quote.lines(), request.getStanding().getAssisted(), place == null ? null : Wire.coordinate(place)));
        return PickupWire.json(quote)
                .slotsWithoutCrew(unserved.slotIds())
                .refusal(unserved.refusal().map(WireValues::wireValue).orElse(null));
    }

    PickupSlotListJson slotsFor(Pickup pickup, Actor actor) {
        var slots = suitableSlots.listFor(pickup, actor);
        return new PickupSlotListJson(slots.map(slot -> PickupWire.json(
                        slot, settings.pickups().lead(), settings.pickups().rules())))
                .truncated(slots.truncated());
    }

    private static PickupSettlementJson json(Charges charged) {
        return new PickupSettlementJson(
                Wire.money(charged.total()),
                Wire.money(charged.cash()),
                Wire.money(charged.refunded()),
                charged.isRefundPending(),
                Wire.money(charged.tradeIn()));
    }
}
