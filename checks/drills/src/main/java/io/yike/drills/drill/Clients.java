package io.yike.drills.drill;

import io.yike.demo.city.SyntheticCity;
import java.util.function.BooleanSupplier;

/// The simulated buyers, stores and couriers that put load on a drill's platform.
interface Clients extends AutoCloseable {

    /// Creates the city through the API, starts its stores and couriers, and describes it in one line.
    String open();

    void stockUp();

    /// Places orders at a steady rate, for as long as the condition holds.
    void orderWhile(double ordersPerSecond, BooleanSupplier condition);

    @Override
    void close();

    /// The demo city of this release.
    record Current(SyntheticCity city) implements Clients {

        @Override
        public String open() {
            var description = city.load();
            city.open();
            return description;
        }

        @Override
        public void stockUp() {
            city.stockUp();
        }

        @Override
        public void orderWhile(double ordersPerSecond, BooleanSupplier condition) {
            city.rushWhile(ordersPerSecond, condition);
        }

        @Override
        public void close() {
            city.close();
        }
    }
}
