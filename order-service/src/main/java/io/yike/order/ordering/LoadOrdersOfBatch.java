package io.yike.order.ordering;

import io.yike.kit.event.BatchPreparation;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/// Locks and loads the orders of a batch of events with one query.
@Component
class LoadOrdersOfBatch implements BatchPreparation {

    private final Orders orders;

    LoadOrdersOfBatch(Orders orders) {
        this.orders = orders;
    }

    @Override
    public void prepare(List<JsonNode> batch) {
        Set<UUID> ids = BatchPreparation.ids(batch, "orderId");
        if (ids.size() > 1) {
            orders.lockAhead(ids);
        }
    }
}
