package io.yike.payments.checkout;

import io.yike.payments.Money;

/// The result of [CheckoutProvider#capture].
public sealed interface CaptureStatus {

    /// The hold has ended.
    ///
    /// @param amount what the payer is charged. It is the whole payment if that could not be held or captured in
    ///     part, and zero if the hold was released or has expired
    record Captured(Money amount) implements CaptureStatus {}

    /// The hold may still exist, so the call must be repeated.
    ///
    /// @param cause a description for the log
    /// @param isDisconnected whether the payee has withdrawn the access to its account
    record Unknown(String cause, boolean isDisconnected) implements CaptureStatus {

        public Unknown(String cause) {
            this(cause, false);
        }
    }
}
