package io.yike.order.rounds.adapter;

import io.yike.contracts.event.StoreListed;
import io.yike.contracts.store.client.StoresApi;
import io.yike.contracts.store.model.AvailabilityJson;
import io.yike.contracts.store.model.AvailabilityStateJson;
import io.yike.contracts.store.model.HoursExceptionJson;
import io.yike.contracts.store.model.HoursJson;
import io.yike.contracts.store.model.StoreJson;
import io.yike.contracts.store.model.StoreStandingJson;
import io.yike.kit.deadline.DeadlineHandler;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.event.EventHandler;
import io.yike.kit.event.EventOutcome;
import io.yike.kit.http.ServiceClients;
import io.yike.kit.time.Holidays;
import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.time.Span;
import io.yike.order.quoting.domain.Window;
import io.yike.order.rounds.ChangeRound;
import io.yike.order.rounds.Rounds;
import io.yike.order.rounds.domain.Round;
import io.yike.order.rounds.domain.RoundState;
import io.yike.order.rounds.domain.RoundTerms;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/// Cancels the rounds that a store cannot hand out any more: it is suspended or retired, or closed for their whole
/// window. A listing does not tell a suspension from a pause, so a deadline reads the store as it is now.
@Configuration(proxyBeanMethods = false)
class StoreClosures {

    private static final String CHECK = "round-store-changed";
    private static final String MEAL_START = "round-meal-starts";

    @Bean
    EventHandler<StoreListed> roundsOnStoreListed(Rounds rounds, Deadlines deadlines, Clock clock) {
        return EventHandler.of(StoreListed.TYPE, StoreListed.class, StoreListed::storeId, event -> {
            Instant now = clock.instant();
            List<UUID> coming = rounds.listComing(event.data().storeId(), now);
            coming.forEach(roundId -> deadlines.set(CHECK, roundId.toString(), now));
            return coming.isEmpty() ? EventOutcome.ignored("the store has no round") : EventOutcome.applied();
        });
    }

    @Bean
    DeadlineHandler roundsStoreHasChanged(
            Rounds rounds, ChangeRound changeRound, Deadlines deadlines, ServiceClients clients) {
        return withStore(CHECK, rounds, clients, (store, round, now) -> {
            RoundTerms terms = round.terms();
            if (!isActive(store)) {
                // The store can finish the orders that it has accepted.
                if (round.state() == RoundState.OPEN) {
                    changeRound.cancelAtClosure(round.id(), now);
                }
            } else if (now.isBefore(terms.window().start())) {
                if (isClosedFor(store, terms.window())) {
                    changeRound.cancelAtClosure(round.id(), now);
                } else if (terms.meal() != null && isClosedWithoutEnd(store)) {
                    // The store may still reopen.
                    deadlines.set(
                            MEAL_START, round.id().toString(), terms.window().start());
                }
            } else if (isServedAtCounter(terms) && (isClosedFor(store, terms.window()) || isClosedWithoutEnd(store))) {
                changeRound.cancelAtClosure(round.id(), now);
            }
        });
    }

    @Bean
    DeadlineHandler mealOfClosedStoreStarts(
            Rounds rounds, ChangeRound changeRound, Deadlines deadlines, ServiceClients clients) {
        return withStore(MEAL_START, rounds, clients, (store, round, now) -> {
            Instant start = round.terms().window().start();
            if (now.isBefore(start)) {
                // The meal was postponed.
                deadlines.set(MEAL_START, round.id().toString(), start);
            } else if (isActive(store) && isClosedWithoutEnd(store)) {
                changeRound.cancelAtClosure(round.id(), now);
            }
        });
    }

    private interface Check {

        void run(StoreJson store, Round locked, Instant now);
    }

    private static DeadlineHandler withStore(String kind, Rounds rounds, ServiceClients clients, Check check) {
        StoresApi stores = clients.create(StoresApi.class, "store-service");
        return new RoundDeadlines.Handler(kind, (roundId, now) -> {
            UUID storeId = rounds.find(roundId).orElseThrow().terms().storeId();
            StoreJson store = Objects.requireNonNull(stores.getStore(storeId).getBody());
            check.run(store, rounds.lock(roundId), now);
        });
    }

    /// Once the window has begun, a group buy's bags can wait for the store to reopen, and a pickup point has its
    /// meals.
    private static boolean isServedAtCounter(RoundTerms terms) {
        return terms.meal() != null && terms.pickupPointId() == null;
    }

    private static boolean isActive(StoreJson store) {
        StoreStandingJson standing = store.getAvailability().getStanding();
        return standing == null || standing == StoreStandingJson.ACTIVE;
    }

    private static boolean isClosedWithoutEnd(StoreJson store) {
        return store.getAvailability().getState() == AvailabilityStateJson.CLOSED
                && store.getAvailability().getUntil() == null;
    }

    private static boolean isClosedFor(StoreJson store, Window window) {
        AvailabilityJson availability = store.getAvailability();
        OffsetDateTime until = availability.getUntil();
        boolean reopensTooLate = availability.getState() == AvailabilityStateJson.CLOSED
                && until != null
                && !until.toInstant().isBefore(window.end());
        return reopensTooLate
                || hours(store.getHours())
                        .openings(new Span(window.start(), window.end()), ZoneId.of(store.getTimeZone()))
                        .isEmpty();
    }

    private static OpeningHours hours(HoursJson json) {
        Map<DayOfWeek, List<Opening>> weekly = new EnumMap<>(DayOfWeek.class);
        json.getWeekly()
                .forEach(each -> weekly.computeIfAbsent(
                                DayOfWeek.valueOf(each.getDay().name()), _ -> new ArrayList<>())
                        .add(new Opening(minute(each.getOpens()), minute(each.getCloses()))));
        Map<LocalDate, List<Opening>> exceptions = new HashMap<>();
        for (HoursExceptionJson day : Objects.requireNonNullElse(json.getExceptions(), List.<HoursExceptionJson>of())) {
            exceptions.put(
                    day.getDate(),
                    day.getOpenings().stream()
                            .map(each -> new Opening(minute(each.getOpens()), minute(each.getCloses())))
                            .toList());
        }
        Set<LocalDate> holidays = Set.copyOf(Objects.requireNonNullElse(json.getHolidays(), List.of()));
        return new OpeningHours(
                weekly, exceptions, new Holidays(!Boolean.FALSE.equals(json.getFollowsHolidays()), holidays));
    }

    /// Converts `HH:mm`, which may be `24:00`.
    private static int minute(String time) {
        return Integer.parseInt(time.substring(0, 2)) * 60 + Integer.parseInt(time.substring(3));
    }
}
