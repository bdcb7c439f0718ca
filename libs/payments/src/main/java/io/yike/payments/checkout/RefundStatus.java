package io.yike.payments.checkout;

/// The state of a refund at its provider.
public sealed interface RefundStatus {

    /// The provider is processing the refund.
    record Accepted() implements RefundStatus {}

    /// The payer has the money back.
    record Done() implements RefundStatus {}

    /// The provider declined, for example for a low balance. The same reference is retried for about a day.
    ///
    /// @param reason the provider's error code
    record Later(String reason) implements RefundStatus {

        /// The provider declined the query, so the refund may have been paid.
        public static Later unverified(String code) {
            return new Later(Failed.UNVERIFIED + code);
        }

        public boolean isUnverified() {
            return reason.startsWith(Failed.UNVERIFIED);
        }
    }

    /// The refund failed, and an operator must act.
    ///
    /// @param reason the provider's error code or status
    /// @param needsNewReference true only if the provider will never pay under this reference and will not
    ///     accept it again; resending then uses a new one
    record Failed(String reason, boolean needsNewReference) implements RefundStatus {

        private static final String UNVERIFIED = "unverified:";

        /// The store's authorisation has ended, so the refund cannot be queried. It may have been paid.
        public static Failed unverified(String code) {
            return new Failed(UNVERIFIED + code, false);
        }

        public boolean isUnverified() {
            return reason.startsWith(UNVERIFIED);
        }
    }

    /// The request may or may not have taken effect.
    ///
    /// @param cause a description for the log
    record Unknown(String cause) implements RefundStatus {}
}
