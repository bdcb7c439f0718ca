package io.yike.demo;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A synthetic district whose simulated stores, couriers and residents use the public API of a running stack.
///
/// Its behaviour depends only on its seed and on the API's responses.
public interface DemoCity extends AutoCloseable {

    /// Registers one store of a new city and requests a quote, which needs no courier yet. Does nothing in a city that
    /// is already loaded.
    void prepareFirstOrder();

    /// Shows one order as [#showOneOrder(Consumer)] does, but before the city is loaded. A new city delivers it with
    /// one store and one courier.
    ///
    /// @return whether the order was delivered
    boolean showFirstOrder(Consumer<String> line);

    /// Whether the platform finds the completion of the shown order in its event feed.
    ///
    /// @param line receives the line to print
    boolean isShownOrderInEventFeed(Consumer<String> line);

    /// Creates the stores, their stock and the couriers. Loading again changes nothing.
    ///
    /// @return a one-line summary, e.g. `60 stores, 40 couriers, 900 items`
    String load();

    /// Starts the simulated stores and couriers. They work until [#close()].
    void open();

    /// Makes one visit to a resident's home, so that the search for leaks has an address to look for.
    ///
    /// @return whether it was completed
    boolean makeOneVisit();

    /// Sample requests that this city can serve, for a visitor to copy.
    SampleRequests samples();

    /// The people whose role a visitor of the demo can take.
    List<Player> players();

    /// The city's tours by name: `order`, `borrow` and `recycle`. Call [#players()] first.
    Map<String, Tour> tours();

    Tour.Scene scene();

    /// The recycling bins that a visitor can operate. Call [#players()] first.
    Bins bins();

    /// The pickup code and the delivery code of the visitor's courier; empty while she has no delivery.
    List<String> courierCodes();

    /// Returns the path on which the player's web app opens. The resident gets her address in the visitor's language.
    String enter(Player player, String language);

    /// Stops simulating this player, because a visitor has taken the role.
    void handOverTo(Player player);

    /// Takes the simulated couriers off shift for some minutes, so that a visitor who plays the courier gets all
    /// deliveries.
    void leaveDeliveriesToVisitor();

    /// Gives the player something to do: for the clerk, a nearby resident places an order. With sample data, the
    /// courier, keeper and crew get new work too.
    void prepareWorkFor(Player player, String language);

    /// Gives every role something to do or see, including a week of past orders. It returns at once and works in
    /// the background. Call [#players()] first.
    ///
    /// @param providerKey the API key of the sandbox payment provider
    /// @param line receives one line that reports the outcome, and names any part that is incomplete
    void addSampleData(String providerKey, Consumer<String> line);

    /// Adds the vending machine and connects its maker's simulated cloud. Does nothing if it is already connected.
    void connectVendingMachine();

    /// Enters a pickup code at the vending machine.
    ///
    /// @param jams whether one piece stays in the machine
    Dispensed enterAtVendingMachine(String code, boolean jams);

    /// Places one order as the demo platform and prints each entry of its timeline as it happens.
    ///
    /// @return whether the order was delivered
    boolean showOneOrder(Consumer<String> line);

    /// Lets residents place that many orders and waits until each has ended.
    ///
    /// @param progress called whenever an order ends
    /// @return the result, whose summary has the outcomes by reason, and p50 and p95 of each step
    DayResult day(int orders, DayProgress progress);

    /// Waits until the couriers are on shift, and refills the stock of every store.
    void stockUp();

    /// Lets residents place orders at a steady rate for that long, whether or not the API keeps up.
    ///
    /// Returns when each request has a response or was given up. The orders may still be in progress.
    RushResult rush(double ordersPerSecond, Duration time);

    /// Stops the simulated stores and couriers. Does nothing if they have stopped already.
    @Override
    void close();

    /// Request bodies as single-line JSON that can stand in single quotes in a shell.
    ///
    /// @param quote for `POST /v1/quotes`
    /// @param order for `POST /v1/orders`
    record SampleRequests(String quote, String order) {}

    /// What the vending machine did with a code.
    record Dispensed(Outcome outcome, int pieces, int ordered) {

        public enum Outcome {
            DISPENSED,
            ALREADY_DISPENSED,
            WRONG_CODE,
            /// The only piece jammed.
            CANCELLED
        }
    }

    /// The result of a simulated day of orders.
    ///
    /// @param explained whether the API gives a reason for each order that was not delivered
    record DayResult(int placed, int delivered, boolean explained, List<String> summary) {

        /// A copy with more summary lines.
        public DayResult with(List<String> more) {
            return new DayResult(
                    placed,
                    delivered,
                    explained,
                    Stream.concat(summary.stream(), more.stream()).toList());
        }
    }

    /// The result of placing orders at a steady rate.
    ///
    /// @param attempted how many orders residents tried to place
    /// @param givenUp how many residents never learned whether their order was placed
    record RushResult(int attempted, int confirmed, int refused, int givenUp) {}

    /// Receives the number of the day's orders that have ended.
    @FunctionalInterface
    interface DayProgress {
        void ended(int ended, int orders);
    }
}
