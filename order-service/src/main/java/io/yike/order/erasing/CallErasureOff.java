package io.yike.order.erasing;

import io.yike.kit.deadline.Deadlines;
import io.yike.order.erasing.Erasure.State;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Ends the wish to be forgotten while it waits. Once it has begun, nobody can bring back what is gone.
@Component
public class CallErasureOff {

    private final Erasures erasures;
    private final Deadlines deadlines;

    CallErasureOff(Erasures erasures, Deadlines deadlines) {
        this.erasures = erasures;
        this.deadlines = deadlines;
    }

    /// Calls it off, if it waits.
    ///
    /// @return the erasure as it stands then: called off, or begun before
    @Transactional
    public Erasure callOff(UUID erasureId, UUID residentId) {
        erasures.lock(residentId);
        Erasure erasure = erasures.find(erasureId).orElseThrow();
        if (!(erasure.state() instanceof State.Waiting)) {
            return erasure;
        }
        Erasure calledOff = erasure.calledOff();
        erasures.save(calledOff);
        deadlines.clear(RecheckErasure.KIND, erasureId.toString());
        return calledOff;
    }
}
