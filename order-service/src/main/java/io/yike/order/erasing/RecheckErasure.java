package io.yike.order.erasing;

import io.micrometer.context.ContextSnapshotFactory;
import io.yike.kit.deadline.DeadlineHandler;
import io.yike.kit.deadline.Deadlines;
import io.yike.order.erasing.Erasure.State;
import java.time.Instant;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Looks each minute, and when an order of theirs has ended, whether somebody can be forgotten now.
///
/// The other services are asked between two transactions. The first sets the deadline anew: should the process die with
/// the question, it is asked again then. Whoever was forgotten already and had an order under way nevertheless, placed
/// at the same moment, is forgotten once more when that has ended.
@Component
public class RecheckErasure implements DeadlineHandler {

    static final String KIND = "erasure";

    private static final Logger log = LoggerFactory.getLogger(RecheckErasure.class);

    private final Erasures erasures;
    private final EraseResident eraseResident;
    private final Deadlines deadlines;

    RecheckErasure(Erasures erasures, EraseResident eraseResident, Deadlines deadlines) {
        this.erasures = erasures;
        this.eraseResident = eraseResident;
        this.deadlines = deadlines;
    }

    /// An order of the resident's has ended. Runs in the caller's transaction.
    public void soon(UUID residentId, Instant now) {
        erasures.findLatest(residentId).ifPresent(id -> deadlines.set(KIND, id.toString(), now));
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public void on(String id, Instant now) {
        erasures.find(UUID.fromString(id)).ifPresent(erasure -> {
            switch (erasure.state()) {
                case State.Waiting _ -> {
                    deadlines.set(KIND, id, now.plus(EraseResident.LOOKS_EVERY));
                    askAfterCommit(erasure);
                }
                case State.Begun _ -> forgetTheRest(erasure, now);
                case State.CalledOff _ -> {
                    // There is nothing to do any more.
                }
            }
        });
    }

    private void forgetTheRest(Erasure erasure, Instant now) {
        if (erasures.ordersUnderWay(erasure.residentId()).isEmpty()) {
            erasures.forget(erasure.residentId());
        } else {
            deadlines.set(KIND, erasure.id().toString(), now.plus(EraseResident.LOOKS_EVERY));
        }
    }

    private void askAfterCommit(Erasure erasure) {
        Runnable asking = ContextSnapshotFactory.builder().build().captureAll().wrap(() -> ask(erasure));
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

            @Override
            public void afterCommit() {
                var _ = Thread.ofVirtual().name("erasure-" + erasure.id()).start(asking);
            }
        });
    }

    private void ask(Erasure erasure) {
        try {
            eraseResident.lookAgain(
                    erasure.id(), erasure.residentId(), eraseResident.underWayElsewhere(erasure.residentId()));
        } catch (RuntimeException broken) {
            log.warn("Checking whether erasure {} can start failed and will be retried", erasure.id(), broken);
        }
    }
}
