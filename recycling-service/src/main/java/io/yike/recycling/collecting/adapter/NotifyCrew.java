package io.yike.recycling.collecting.adapter;

import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.payments.Money;
import io.yike.recycling.RecyclingSettings;
import io.yike.recycling.collecting.CrewNotices;
import io.yike.recycling.collecting.Crews;
import io.yike.recycling.collecting.Stops;
import io.yike.recycling.collecting.domain.Crew;
import io.yike.recycling.collecting.domain.CrewNotice;
import io.yike.recycling.collecting.domain.Stop;
import io.yike.recycling.pickups.PickupCharges;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/// Runs an action on a crew's work. If the caller is an operator and the action had an effect, the same transaction
/// stores a notice for the crew. A refused or repeated action stores none.
@Component
class NotifyCrew {

    private final Crews crews;
    private final Stops stops;
    private final PickupCharges charges;
    private final CrewNotices notices;
    private final CurrentCaller currentCaller;
    private final TransactionTemplate transactions;
    private final RecyclingSettings settings;
    private final Clock clock;

    NotifyCrew(
            Crews crews,
            Stops stops,
            PickupCharges charges,
            CrewNotices notices,
            CurrentCaller currentCaller,
            TransactionTemplate transactions,
            RecyclingSettings settings,
            Clock clock) {
        this.crews = crews;
        this.stops = stops;
        this.charges = charges;
        this.notices = notices;
        this.currentCaller = currentCaller;
        this.transactions = transactions;
        this.settings = settings;
        this.clock = clock;
    }

    <T> T ofShift(Crew crew, CrewNotice.Kind kind, @Nullable String reason, Supplier<T> action) {
        LocalDate day = crew.day(clock.instant(), settings.zone());
        return ifChanged(
                () -> crews.shift(crew.id(), day), action, _ -> notices.add(crew.id(), kind, null, reason, null));
    }

    <T> T ofReport(UUID stopId, CrewNotice.Kind kind, Supplier<T> action) {
        return ifChanged(
                () -> stops.findStop(stopId)
                        .filter(stop -> stop.outcome() != null)
                        .map(this::reportOf),
                action,
                _ -> notices.add(stops.findStop(stopId).orElseThrow().crewId(), kind, stopId, null, null));
    }

    /// A correction can change the cash alone, which the stop does not store.
    private record Report(Stop stop, @Nullable Money cash) {}

    private Report reportOf(Stop stop) {
        Money cash = Optional.ofNullable(stop.pickupId())
                .map(id -> charges.of(List.of(id)).get(id))
                .map(charged -> charged.cash())
                .orElse(null);
        return new Report(stop, cash);
    }

    <T> T ofUnloading(UUID crewId, Supplier<T> action) {
        return ifChanged(
                () -> crews.loaded(crewId),
                action,
                load -> notices.add(crewId, CrewNotice.Kind.UNLOADED, null, null, load.grams()));
    }

    <T> T ofTransfer(UUID crewId, UUID toCrewId, Supplier<T> action) {
        return ifChanged(() -> crews.loaded(crewId), action, load -> {
            notices.add(crewId, CrewNotice.Kind.LOAD_GIVEN, null, null, load.grams());
            notices.add(toCrewId, CrewNotice.Kind.LOAD_RECEIVED, null, null, load.grams());
        });
    }

    /// Another plant changes where the crew must drive. The planner takes care of the other fields.
    <T> T ofEdit(UUID crewId, Supplier<T> action) {
        return ifChanged(
                () -> crews.findCrew(crewId).map(Crew::plantId),
                action,
                _ -> notices.add(crewId, CrewNotice.Kind.PLANT_CHANGED, null, null, null));
    }

    /// Passes the earlier state to `notify` if the action changes it.
    private <S, T> T ifChanged(Supplier<S> state, Supplier<T> action, Consumer<S> notify) {
        if (!currentCaller.get().has(Role.OPERATOR)) {
            return action.get();
        }
        return Objects.requireNonNull(transactions.execute(_ -> {
            S before = state.get();
            T result = action.get();
            if (!before.equals(state.get())) {
                notify.accept(before);
            }
            return result;
        }));
    }
}
