package io.yike.recycling.pickups;

import io.yike.payments.Money;
import io.yike.payments.PaymentState;
import io.yike.payments.steps.PaymentOutcomes;
import io.yike.recycling.credit.CreditLedger;
import io.yike.recycling.payments.ProviderPayment;
import io.yike.recycling.pickups.domain.Payment;
import io.yike.recycling.pickups.domain.Pickup;
import io.yike.recycling.pickups.domain.Pickup.Decision;
import io.yike.recycling.pickups.domain.PickupEvent;
import io.yike.recycling.pickups.domain.PickupState;
import java.time.Instant;
import java.util.UUID;
import org.springframework.stereotype.Component;

/// Applies the payment provider's responses to a pickup.
@Component
class PickupPaymentOutcomes implements PaymentOutcomes<ProviderPayment> {

    private final Pickups pickups;
    private final ConfirmPickup confirmPickup;
    private final CancelPickup cancelPickup;
    private final SettlePickup settlePickup;
    private final PickupRefunds refunds;
    private final CreditLedger creditLedger;

    PickupPaymentOutcomes(
            Pickups pickups,
            ConfirmPickup confirmPickup,
            CancelPickup cancelPickup,
            SettlePickup settlePickup,
            PickupRefunds refunds,
            CreditLedger creditLedger) {
        this.pickups = pickups;
        this.confirmPickup = confirmPickup;
        this.cancelPickup = cancelPickup;
        this.settlePickup = settlePickup;
        this.refunds = refunds;
        this.creditLedger = creditLedger;
    }

    @Override
    public void lock(UUID pickupId) {
        if (pickups.findLocked(pickupId).isEmpty()) {
            throw new IllegalStateException("No pickup found for payment " + pickupId);
        }
    }

    /// Books the pickup. An authorisation that arrives after the slot's hold has ended is released.
    @Override
    public void authorised(ProviderPayment payment, Instant at) {
        Pickup held = pickups.find(payment.pickupId()).orElseThrow();
        switch (held.confirm(Payment.PROVIDER, at)) {
            case Decision.Changed(Pickup booked) -> confirmPickup.saveBooked(booked, at);
            case Decision.Ignored _, Decision.Denied _ -> settlePickup.releaseHold(held);
        }
    }

    /// Cancels the pickup, which frees its place in the slot.
    @Override
    public void refused(ProviderPayment payment, Instant at) {
        switch (pickups.find(payment.pickupId()).orElseThrow().paymentRefused(at)) {
            case Decision.Changed(Pickup cancelled) -> {
                Money zero = Money.zero(cancelled.price().currency());
                cancelPickup.saveCancelled(
                        cancelled,
                        new PickupEvent.Cancelled(zero, zero, PickupState.Cancellation.PAYMENT_REFUSED, false),
                        at);
            }
            case Decision.Ignored _, Decision.Denied _ -> {
                // The pickup has already ended, and no money was held.
            }
        }
    }

    @Override
    public void captured(ProviderPayment payment, Instant at) {
        if (payment.state() instanceof PaymentState.Captured(String _, Money taken)) {
            creditLedger.capturePickup(payment.pickupId(), taken);
        }
    }

    /// No money moved, so nothing is posted. The payment keeps the amount due and the reason, and operators can list
    /// such payments.
    @Override
    public void captureRefused(ProviderPayment payment, Instant at) {}

    @Override
    public void checkoutRefundFinished(ProviderPayment payment, Instant at) {
        refunds.wake(payment.pickupId(), at);
    }
}
