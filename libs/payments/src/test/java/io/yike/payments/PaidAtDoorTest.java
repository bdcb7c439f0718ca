package io.yike.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PaidAtDoorTest {

    private static final Money AMOUNT = new Money(2800, "CNY");

    static PaidAtDoor[] means() {
        return new PaidAtDoor[] {PaidAtDoor.cash(), PaidAtDoor.card()};
    }

    @ParameterizedTest
    @MethodSource("means")
    void everyStepSucceedsImmediatelyAndIsIdempotent(PaidAtDoor provider) {
        Authorisation first = provider.authorise("order-1", AMOUNT, "");

        assertThat(provider.authorise("order-1", AMOUNT, "")).isEqualTo(first);
        assertThat(first).isInstanceOfSatisfying(Authorisation.Authorised.class, authorised -> {
            String id = authorised.authorisationId();
            assertThat(provider.capture("order-1", id, AMOUNT)).isEqualTo(new MovementResult.Done());
            assertThat(provider.refund("order-1", "refund-7", id, AMOUNT, Money.zero("CNY")))
                    .isEqualTo(new MovementResult.Done());
            assertThat(provider.release("order-1", id)).isEqualTo(new MovementResult.Done());
        });
        assertThat(provider.find("order-1")).isEqualTo(new ProviderStatus.NotFound());
    }

    @ParameterizedTest
    @MethodSource("means")
    void refusesTheAuthorisationOfAnotherOrder(PaidAtDoor provider) {
        assertThat(provider.capture("order-1", "cash:order-2", AMOUNT))
                .isEqualTo(new MovementResult.Refused("authorization_not_found"));
    }

    @Test
    void takesACardForAnOrderThatWasToBePaidInCashAndTheReverse() {
        assertThat(PaidAtDoor.card().capture("order-1", "cash:order-1", AMOUNT)).isEqualTo(new MovementResult.Done());
        assertThat(PaidAtDoor.cash().capture("order-1", "card_at_door:order-1", AMOUNT))
                .isEqualTo(new MovementResult.Done());
    }

    @Test
    void rejectsZeroAndNegativeAmounts() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PaidAtDoor.cash().authorise("order-1", Money.zero("CNY"), ""));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PaidAtDoor.cash()
                        .refund("order-1", "refund-7", "cash:order-1", AMOUNT.negated(), Money.zero("CNY")));
    }
}
