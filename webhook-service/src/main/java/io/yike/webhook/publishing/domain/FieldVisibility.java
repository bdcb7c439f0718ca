package io.yike.webhook.publishing.domain;

import static io.yike.webhook.publishing.domain.Visibility.BUYER;
import static io.yike.webhook.publishing.domain.Visibility.CARRIER;
import static io.yike.webhook.publishing.domain.Visibility.OFFICE;
import static io.yike.webhook.publishing.domain.Visibility.STORE;
import static io.yike.webhook.publishing.domain.Visibility.WHOLE;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Decides by name which parties see each field of an event's data, at any depth. An unlisted field is hidden from all
/// parties, so a new field must be added here before any party sees it.
public final class FieldVisibility {

    private static final Map<String, Set<Visibility>> VISIBLE_TO = new HashMap<>();

    static {
        // Ids of the event's subject and of the parties involved.
        allow(
                EnumSet.allOf(Visibility.class),
                "orderId refundId deliveryId offerId incidentId endpointId party platformId storeId storeName storeSecondName storePoint courierId fleetId "
                        + "bookingId facilityId resourceId");
        // The order's items, and what the buyer pays for them.
        allow(
                EnumSet.allOf(Visibility.class),
                "number ageRestricted unattended incomplete kind fulfilment pricedBy lines line sku quantity weightGrams weighed unitPrice substitution substituteFor substituteSkus outcome goodsTotal deliveryFee total amount currency");
        allow(
                EnumSet.of(WHOLE, BUYER, STORE),
                "secondName picture photoId taxRate storeSku unlisted ageCheck needsNoLicence");
        // Outcomes, times and reasons.
        allow(
                EnumSet.allOf(Visibility.class),
                "at actor attempt automatic decision fault from proof reason acceptedAt authorisedAt cancelledAt completedAt disabledAt expiresAt failingSince offeredAt placedAt readyAt refundedAt returnedAt unfulfilledAt changedAt");
        // Estimates, promises and time windows.
        allow(
                EnumSet.allOf(Visibility.class),
                "dropoffEta pickupEta promiseAt routeUntil unreachable window start end");
        // Nested fields of places and of payment at the door. They are visible only if their parent field is.
        allow(EnumSet.allOf(Visibility.class), "lat lng method");
        // The buyer's identity, address and payment.
        allow(
                EnumSet.of(WHOLE, BUYER),
                "quoteId quotedStoreId pricedAtStoreId seenAtStoreId destination toLocker paymentMethod storePriceAtMost defaultStorePriceAtMost");
        allow(EnumSet.of(WHOLE, BUYER, OFFICE), "residentId fee refunded");
        allow(EnumSet.allOf(Visibility.class), "byHand");
        // A platform's own reference. A resident has the same visibility, so EventSchemas adds it by party.
        allow(EnumSet.noneOf(Visibility.class), "reference");
        // Where a pickup order is collected.
        allow(EnumSet.allOf(Visibility.class), "placeName placeSecondName");
        // Who delivers, and whether another store could still take the order.
        allow(EnumSet.allOf(Visibility.class), "ownDelivery handledBy lastStore postponed");
        // Corrections, second trips, and when a packed order cannot be collected.
        allow(EnumSet.allOf(Visibility.class), "to secondTrip previousDeliveryId closedPeriods");
        // A resident's own waiting list entries, applications, refund claims and pickups.
        allow(EnumSet.of(WHOLE), "waitingId applicationId claimId byOperator");
        // Changes of a party's own account.
        allow(EnumSet.of(WHOLE), "journalId day");
        // Whether a booking repeats a step of its series.
        allow(EnumSet.of(WHOLE), "followsInSeries newPlace");
        // Whether a booking is a visit to a home, and who comes.
        allow(EnumSet.of(WHOLE), "visit workerName workerSecondName laterDates");
        // Recycling drop-offs and their credit.
        allow(
                EnumSet.of(WHOLE),
                "alarmId charged correctionId credit credited crewId held jobId material materialCode pickupId replacesPickupId change pointId price reasons stopId weighInId "
                        + "acceptedGrams entryId giver hash refusedGrams stream taker");
        // The load of a delivery. Couriers see it in their own app.
        allow(EnumSet.of(WHOLE), "load volumeMillilitres cold urgent");
        // City planning, and the answers to wishes.
        allow(
                EnumSet.of(WHOLE),
                "answerId category circleId grade gradingId lastSignAt outletId projectId state text title version wishId");
        // Locker cells with their location and purpose.
        allow(
                EnumSet.of(WHOLE, BUYER),
                "damageId dispensingId holdId medicineId unitId facilityName cell point purpose size use alternatives near until");
        allow(EnumSet.of(WHOLE, BUYER), "facilitySecondName");
        // Money that the courier collects at the door.
        allow(EnumSet.of(WHOLE, BUYER, CARRIER), "collect collected cardAtDoor");
        // The other candidate stores, and why they were not chosen.
        allow(
                EnumSet.of(WHOLE, BUYER),
                "candidates name distanceMetres preparationSeconds courierSeconds travelSeconds promiseSeconds verdict missing");
        allow(EnumSet.of(WHOLE, BUYER), "travelBasis roadMetres straightLineSeconds");
        // The store that is suggested for an unfulfilled order.
        allow(EnumSet.of(WHOLE, BUYER), "nextStore priceDifference");
        // The store that the buyer named.
        allow(EnumSet.of(WHOLE, BUYER), "onlyStoreId chainId");
        // The group-buy round, which a store may see. The subsidy programme behind a discount is hidden from
        // stores.
        allow(EnumSet.of(WHOLE, BUYER, OFFICE, STORE), "roundId");
        allow(EnumSet.of(WHOLE, BUYER, OFFICE, STORE), "entered meal pickupPointId");
        allow(EnumSet.of(WHOLE), "orders closedAt secondTitle");
        allow(EnumSet.of(WHOLE, BUYER, OFFICE), "programmeId");
        // What the seller pays for the delivery, and what the courier earns.
        allow(EnumSet.of(WHOLE, BUYER), "deliveryTariff");
        allow(EnumSet.of(CARRIER), "courierPay");
        // The lines for which a store gave an order up.
        allow(EnumSet.of(WHOLE, BUYER, STORE), "soldOutLines");
        // The store's own prices.
        allow(EnumSet.of(WHOLE, STORE), "storeTotal storeUnitPrice pricePerKg");
    }

    private FieldVisibility() {}

    private static void allow(Set<Visibility> visibilities, String names) {
        for (String name : names.split(" ", -1)) {
            if (VISIBLE_TO.put(name, visibilities) != null) {
                throw new IllegalStateException(name + " is listed twice");
            }
        }
    }

    /// Whether the field is listed here.
    public static boolean isListed(String name) {
        return VISIBLE_TO.containsKey(name);
    }

    static boolean isVisible(String name, Visibility visibility) {
        return VISIBLE_TO.getOrDefault(name, Set.of()).contains(visibility);
    }

    /// Returns the data without the fields that are hidden from this visibility.
    public static Map<String, Object> project(Map<String, ?> data, Visibility visibility) {
        Map<String, Object> visibleFields = new LinkedHashMap<>();
        data.forEach((name, value) -> {
            if (value != null && isVisible(name, visibility)) {
                visibleFields.put(name, value(value, visibility));
            }
        });
        return visibleFields;
    }

    private static Object value(Object value, Visibility visibility) {
        return switch (value) {
            case Map<?, ?> object -> project(withStringKeys(object), visibility);
            case List<?> list ->
                list.stream().map(item -> value(item, visibility)).toList();
            default -> value;
        };
    }

    private static Map<String, @Nullable Object> withStringKeys(Map<?, ?> object) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        object.forEach((name, value) -> fields.put(String.valueOf(name), value));
        return fields;
    }
}
