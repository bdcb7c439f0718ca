package io.yike.demo.city.samples;

import io.yike.contracts.booking.model.BookingJson;
import io.yike.contracts.booking.model.BookingPageJson;
import io.yike.contracts.booking.model.BookingStateJson;
import io.yike.contracts.booking.model.ConditionJson;
import io.yike.contracts.booking.model.NewBookingJson;
import io.yike.contracts.booking.model.NewLineJson;
import io.yike.contracts.booking.model.ReturnedUnitJson;
import io.yike.demo.city.Amenities.Amenity;
import io.yike.demo.city.CommunityCentre;
import io.yike.demo.city.SharedFacilities;
import io.yike.demo.city.StoreRequests;
import io.yike.demo.city.Town;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.api.ApiResult.Success;
import io.yike.demo.city.district.People;
import io.yike.demo.city.district.SeededRandom;
import io.yike.demo.city.history.Backdating;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Sample bookings: work for the keeper in the next hours, and the days before and after.
public final class SampleBookings {

    /// The confirmation of a booking, which pays any fee and deposit with the demo's card.
    public static final Map<String, Object> PAID_BY_CARD =
            Map.of("payment", Map.of("method", "provider", "token", "tok_ok"));

    private static final Duration DUE_WITHIN = Duration.ofHours(1);
    private static final Duration LEAD = Duration.ofMinutes(1);
    private static final int BOOKINGS_PER_DAY = 5;

    /// A booking in the next hours.
    ///
    /// @param amenity the key of the room or tool
    /// @param inMinutes the minutes from now until the start, which is rounded up to the resource's booking step
    private record Plan(String amenity, int inMinutes, int hours, boolean isHandedOut) {}

    private static final List<Plan> NEXT_HOURS = List.of(
            new Plan("Drill", 0, 3, false),
            new Plan("Ladder", 0, 1, true),
            new Plan("Hand truck", 0, 2, true),
            new Plan("Library corner", 0, 2, false),
            new Plan("Projector", 90, 2, false),
            new Plan("Kitchen", 90, 2, false),
            new Plan("Window side", 150, 1, false));

    /// What residents usually book, from which hour.
    private record Habit(String amenity, int hour, int hours) {}

    private static final List<Habit> HABITS = List.of(
            new Habit("Kitchen", 17, 2),
            new Habit("Kitchen", 10, 3),
            new Habit("Window side", 14, 3),
            new Habit("Fireplace side", 9, 2),
            new Habit("Library corner", 19, 2),
            new Habit("Drill", 10, 4),
            new Habit("Ladder", 15, 2),
            new Habit("Sewing machine", 13, 5),
            new Habit("Pressure washer", 9, 3));

    private static final Habit REQUEST = new Habit("Roof terrace", 18, 3);

    private final Town town;
    private final SharedFacilities facilities;
    private final CommunityCentre centre;

    SampleBookings(Town town, SharedFacilities facilities, CommunityCentre centre) {
        this.town = town;
        this.facilities = facilities;
        this.centre = centre;
    }

    /// Books the next hours, unless a room or tool is due within the hour. Skips times that are taken.
    synchronized void topUp() {
        centre.keepOpen();
        var now = town.clock().instant();
        var due = facilities
                .keeper()
                .get(
                        "/v1/bookings?state=confirmed&from=%s&until=%s".formatted(now, now.plus(DUE_WITHIN)),
                        BookingPageJson.class)
                .get();
        if (due.getItems().stream().allMatch(booking -> booking.getVisit() != null)) {
            var random = SeededRandom.of(town.district().seed(), "bookings/" + now);
            for (var plan : NEXT_HOURS) {
                var start = nextStart(CommunityCentre.amenity(plan.amenity()), now.plusSeconds(60L * plan.inMinutes()));
                book(plan.amenity(), start, plan.hours(), random)
                        .filter(_ -> plan.isHandedOut())
                        .ifPresent(this::handOut);
            }
            book(
                    REQUEST.amenity(),
                    at(LocalDate.ofInstant(now, StoreRequests.ZONE).plusDays(3), REQUEST),
                    REQUEST.hours(),
                    random);
        }
    }

    /// Books a coming day.
    void fillComingDay(LocalDate day) {
        var random = SeededRandom.of(town.district().seed(), "bookings/" + day);
        for (var habit : random.sample(BOOKINGS_PER_DAY, HABITS)) {
            book(habit.amenity(), at(day, habit), habit.hours(), random);
        }
    }

    /// Fills a past day with bookings that are made, used and ended now, and then backdated.
    void fillPastDay(LocalDate day, Backdating backdating) throws SQLException {
        var random = SeededRandom.of(town.district().seed(), "bookings/" + day);
        for (var habit : random.sample(BOOKINGS_PER_DAY, HABITS)) {
            var start = nextStart(
                    CommunityCentre.amenity(habit.amenity()), town.clock().instant());
            var used = book(habit.amenity(), start, Math.min(habit.hours(), 3), random)
                    .flatMap(this::handOut);
            if (used.isPresent()) {
                takeBack(facilities.keeper(), used.get());
                var then = at(day, habit);
                backdating.booking(
                        used.get().getBookingId(),
                        then,
                        then.plus(Duration.between(
                                used.get().getStart(), used.get().getEnd())));
            }
        }
    }

    /// The first time after that one at which a booking of the room or tool can start.
    public static Instant nextStart(Amenity amenity, Instant after) {
        long step = amenity.rules().getStepMinutes() * 60L;
        return Instant.ofEpochSecond(Math.ceilDiv(after.plus(LEAD).getEpochSecond(), step) * step);
    }

    /// Takes everything back in good condition, and releases any deposit.
    public static void takeBack(ApiClient keeper, BookingJson booking) {
        var path = "/v1/bookings/" + booking.getBookingId();
        if (booking.getState() != BookingStateJson.COMPLETED) {
            var units = booking.getLines().stream()
                    .flatMap(line -> line.getUnits().stream())
                    .filter(unit -> Boolean.TRUE.equals(unit.getOut()))
                    .map(unit -> new ReturnedUnitJson(unit.getUnitId(), ConditionJson.GOOD))
                    .toList();
            // A room has no units, and the client leaves empty lists out of other kinds of body.
            var report = JsonMapper.shared().createObjectNode().putPOJO("units", units);
            keeper.post(path + "/take-back", report, JsonNode.class).get();
        }
        if (booking.getCharges() != null && booking.getCharges().getDeposit().getAmount() > 0) {
            keeper.post(
                    path + "/deposit",
                    Map.of("keep", Map.of("amount", 0, "currency", StoreRequests.CURRENCY)),
                    JsonNode.class);
        }
    }

    private static Instant at(LocalDate day, Habit habit) {
        return day.atTime(habit.hour(), 0).atZone(StoreRequests.ZONE).toInstant();
    }

    /// @return the confirmed booking; empty if its time is not free
    private Optional<BookingJson> book(String amenity, Instant start, int hours, SeededRandom random) {
        var resident = random.oneOf(facilities.residents());
        var from = start.atOffset(ZoneOffset.UTC);
        var booking = new NewBookingJson(from, from.plusHours(hours), List.of(new NewLineJson(centre.idOf(amenity))))
                .residentName(People.name(SeededRandom.of(town.district().seed(), "resident/" + resident.id()))
                        .local());
        if (resident.app().post("/v1/bookings", "sample-" + UUID.randomUUID(), booking, BookingJson.class)
                        instanceof Success<BookingJson>(var held, var _)
                && resident.app()
                                .post(
                                        "/v1/bookings/" + held.getBookingId() + "/confirm",
                                        PAID_BY_CARD,
                                        BookingJson.class)
                        instanceof Success<BookingJson>(var confirmed, var _)) {
            return Optional.of(confirmed);
        }
        return Optional.empty();
    }

    private Optional<BookingJson> handOut(BookingJson booking) {
        return facilities
                                .keeper()
                                .post(
                                        "/v1/bookings/" + booking.getBookingId() + "/hand-out",
                                        Map.of(),
                                        BookingJson.class)
                        instanceof Success<BookingJson>(var lent, var _)
                ? Optional.of(lent)
                : Optional.empty();
    }
}
