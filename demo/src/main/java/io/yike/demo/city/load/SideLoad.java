package io.yike.demo.city.load;

import java.util.function.BooleanSupplier;

/// Additional load that runs in parallel with the orders of a load run.
public interface SideLoad {

    /// Sends more requests while the condition holds.
    void repeatWhile(BooleanSupplier condition);

    /// Returns a line for the console.
    String summary();
}
