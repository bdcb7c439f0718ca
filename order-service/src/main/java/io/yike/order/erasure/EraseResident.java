package io.yike.order.erasure;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.id.Ids;
import io.yike.order.erasure.Erasure.State;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Erases a resident's data: immediately in this service, and in the others through an event written in the
/// same transaction. While an activity in any service still needs the data, the request waits and a
/// deadline triggers the next check.
@Component
public class EraseResident {

    /// How often a waiting erasure is checked again.
    static final Duration RECHECK_INTERVAL = Duration.ofMinutes(1);

    private final Erasures erasures;
    private final ResidentDataClients clients;
    private final Deadlines deadlines;
    private final Ids ids;
    private final Clock clock;
    private final TypedTexts typedTexts;
    private final OrganiserData organiserData;

    EraseResident(
            Erasures erasures,
            ResidentDataClients clients,
            Deadlines deadlines,
            Ids ids,
            Clock clock,
            TypedTexts typedTexts,
            OrganiserData organiserData) {
        this.organiserData = organiserData;
        this.erasures = erasures;
        this.clients = clients;
        this.deadlines = deadlines;
        this.ids = ids;
        this.clock = clock;
        this.typedTexts = typedTexts;
    }

    /// Returns the effects of an erasure that depend on other services. Call it before [#erase], outside any
    /// transaction.
    public ErasureEffects remoteEffects(UUID residentId) {
        return clients.effects(residentId)
                .plus(clients.findPhones(residentId)
                        .map(phones -> new ErasureEffects(
                                List.of(), List.of(), Losses.NONE, erasures.findLinkedOrders(residentId, phones)))
                        .orElseGet(() -> new ErasureEffects(
                                List.of(OpenActivity.unavailable("identity-service")), List.of(), Losses.NONE)));
    }

    /// Adds the effects in this service.
    public ErasureEffects allEffects(UUID residentId, ErasureEffects remoteEffects) {
        return new ErasureEffects(
                        Stream.concat(
                                        erasures.openOrders(residentId, remoteEffects.linkedOrders()).stream(),
                                        organiserData.pointsInUse(residentId, clock.instant()).stream())
                                .toList(),
                        List.of(),
                        new Losses(0, 0, erasures.uncollectedCashRefunds(residentId)))
                .plus(remoteEffects);
    }

    /// Records an erasure request, or returns the resident's existing request if one is waiting.
    @Transactional
    public Erasure erase(UUID residentId, ErasureEffects remoteEffects) {
        erasures.lock(residentId);
        Erasure erasure = erasures.findWaiting(residentId)
                .orElseGet(() -> new Erasure(
                        ids.next(), residentId, clock.instant(), new State.Waiting(List.of()), Losses.NONE));
        return startOrWait(erasure, remoteEffects);
    }

    /// Starts a waiting erasure if no activity blocks it any more.
    @Transactional
    void recheck(UUID erasureId, UUID residentId, ErasureEffects remoteEffects) {
        erasures.lock(residentId);
        erasures.find(erasureId)
                .filter(erasure -> erasure.state() instanceof State.Waiting)
                .ifPresent(erasure -> startOrWait(erasure, remoteEffects));
    }

    private Erasure startOrWait(Erasure erasure, ErasureEffects remoteEffects) {
        Instant now = clock.instant();
        organiserData.lockPoints(erasure.residentId());
        Erasure next = erasure.after(allEffects(erasure.residentId(), remoteEffects), now);
        if (next.state() instanceof State.Begun) {
            erasures.link(next.residentId(), remoteEffects.linkedOrders());
        }
        erasures.save(next);
        String deadline = next.id().toString();
        if (next.state() instanceof State.Begun) {
            erasures.erasePersonalData(next.residentId());
            organiserData.erase(next.residentId(), now);
            typedTexts.eraseOfOrders(erasures.ordersOf(next.residentId()));
            deadlines.clear(RecheckErasure.KIND, deadline);
        } else {
            deadlines.set(RecheckErasure.KIND, deadline, now.plus(RECHECK_INTERVAL));
        }
        return next;
    }
}
