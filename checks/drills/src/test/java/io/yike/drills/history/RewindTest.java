package io.yike.drills.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.invariants.InvariantCheck.Harm;
import io.yike.cli.invariants.InvariantCheck.Invariant;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RewindTest {

    private final Rewind rewind = new Rewind(at(10), at(20), Set.of("listed"));

    @Test
    void dropsOnlyTheLostPeriodAndTheResponsesToItsRequests() {
        var before = List.of(sent(1, 9), answered(1, 10));
        var after = List.of(sent(3, 20), answered(3, 22));
        var kept = new ArrayList<Entry>();
        var filter = rewind.filter(kept::add);

        before.forEach(filter);
        List.of(sent(2, 11), answered(2, 21)).forEach(filter);
        after.forEach(filter);

        assertThat(kept).containsExactly(before.getFirst(), before.getLast(), after.getFirst(), after.getLast());
    }

    @Test
    void excusesOnlyAListedPaymentAndOnlyAtItsProvider() {
        var violations = List.of("order listed differs", "order other differs");

        assertThat(rewind.excuse(new Invariant(1, Harm.LOST, "The provider's captures match", 2, violations))
                        .violations())
                .containsExactly("order other differs");
        assertThat(rewind.excuse(new Invariant(1, Harm.LOST, "An order is stored", 2, violations))
                        .violations())
                .isEqualTo(violations);
    }

    private static Entry sent(long request, long second) {
        return new Entry.Sent(request, at(second), "client", "POST", "/v1/orders", "key");
    }

    private static Entry answered(long request, long second) {
        return new Entry.Answered(request, at(second), 201, "order", null);
    }

    private static Instant at(long second) {
        return Instant.ofEpochSecond(second);
    }
}
