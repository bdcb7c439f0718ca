package io.yike.demo;

import io.yike.travel.Coordinate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// An order, a loan or a drop-off that a visitor takes through the web apps of its people. A city has one run of each
/// tour at a time, which all its pages show.
public interface Tour {

    /// Continues the run in progress, or prepares a new one if there is none.
    ///
    /// @param language the visitor's, such as `en`
    void open(String language);

    /// Ends the run in progress, and prepares a new one.
    void restart(String language);

    /// Returns the state, and records that a page shows the tour.
    State watch();

    /// Records that no page shows the tour. What the resident starts next is then left to the simulated people.
    void leave();

    /// Does the step as its person would. Does nothing if the tour is at another step.
    void perform(Step step);

    /// What the visitor does next, or waits for.
    enum Step {
        PREPARING,
        /// The visitor has started something that the tour cannot follow, such as a scheduled order.
        OTHER_KIND,
        /// The order or loan has ended without its outcome.
        CANCELLED,

        ORDER,
        ROUTING,
        ACCEPT_ORDER,
        FINDING_COURIER,
        ACCEPT_DELIVERY,
        PACK,
        /// The bag is at a store whose clerk is simulated.
        OTHER_STORE,
        /// A simulated courier has the delivery.
        OTHER_COURIER,
        PICK_UP,
        RIDING,
        HAND_OVER,
        DELIVERED,

        BOOK,
        HOLDING_DEPOSIT,
        CHECK_OUT,
        CHECK_IN,
        RELEASING_DEPOSIT,
        RETURNED,

        GET_CODE,
        ENTER_CODE,
        PUT_IN,
        PLANNING_ROUTE,
        /// The crew has other stops before the bin.
        EARLIER_STOPS,
        ARRIVE,
        EMPTY_BIN,
        EMPTIED
    }

    /// What the tour's page shows.
    ///
    /// @param run counts the runs, so that a page notices a restart
    /// @param code the code to type at this step
    /// @param rescued the step that the tour did itself just before, because its offer was about to expire
    /// @param failure why the last API call failed; null after one that succeeded
    record State(
            int run,
            Step step,
            @Nullable String code,
            @Nullable Step rescued,
            View view,
            @Nullable String failure) {}

    /// The part of the state that differs between tours.
    ///
    /// @param subjectId the order, booking or drop-off; null until it exists
    /// @param isStartedByTour whether the tour created it, so that the resident's app has not gone to it by itself
    /// @param pages by person, the path that their app shows; empty while preparing
    /// @param eventKeys the ids whose events belong to the run
    /// @param facts a record with what this tour explains
    record View(
            @Nullable UUID subjectId,
            boolean isStartedByTour,
            Map<String, String> pages,
            List<String> eventKeys,
            Object facts) {}

    /// The people and places of the tours. Each name is in Chinese and in English.
    record Scene(
            Named resident,
            Named courier,
            Named store,
            Named keeper,
            Named facility,
            Named crew,
            Coordinate home,
            int stores,
            int couriers) {}

    /// A name as the API has it.
    record Named(String name, String secondName) {}
}
