package io.yike.local;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A synthetic district whose stores, couriers and residents live on the public API of a running stack.
///
/// Everything it decides follows from its seed and from what the API tells it.
public interface DemoCity extends AutoCloseable {

    /// Lets one shop of a new city open and asks for a quote; nobody has to deliver yet. Does nothing in a city that is
    /// there already.
    void prepareFirstOrder();

    /// Shows one order as [#showOneOrder(Consumer)] does, before the city is loaded: a new one brings it with one shop
    /// and one courier.
    ///
    /// @return whether it was delivered
    boolean showFirstOrder(Consumer<String> line);

    /// Whether whoever ordered can read outside how the order that was shown has ended.
    ///
    /// @param line hears it
    boolean isToldOutside(Consumer<String> line);

    /// Makes the stores, their stock and the couriers exist; loading again changes nothing.
    ///
    /// @return one line that says what is there, e.g. `60 stores, 40 couriers, 900 items`
    String load();

    /// Stores and couriers answer from here on, until [#close()].
    void open();

    /// Requests that a visitor can send and that this city can serve.
    SampleRequests samples();

    /// Whom a visitor can be.
    List<Player> players();

    /// The visitor has come: from here on nobody of the city does it.
    void welcome(Player player);

    /// For some minutes nobody else brings anything, so that the visitor who is the courier gets what there is.
    void leaveRoundToVisitor();

    /// For the clerk, a neighbour orders something. With sample data, the courier, keeper and crew get new work too.
    void prepareWorkFor(Player player);

    /// Gives every role something to do or see, including a week of past orders. It returns at once and works in the
    /// background. Call [#players()] first.
    ///
    /// @param providerKey of the sandbox payment provider
    /// @param line receives one line, the outcome
    void addSampleData(String providerKey, Consumer<String> line);

    /// Adds the vending machine and connects its maker's simulated cloud, unless that has happened.
    void connectVendingMachine();

    /// Enters a pickup code at the vending machine, and returns the text for its display.
    ///
    /// @param jams whether one piece stays in the machine
    String enterAtVendingMachine(String code, boolean jams);

    /// Places one order as the demo platform and tells its timeline, a line at a time, as it happens.
    ///
    /// @return whether it was delivered
    boolean showOneOrder(Consumer<String> line);

    /// Lets residents place that many orders and waits for the end of each.
    ///
    /// @param progress told as orders end
    /// @return the lines of the summary: delivered, unfulfilled by reason, p50 and p95 of each step
    CityDay day(int orders, DayProgress progress);

    /// Everybody is at work, and the shelves are full.
    void stockUp();

    /// Lets residents place orders at a steady rate for that long, whether or not the API keeps up.
    ///
    /// It returns when each has an answer or has given up; orders may be under way by then.
    Rushed rush(double ordersPerSecond, Duration time);

    /// Stores and couriers stop answering. Does nothing when they already have.
    @Override
    void close();

    /// Bodies of requests, JSON on one line, fit for single quotes in a shell.
    ///
    /// @param quote for `POST /v1/quotes`
    /// @param order for `POST /v1/orders`
    record SampleRequests(String quote, String order) {}

    /// How a day of orders went.
    ///
    /// @param explained whether each order that was not delivered can be explained by what the API says of it
    record CityDay(int placed, int delivered, boolean explained, List<String> summary) {

        /// The same, with more to say.
        public CityDay with(List<String> more) {
            return new CityDay(
                    placed,
                    delivered,
                    explained,
                    Stream.concat(summary.stream(), more.stream()).toList());
        }
    }

    /// How a rush went.
    ///
    /// @param asked how many orders residents tried to place
    /// @param givenUp how many never learned whether their order was placed
    record Rushed(int asked, int confirmed, int refused, int givenUp) {}

    /// Hears how far a day has come.
    @FunctionalInterface
    interface DayProgress {
        void ended(int ended, int orders);
    }
}
