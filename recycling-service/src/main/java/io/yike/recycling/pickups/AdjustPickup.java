package io.yike.recycling.pickups;

import io.yike.payments.Money;
import io.yike.recycling.credit.CreditLedger;
import io.yike.recycling.credit.Credits;
import io.yike.recycling.pickups.domain.Actor;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.PickupChange;
import io.yike.recycling.pickups.domain.PickupEvent;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Connects an operator's adjustments to a pickup. The resident takes part through a clearing account, which is emptied
/// into their credit in the same transaction.
@Component
public class AdjustPickup {

    private final CrewNotifications crewNotifications;
    private final Pickups pickups;
    private final PickupCharges charges;
    private final PickupChanges changes;
    private final Credits credits;
    private final CreditLedger creditLedger;
    private final Clock clock;

    AdjustPickup(
            CrewNotifications crewNotifications,
            Pickups pickups,
            PickupCharges charges,
            PickupChanges changes,
            Credits credits,
            CreditLedger creditLedger,
            Clock clock) {
        this.crewNotifications = crewNotifications;
        this.pickups = pickups;
        this.charges = charges;
        this.changes = changes;
        this.credits = credits;
        this.creditLedger = creditLedger;
        this.clock = clock;
    }

    /// Returns the ledger accounts of the pickup's parties; none until it has ended.
    public List<String> accounts(Pickup pickup) {
        if (pickup.state().endedAt() == null) {
            return List.of();
        }
        UUID crewId = pickups.links(pickup.id()).crewId();
        return crewId == null
                ? List.of(CreditLedger.YIKE_PARTY, clearingAccount(pickup))
                : List.of(CreditLedger.YIKE_PARTY, "crew:" + crewId, clearingAccount(pickup));
    }

    public static String clearingAccount(Pickup pickup) {
        return "credit:" + pickup.residentId();
    }

    /// Whether the resident's credit covers the amount. It stays locked until the transaction ends.
    public boolean canPay(Pickup pickup, long amount) {
        credits.lock(pickup.residentId());
        return credits.balance(pickup.residentId()).amount() >= amount;
    }

    /// Follows up on a posted adjustment. If it concerns the resident, it changes their credit and notifies them.
    public void afterPosting(Pickup pickup, String from, String to, long posted, Actor actor, String reason) {
        UUID changeId = changes.add(pickup.id(), PickupChange.Kind.ADJUSTED, actor, reason);
        crewNotifications.explainPosting(pickup.id(), changeId, PickupChange.Kind.ADJUSTED, from, -posted);
        crewNotifications.explainPosting(pickup.id(), changeId, PickupChange.Kind.ADJUSTED, to, posted);
        Money amount = charges.balance(pickup, clearingAccount(pickup));
        if (!amount.isZero()) {
            credits.lock(pickup.residentId());
            creditLedger.clearAdjustment(changeId, pickup.residentId(), amount, clearingAccount(pickup));
            pickups.save(pickup, new PickupEvent.Corrected(PickupChange.Kind.ADJUSTED, pickup.zero()), clock.instant());
        }
    }
}
