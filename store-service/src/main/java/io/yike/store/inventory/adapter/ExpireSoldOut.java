package io.yike.store.inventory.adapter;

import io.yike.kit.deadline.DeadlineHandler;
import io.yike.store.inventory.MarkSoldOut;
import java.time.Instant;
import org.springframework.stereotype.Component;

/// Puts an item that was sold out for a day back on sale.
@Component
class ExpireSoldOut implements DeadlineHandler {

    private final MarkSoldOut markSoldOut;

    ExpireSoldOut(MarkSoldOut markSoldOut) {
        this.markSoldOut = markSoldOut;
    }

    @Override
    public String kind() {
        return MarkSoldOut.EXPIRY;
    }

    @Override
    public void on(String id, Instant now) {
        markSoldOut.expire(id, now);
    }
}
