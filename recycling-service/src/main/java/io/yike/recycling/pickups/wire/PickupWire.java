package io.yike.recycling.pickups.wire;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.common.model.TimeWindowJson;
import io.yike.contracts.recycling.model.AffectedPickupJson;
import io.yike.contracts.recycling.model.CollectedQuantityJson;
import io.yike.contracts.recycling.model.PickupConditionJson;
import io.yike.contracts.recycling.model.PickupItemJson;
import io.yike.contracts.recycling.model.PickupItemKindJson;
import io.yike.contracts.recycling.model.PickupLineJson;
import io.yike.contracts.recycling.model.PickupOutcomeReportJson;
import io.yike.contracts.recycling.model.PickupPaymentJson;
import io.yike.contracts.recycling.model.PickupPaymentStateJson;
import io.yike.contracts.recycling.model.PickupQuoteJson;
import io.yike.contracts.recycling.model.PickupSlotJson;
import io.yike.contracts.recycling.model.PickupStateJson;
import io.yike.contracts.recycling.model.PickupTermsJson;
import io.yike.contracts.recycling.model.QuotedLineJson;
import io.yike.contracts.recycling.model.RecyclingPickupJson;
import io.yike.contracts.recycling.model.StandingJson;
import io.yike.contracts.recycling.model.WishedItemJson;
import io.yike.facts.PhoneNumbers;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.Stripped;
import io.yike.kit.wire.WireValues;
import io.yike.payments.Money;
import io.yike.payments.PaymentState;
import io.yike.payments.paidfirst.RefundTotals;
import io.yike.recycling.payments.ProviderPayment;
import io.yike.recycling.pickups.CrewReport;
import io.yike.recycling.pickups.OpenSlot;
import io.yike.recycling.pickups.PickupAnswer;
import io.yike.recycling.pickups.QuotePickup.RequestedItem;
import io.yike.recycling.pickups.domain.AddressDetails;
import io.yike.recycling.pickups.domain.CatalogueItem;
import io.yike.recycling.pickups.domain.Condition;
import io.yike.recycling.pickups.domain.CrewOutcome;
import io.yike.recycling.pickups.domain.ItemLocation;
import io.yike.recycling.pickups.domain.ItemLocation.Where;
import io.yike.recycling.pickups.domain.Line;
import io.yike.recycling.pickups.domain.Payment;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupRefusal;
import io.yike.recycling.pickups.domain.PickupRules;
import io.yike.recycling.pickups.domain.PickupState;
import io.yike.recycling.pickups.domain.Quote;
import io.yike.recycling.pickups.domain.Slot;
import io.yike.recycling.wire.Wire;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Converts pickups, slots and items to and from JSON, and maps their refusals to problem responses.
public final class PickupWire {

    private PickupWire() {}

    public static PickupItemJson json(CatalogueItem item) {
        return new PickupItemJson(
                        item.code(),
                        item.name(),
                        PickupItemKindJson.fromValue(WireValues.wireValue(item.kind())),
                        item.litres(),
                        item.grams(),
                        item.twoPersons(),
                        item.terms().entrySet().stream()
                                .sorted(Map.Entry.comparingByKey())
                                .map(terms -> new PickupTermsJson(
                                        PickupConditionJson.fromValue(WireValues.wireValue(terms.getKey())),
                                        Wire.money(terms.getValue().price()),
                                        Wire.money(terms.getValue().credit())))
                                .toList())
                .secondName(item.secondName())
                .picture(item.picture())
                .keywords(item.keywords())
                .retiredAt(WireValues.timeOrNull(item.retiredAt()));
    }

    public static AddressDetails addressDetails(
            @Nullable String address, @Nullable String contact, @Nullable String phone, @Nullable List<UUID> photoIds) {
        return new AddressDetails(
                address == null ? null : Stripped.text(address, "address"),
                contact == null ? null : Stripped.text(contact, "contact"),
                phone == null ? null : callable(phone),
                photoIds == null ? List.of() : photoIds);
    }

    /// Returns the phone number as it is dialled, or rejects one that no crew could call.
    private static String callable(String e164) {
        return PhoneNumbers.callable(e164)
                .orElseThrow(() -> new ProblemException(
                        Problem.malformed("phone", "malformed", "must be a phone number that can exist")));
    }

    public static ProblemException refusal(OpenSlot.SlotFault reason, String startField, String endField) {
        return switch (reason) {
            case SLOT_IN_PAST ->
                Wire.unprocessable(WireValues.wireValue(reason), "The slot must start in the future", startField);
            case SLOT_TOO_SHORT ->
                Wire.unprocessable(WireValues.wireValue(reason), "The slot must last 30 minutes to 24 hours", endField);
            case SLOT_TOO_FAR ->
                Wire.unprocessable(WireValues.wireValue(reason), "The slot is too far ahead", startField);
        };
    }

    public static PickupSlotJson json(Slot slot, Duration lead, PickupRules rules) {
        return new PickupSlotJson(
                        slot.id(), window(slot.start(), slot.end()), slot.capacity(), slot.free(), slot.closed())
                .bookableUntil(WireValues.time(slot.start().minus(lead)))
                .freeCancellationUntil(WireValues.time(slot.start().minus(rules.freeBefore())))
                .lateFeePercent(rules.lateFeePercent());
    }

    private static TimeWindowJson window(Instant start, Instant end) {
        return new TimeWindowJson(WireValues.time(start), WireValues.time(end));
    }

    public static PickupQuoteJson json(Quote quote) {
        return new PickupQuoteJson(
                quote.lines().stream()
                        .map(line -> new QuotedLineJson(
                                        line.number(),
                                        line.code(),
                                        line.name(),
                                        PickupConditionJson.fromValue(WireValues.wireValue(line.condition())),
                                        line.quantity(),
                                        Wire.money(line.price()),
                                        Wire.money(line.credit()))
                                .secondName(line.secondName())
                                .description(line.description()))
                        .toList(),
                Wire.money(quote.carrying()),
                Wire.money(quote.price()),
                Wire.money(quote.credit()),
                quote.litres(),
                quote.grams());
    }

    public static List<RequestedItem> requestedItems(List<WishedItemJson> items) {
        List<RequestedItem> requested = new ArrayList<>();
        for (WishedItemJson item : items) {
            requested.add(new RequestedItem(
                    item.getCode(),
                    WireValues.constant(Condition.class, item.getCondition().getValue()),
                    item.getQuantity(),
                    Wire.updatedText(item.getDescription(), null)));
        }
        return requested;
    }

    public static ItemLocation itemLocation(StandingJson given) {
        String note = given.getNote();
        return new ItemLocation(
                given.getFloor(),
                given.getLift(),
                WireValues.constant(Where.class, given.getWhere().getValue()),
                given.getAssisted(),
                note == null || note.isBlank() ? null : note.strip());
    }

    public static CrewReport report(PickupOutcomeReportJson report) {
        List<WishedItemJson> extras = report.getExtraItems();
        MoneyJson cash = report.getCashReceived();
        return new CrewReport(
                outcome(report),
                extras == null ? List.of() : requestedItems(extras),
                cash == null ? null : Wire.money(cash));
    }

    private static CrewOutcome outcome(PickupOutcomeReportJson report) {
        String given = report.getReason();
        Map<Integer, Integer> quantities = quantities(
                report.getCollectedQuantities(), report.getOutcome() == PickupOutcomeReportJson.OutcomeEnum.PARTLY);
        if (report.getOutcome() == PickupOutcomeReportJson.OutcomeEnum.COLLECTED) {
            return new CrewOutcome.Everything();
        }
        if (given == null) {
            throw Wire.unprocessable("reason_required", "A reason is required", "reason");
        }
        String reason = Stripped.text(given, "reason");
        List<Integer> refusedLines = report.getRefusedLines();
        return switch (report.getOutcome()) {
            case COLLECTED -> new CrewOutcome.Everything();
            case PARTLY ->
                new CrewOutcome.Part(refusedLines == null ? Set.of() : Set.copyOf(refusedLines), quantities, reason);
            case REFUSED -> new CrewOutcome.Nothing(PickupState.NotCollectedReason.REFUSED, reason);
            case NO_ACCESS -> new CrewOutcome.Nothing(PickupState.NotCollectedReason.NO_ACCESS, reason);
        };
    }

    /// Returns the collected quantities by line number.
    public static Map<Integer, Integer> quantities(@Nullable List<CollectedQuantityJson> given, boolean isPartly) {
        Map<Integer, Integer> quantities = new HashMap<>();
        for (CollectedQuantityJson each : Objects.requireNonNullElse(given, List.<CollectedQuantityJson>of())) {
            if (!isPartly) {
                throw Wire.unprocessable(
                        "quantities_need_partly", "Quantities need the outcome partly", "collectedQuantities");
            }
            if (quantities.put(each.getLine(), each.getQuantity()) != null) {
                throw Wire.unprocessable("line_unknown", "A line is listed twice", "collectedQuantities");
            }
        }
        return quantities;
    }

    /// Maps a pickup that is moved or cancelled by the city.
    ///
    /// @param target its new slot; null if it is cancelled
    public static AffectedPickupJson affected(Pickup pickup, @Nullable Slot target) {
        return new AffectedPickupJson(
                        pickup.id(),
                        window(pickup.start(), pickup.end()),
                        Wire.money(target == null ? pickup.paid() : pickup.zero()))
                .contact(pickup.addressDetails().contact())
                .address(pickup.addressDetails().address())
                .movedTo(target == null ? null : window(target.start(), target.end()));
    }

    public static Pickup pickupOrThrow(PickupAnswer answer) {
        return switch (answer) {
            case PickupAnswer.Granted(Pickup pickup) -> pickup;
            case PickupAnswer.Denied(PickupRefusal why, Integer item) -> throw refusal(why, item);
        };
    }

    public static @Nullable String reason(@Nullable String given) {
        return given == null ? null : Stripped.text(given, "reason");
    }

    /// Maps a refusal to a problem response.
    ///
    /// @param item the index of the requested item that caused the refusal, if any
    public static ProblemException refusal(PickupRefusal why, @Nullable Integer item) {
        return refusal(why, "items", item);
    }

    /// Maps a refusal of a crew's report, whose only items are the extra ones.
    public static ProblemException reportRefusal(PickupAnswer.Denied denied) {
        return refusal(denied.why(), "extraItems", denied.item());
    }

    private static ProblemException refusal(PickupRefusal why, String items, @Nullable Integer item) {
        String code = WireValues.wireValue(why);
        return switch (why) {
            case SLOT_UNKNOWN -> Wire.unprocessable(code, "No such slot", "slotId");
            case SLOT_TOO_SOON -> Wire.unprocessable(code, "The slot starts too soon or has started", "slotId");
            case SLOT_CLOSED -> Wire.conflict(code, "The slot is closed");
            case SLOT_FULL -> Wire.conflict(code, "The slot is full");
            case ITEM_UNKNOWN ->
                Wire.unprocessable(code, "The catalogue has no such item", items + "[" + item + "].code");
            case TOO_MANY_ITEMS ->
                Wire.unprocessable(code, "The pickup has too many items", items + "[" + item + "].quantity");
            case TOO_MANY_PICKUPS -> Wire.conflict(code, "The resident has too many pickups in progress");
            case RESIDENT_FORGOTTEN -> Wire.conflict(code, "The resident's data was erased");
            case HOLD_EXPIRED -> Wire.conflict(code, "The slot hold has expired");
            case PICKUP_ENDED -> Wire.conflict(code, "The pickup has ended");
            case PICKUP_NOT_BOOKED -> Wire.conflict(code, "The pickup is not booked or has already ended");
            case PAYMENT_UNDER_WAY -> Wire.conflict(code, "A payment hold is already in progress");
            case CREDIT_INSUFFICIENT -> Wire.conflict(code, "The resident's credit is less than the price");
            case PAYMENT_METHOD_NOT_OFFERED ->
                Wire.unprocessable(code, "The payment method is not available", "payment");
            case TOKEN_REQUIRED -> Wire.unprocessable(code, "A payment token is required", "token");
            case NOTHING_TO_CHANGE -> Wire.unprocessable(code, "The request changes nothing", "slotId");
            case AMEND_TOO_LATE -> Wire.conflict(code, "The pickup can no longer be changed");
            case PRICE_RISES -> Wire.conflict(code, "The price would rise above the agreed amount");
            case PICKUP_NOT_CANCELLABLE -> Wire.conflict(code, "The pickup can no longer be cancelled");
            case TERMS_CHANGED -> Wire.conflict(code, "The cancellation terms have changed");
            case SLOT_NOT_OVER -> Wire.conflict(code, "The slot is not over yet");
            case REPORT_TOO_LATE -> Wire.conflict(code, "It is too late to report a missed pickup");
            case CREW_WAS_THERE -> Wire.conflict(code, "The crew has already reported an outcome");
            case TOO_EARLY -> Wire.conflict(code, "The slot has not started");
            case LINES_REQUIRED -> Wire.unprocessable(code, "The refused lines are required", "refusedLines");
            case QUANTITY_TOO_LARGE ->
                Wire.unprocessable(
                        code, "More items than were booked; report them as extra items", "collectedQuantities");
            case CASH_INVALID ->
                Wire.unprocessable(code, "The cash must be between zero and the price", "cashReceived");
            case SLOT_TOO_FAR -> Wire.unprocessable(code, "The slot is too far ahead", "toDate");
            case PLACE_OUT_OF_REACH -> Wire.unprocessable(code, "No crew serves this place", "place");
            case NO_CREW_FOR_ITEMS -> Wire.unprocessable(code, "No crew can collect these items", "items");
            case PICKUP_TOO_LARGE -> Wire.unprocessable(code, "No vehicle can carry all these items", "items");
            case NO_CREW_IN_SLOT -> Wire.unprocessable(code, "No suitable crew works during the slot", "slotId");
            case PICKUP_NOT_ENDED -> Wire.conflict(code, "The pickup has not ended, or was never booked");
            case ALREADY_REBOOKED -> Wire.conflict(code, "The pickup was already booked again");
            case NOTHING_LEFT_BEHIND -> Wire.conflict(code, "All items were collected");
            case ADDRESS_ERASED -> Wire.conflict(code, "The pickup's address has been erased");
            case LINE_UNKNOWN -> Wire.unprocessable(code, "The pickup has no such line", "refusedLines");
            case LINES_ALL_REFUSED ->
                Wire.unprocessable(code, "If all lines are refused, use the outcome refused", "refusedLines");
        };
    }

    private static void addPaymentState(PaymentState state, RecyclingPickupJson json) {
        json.setPaymentState(PickupPaymentStateJson.fromValue(state.word()));
        switch (state) {
            case PaymentState.Refused(String reason) -> json.setPaymentRefusal(reason);
            case PaymentState.Capturing(String _, Money due) -> json.setPaymentDue(Wire.money(due));
            case PaymentState.Captured(String _, Money due) -> json.setPaymentDue(Wire.money(due));
            case PaymentState.CaptureRefused(String _, Money due, String reason) -> {
                json.setPaymentDue(Wire.money(due));
                json.setPaymentRefusal(reason);
            }
            case PaymentState.Pending _,
                    PaymentState.Authorised _,
                    PaymentState.Refunding _,
                    PaymentState.Refunded _,
                    PaymentState.Doubtful _,
                    PaymentState.Releasing _,
                    PaymentState.Released _,
                    PaymentState.NeverHeld _ -> {
                // No amount is due in these states.
            }
        }
    }

    /// Maps a pickup to its API type. A checkout payment is shown as released only once its refund has reached the
    /// payer.
    ///
    /// @param payments the pickup's provider payments
    /// @param refunds the refund totals by payment id
    public static RecyclingPickupJson json(
            Pickup pickup, List<ProviderPayment> payments, Map<UUID, RefundTotals> refunds, PickupRules rules) {
        PickupState state = pickup.state();
        RecyclingPickupJson json = new RecyclingPickupJson(
                        pickup.id(),
                        pickup.residentId(),
                        Wire.point(pickup.place()),
                        itemLocation(pickup.itemLocation()),
                        pickup.lines().stream().map(line -> line(line, state)).toList(),
                        pickup.slotId(),
                        window(pickup.start(), pickup.end()),
                        Wire.money(pickup.price()),
                        Wire.money(pickup.credit()),
                        PickupStateJson.fromValue(state.code()),
                        WireValues.time(pickup.createdAt()))
                .address(pickup.addressDetails().address())
                .contact(pickup.addressDetails().contact())
                .phone(pickup.addressDetails().phone())
                .photoIds(pickup.addressDetails().photoIds())
                .movedByCityAt(WireValues.timeOrNull(pickup.deviations().movedByCityAt()))
                .replacesPickupId(pickup.deviations().replacesId())
                .endedAt(WireValues.timeOrNull(state.endedAt()));
        pickup.payment().ifPresent(payment -> json.payment(PickupPaymentJson.fromValue(WireValues.wireValue(payment))));
        if (state instanceof PickupState.Held(Instant until)) {
            json.heldUntil(WireValues.time(until));
        }
        if (state instanceof PickupState.Booked) {
            json.changeableUntil(WireValues.time(pickup.changeableUntil(rules)));
            json.movableUntil(WireValues.time(pickup.movableUntil(rules)));
        }
        if (state.endedAt() == null) {
            json.dueAtDoor(pickup.dueAtDoor().map(Wire::money).orElse(null));
        }
        if (state instanceof PickupState.NotCollected(Payment _, var reason, Instant _)) {
            json.reason(RecyclingPickupJson.ReasonEnum.fromValue(WireValues.wireValue(reason)));
        }
        if (state instanceof PickupState.Cancelled(Payment _, var why, Instant _)) {
            switch (why) {
                case PAYMENT_REFUSED -> json.reason(RecyclingPickupJson.ReasonEnum.PAYMENT_REFUSED);
                case ASKED -> {
                    // A requested cancellation has no reason in the response.
                }
            }
        }
        for (ProviderPayment payment : payments) {
            addPaymentState(payment.state(), json);
            if (payment.state() instanceof PaymentState.Released
                    && refunds.getOrDefault(payment.id(), RefundTotals.NONE).owed() > 0) {
                json.setPaymentState(PickupPaymentStateJson.RELEASING);
            }
            json.setCheckoutAmount(payment.isCheckout() ? Wire.money(payment.amount()) : null);
        }
        return json;
    }

    private static StandingJson itemLocation(ItemLocation itemLocation) {
        return new StandingJson(
                        itemLocation.floor(),
                        itemLocation.lift(),
                        StandingJson.WhereEnum.fromValue(WireValues.wireValue(itemLocation.where())),
                        itemLocation.assisted())
                .note(itemLocation.note());
    }

    private static PickupLineJson line(Line line, PickupState state) {
        PickupLineJson.StateEnum lineState = line.refused() != null
                ? PickupLineJson.StateEnum.REFUSED
                : state instanceof PickupState.Collected
                        ? PickupLineJson.StateEnum.COLLECTED
                        : PickupLineJson.StateEnum.BOOKED;
        return new PickupLineJson(
                        line.number(),
                        line.code(),
                        line.name(),
                        PickupConditionJson.fromValue(WireValues.wireValue(line.condition())),
                        line.quantity(),
                        Wire.money(line.price()),
                        Wire.money(line.credit()),
                        line.photos(),
                        lineState)
                .secondName(line.secondName())
                .description(line.description())
                .picture(line.picture())
                .splitFromLine(line.splitFrom())
                .reason(line.refused());
    }

    /// Reads an amount, which must be in the city's currency and not negative.
    public static Money amount(MoneyJson given, String currency, String field) {
        if (!given.getCurrency().equals(currency)) {
            throw Wire.unprocessable(
                    "currency_unknown", "The currency is not the city's currency", field + ".currency");
        }
        if (given.getAmount() < 0) {
            throw Wire.unprocessable("amount_negative", "The amount must not be negative", field + ".amount");
        }
        return new Money(given.getAmount(), given.getCurrency());
    }
}
