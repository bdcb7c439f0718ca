package io.yike.order.erasing;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.id.Ids;
import io.yike.order.erasing.Erasure.State;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Erases a resident's data: immediately in this service, and in the others through an event written in the
/// same transaction. While an activity in any service still needs the data, the request waits and a
/// deadline triggers the next check.
@Component
public class EraseResident {

    /// How often a waiting erasure is checked again.
    static final Duration LOOKS_EVERY = Duration.ofMinutes(1);

    private final Erasures erasures;
    private final ResidentDataClients neighbours;
    private final Deadlines deadlines;
    private final Ids ids;
    private final Clock clock;

    EraseResident(Erasures erasures, ResidentDataClients neighbours, Deadlines deadlines, Ids ids, Clock clock) {
        this.erasures = erasures;
        this.neighbours = neighbours;
        this.deadlines = deadlines;
        this.ids = ids;
        this.clock = clock;
    }

    /// Returns the resident's open activities in other services. Call it before [#erase], outside any
    /// transaction.
    public List<UnderWay> underWayElsewhere(UUID residentId) {
        return neighbours.underWay(residentId);
    }

    /// Records an erasure request, or returns the resident's existing request if one is waiting.
    @Transactional
    public Erasure erase(UUID residentId, List<UnderWay> elsewhere) {
        erasures.lock(residentId);
        Erasure wish = erasures.findWaiting(residentId)
                .orElseGet(() -> new Erasure(ids.next(), residentId, clock.instant(), new State.Waiting(List.of())));
        return carryOn(wish, elsewhere);
    }

    /// Starts a waiting erasure if no activity blocks it any more.
    @Transactional
    void lookAgain(UUID erasureId, UUID residentId, List<UnderWay> elsewhere) {
        erasures.lock(residentId);
        erasures.find(erasureId)
                .filter(wish -> wish.state() instanceof State.Waiting)
                .ifPresent(wish -> carryOn(wish, elsewhere));
    }

    private Erasure carryOn(Erasure wish, List<UnderWay> elsewhere) {
        Instant now = clock.instant();
        List<UnderWay> underWay = new ArrayList<>(erasures.ordersUnderWay(wish.residentId()));
        underWay.addAll(elsewhere);
        Erasure next = wish.after(underWay, now);
        erasures.save(next);
        String deadline = next.id().toString();
        if (next.state() instanceof State.Begun) {
            erasures.forget(next.residentId());
            deadlines.clear(RecheckErasure.KIND, deadline);
        } else {
            deadlines.set(RecheckErasure.KIND, deadline, now.plus(LOOKS_EVERY));
        }
        return next;
    }
}
