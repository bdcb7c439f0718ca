package io.yike.recycling.pickups;

import io.yike.payments.Money;
import io.yike.payments.RefundRefusal;
import io.yike.payments.ledger.Entry;
import io.yike.payments.refund.RefundChoice;
import io.yike.payments.refund.RefundPreview;
import io.yike.payments.refund.RefundableItem;
import io.yike.payments.refund.RefundedItem;
import io.yike.recycling.credit.CreditLedger;
import io.yike.recycling.credit.Credits;
import io.yike.recycling.pickups.domain.Actor;
import io.yike.recycling.pickups.domain.Charges;
import io.yike.recycling.pickups.domain.Line;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupChange;
import io.yike.recycling.pickups.domain.PickupEvent;
import io.yike.recycling.pickups.domain.PickupState;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Refunds a pickup that has ended. What a payment provider took goes back there after the commit, and the rest becomes
/// the resident's credit at once.
@Component
public class RefundPickup {

    private static final String CARRYING = "carrying";
    private static final RefundPreview.Bearer CITY = new RefundPreview.Bearer("city", "city");

    private final CrewNotifications crewNotifications;
    private final Pickups pickups;
    private final PickupCharges charges;
    private final PickupRefunds refunds;
    private final PickupChanges changes;
    private final Credits credits;
    private final CreditLedger creditLedger;
    private final Clock clock;

    RefundPickup(
            CrewNotifications crewNotifications,
            Pickups pickups,
            PickupCharges charges,
            PickupRefunds refunds,
            PickupChanges changes,
            Credits credits,
            CreditLedger creditLedger,
            Clock clock) {
        this.crewNotifications = crewNotifications;
        this.pickups = pickups;
        this.charges = charges;
        this.refunds = refunds;
        this.changes = changes;
        this.credits = credits;
        this.creditLedger = creditLedger;
        this.clock = clock;
    }

    /// What an operator wants to refund.
    ///
    /// @param amount null for the price of the items, or without any for all that is left
    /// @param bearer `city` or `crew`; null for the city
    public record Request(
            List<RefundChoice.Ticked> items,
            @Nullable Money amount,
            String reason,
            @Nullable String bearer) {}

    /// The result of the request.
    public sealed interface Answer {

        /// A refund that is possible.
        ///
        /// @param account the ledger account that bears it
        record Planned(RefundPreview preview, List<RefundedItem> items, String account) implements Answer {}

        record Denied(RefundRefusal why) implements Answer {}
    }

    /// Computes a refund, and changes nothing.
    public Answer plan(Pickup pickup, Request request) {
        Charges charged = pickup.state().endedAt() == null ? null : charges.of(pickup.id());
        if (charged == null || charged.net().isZero()) {
            return new Answer.Denied(RefundRefusal.NOTHING_TO_REFUND);
        }
        UUID crewId = pickups.links(pickup.id()).crewId();
        List<RefundPreview.Bearer> bearers =
                crewId == null ? List.of(CITY) : List.of(CITY, new RefundPreview.Bearer("crew", "crew:" + crewId));
        String role = Objects.requireNonNullElse(request.bearer(), CITY.role());
        Optional<RefundPreview.Bearer> bearer =
                bearers.stream().filter(each -> each.role().equals(role)).findAny();
        if (bearer.isEmpty()) {
            return new Answer.Denied(RefundRefusal.BEARER_NOT_POSSIBLE);
        }
        String account = bearer.get().equals(CITY)
                ? CreditLedger.YIKE_PARTY
                : bearer.get().party();
        List<RefundableItem> items = items(pickup);
        return switch (RefundChoice.of(items, charged.net(), request.items(), request.amount())) {
            case RefundChoice.Refused(RefundRefusal why) -> new Answer.Denied(why);
            case RefundChoice.Chosen(Money amount, List<RefundedItem> chosen) ->
                new Answer.Planned(
                        new RefundPreview(
                                charged.net(),
                                items,
                                amount,
                                charged.providerPart(amount).isPositive()
                                        ? RefundPreview.Destination.ORIGINAL_PAYMENT
                                        : RefundPreview.Destination.CREDIT,
                                role,
                                bearers,
                                List.of(new Entry(account, "pickups", amount.negated())),
                                false),
                        chosen,
                        account);
        };
    }

    @Transactional
    public Answer refund(UUID pickupId, Request request, Actor actor) {
        Pickup pickup = pickups.findLocked(pickupId).orElseThrow();
        Answer answer = plan(pickup, request);
        if (answer instanceof Answer.Planned(RefundPreview preview, List<RefundedItem> items, String account)) {
            UUID changeId = changes.add(pickupId, PickupChange.Kind.REFUNDED, actor, request.reason());
            pay(pickup, changeId, preview.amount(), items, account);
            crewNotifications.explainPosting(
                    pickupId,
                    changeId,
                    PickupChange.Kind.REFUNDED,
                    account,
                    -preview.amount().amount());
            pickups.save(
                    pickup, new PickupEvent.Corrected(PickupChange.Kind.REFUNDED, preview.amount()), clock.instant());
        }
        return answer;
    }

    /// Refunds what the resident has paid above `due`, at the city's cost, and returns that amount.
    Money refundExcess(Pickup pickup, Money due, UUID changeId) {
        Money excess = charges.of(pickup.id()).net().minus(due).max(pickup.zero());
        pay(pickup, changeId, excess, List.of(), CreditLedger.YIKE_PARTY);
        return excess;
    }

    /// Refunds items that a second visit left, if the resident had paid for them with the failed first visit. An
    /// item is refunded once, however often the report is corrected.
    void refundReplaced(Pickup replacement) {
        Money amount = replacement.refusedBeyondPrice();
        Optional.ofNullable(replacement.deviations().replacesId())
                .filter(_ -> amount.isPositive())
                .flatMap(pickups::findLocked)
                .filter(replaced -> !(replaced.state() instanceof PickupState.Collected))
                .ifPresent(replaced -> {
                    Money rest = changes.list(replaced).stream()
                            .filter(listed -> listed.change().actor().equals(Actor.SYSTEM))
                            .flatMap(listed -> Stream.ofNullable(listed.refunded()))
                            .reduce(amount, Money::minus);
                    Money refund = rest.min(charges.of(replaced.id()).net());
                    if (refund.isPositive()) {
                        refund(replaced.id(), new Request(List.of(), refund, "overcharged", null), Actor.SYSTEM);
                    }
                });
    }

    private void pay(Pickup pickup, UUID changeId, Money amount, List<RefundedItem> items, String account) {
        if (amount.isZero()) {
            return;
        }
        Money providerPart = charges.of(pickup.id()).providerPart(amount);
        credits.lock(pickup.residentId());
        refunds.add(changeId, pickup.id(), amount, providerPart, account, items, clock.instant());
        creditLedger.refundToCredit(pickup.id(), changeId, pickup.residentId(), amount.minus(providerPart), account);
    }

    /// Lists the collected lines that have a price, and the carrying charge. The charge for a failed visit or a late
    /// cancellation has no items.
    private List<RefundableItem> items(Pickup pickup) {
        if (!(pickup.state() instanceof PickupState.Collected)) {
            return List.of();
        }
        List<RefundableItem> items = new ArrayList<>();
        long carrying = pickup.due().amount();
        for (Line line : pickup.acceptedLines()) {
            carrying -= line.price().amount();
            items.add(new RefundableItem(
                    Integer.toString(line.number()),
                    line.name(),
                    line.secondName(),
                    line.quantity(),
                    line.price().amount()));
        }
        items.add(new RefundableItem(CARRYING, null, null, 1, carrying));
        List<RefundedItem> refunded = refunds.listItems(pickup.id());
        return items.stream()
                .filter(item -> item.price() > 0)
                .map(item -> item.after(refunded))
                .toList();
    }
}
