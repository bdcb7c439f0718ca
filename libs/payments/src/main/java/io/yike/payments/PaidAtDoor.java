package io.yike.payments;

/// A payment in cash or by card at the door. No money is held beforehand, so every step succeeds at once, and only the
/// ledger records it. A refund becomes a debt of the platform to the buyer.
public final class PaidAtDoor implements PaymentProvider {

    private final String method;

    private PaidAtDoor(String method) {
        this.method = method;
    }

    public static PaidAtDoor cash() {
        return new PaidAtDoor("cash");
    }

    public static PaidAtDoor card() {
        return new PaidAtDoor("card_at_door");
    }

    @Override
    public Authorisation authorise(String reference, Money amount, String token) {
        requirePositive(amount);
        return new Authorisation.Authorised(authorisationId(reference));
    }

    @Override
    public MovementResult capture(String reference, String authorisationId, Money amount) {
        requirePositive(amount);
        return movement(reference, authorisationId);
    }

    @Override
    public MovementResult release(String reference, String authorisationId) {
        return movement(reference, authorisationId);
    }

    @Override
    public MovementResult refund(
            String reference, String refundId, String authorisationId, Money amount, Money refundedBefore) {
        requirePositive(amount);
        return movement(reference, authorisationId);
    }

    /// No provider holds money for such a payment, so there is never anything to find.
    @Override
    public ProviderStatus find(String reference) {
        return new ProviderStatus.NotFound();
    }

    /// The payer may choose cash and then pay by card, or the reverse, so the authorisation of either way counts.
    private static MovementResult movement(String reference, String authorisationId) {
        return authorisationId.equals(cash().authorisationId(reference))
                        || authorisationId.equals(card().authorisationId(reference))
                ? new MovementResult.Done()
                : new MovementResult.Refused("authorization_not_found");
    }

    private String authorisationId(String reference) {
        return method + ":" + reference;
    }

    private static void requirePositive(Money amount) {
        if (!amount.isPositive()) {
            throw new IllegalArgumentException("amount must be positive, not " + amount);
        }
    }
}
