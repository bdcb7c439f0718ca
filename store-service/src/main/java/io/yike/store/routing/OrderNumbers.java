package io.yike.store.routing;

import io.yike.store.registering.domain.Store;
import io.yike.store.routing.domain.OrderNumber;
import java.time.Instant;
import java.time.LocalDate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Issues the short numbers of orders. A number is rolled back with its acceptance, so there are no gaps.
///
/// This service issues them, because the store prints its ticket from the response to the acceptance.
@Repository
class OrderNumbers {

    private final JdbcClient jdbc;

    OrderNumbers(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the store's next order number of the day, and locks its counter until the transaction ends. Call it
    /// after locking the items.
    OrderNumber next(Store store, Instant now) {
        LocalDate day = LocalDate.ofInstant(now, store.profile().zone());
        int number = jdbc.sql("""
                        INSERT INTO order_counter (store_id, day, last_number) VALUES (:store, :day, 1)
                        ON CONFLICT (store_id, day) DO UPDATE SET last_number = order_counter.last_number + 1
                        RETURNING last_number""")
                .param("store", store.id())
                .param("day", day)
                .query(Integer.class)
                .single();
        return new OrderNumber(day, number);
    }
}
