package io.yike.booking.reserving.domain;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.time.Span;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class DeskAllocationTest {

    private static final UUID A = new UUID(0, 1);
    private static final UUID B = new UUID(0, 2);

    private static Claim pinned(UUID unit, int start, int end) {
        Span span = new Span(Instant.ofEpochSecond(start), Instant.ofEpochSecond(end));
        return new Claim(UUID.randomUUID(), UUID.randomUUID(), 0, new UUID(9, 9), unit, span, true);
    }

    @Test
    void anEarlierLoanDoesNotOverlapAnEndedClaimOfItsUnit() {
        List<Claim> ended = List.of(pinned(A, 2, 4));
        DeskAllocation allocation = new DeskAllocation(List.of(A, B), ended, ended);

        assertThat(allocation.place(pinned(A, 0, 9))).isEmpty();
        assertThat(allocation.place(pinned(B, 0, 9))).isPresent();
    }
}
