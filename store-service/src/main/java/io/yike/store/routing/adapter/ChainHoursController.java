package io.yike.store.routing.adapter;

import io.yike.contracts.store.api.ChainHoursApi;
import io.yike.contracts.store.model.BranchHoursChangeJson;
import io.yike.contracts.store.model.ChainHoursChangeJson;
import io.yike.contracts.store.model.ChainHoursResultJson;
import io.yike.contracts.store.model.DayChangeJson;
import io.yike.contracts.store.model.HoursJson;
import io.yike.contracts.store.model.OpeningJson;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.time.Opening;
import io.yike.kit.time.OpeningHours;
import io.yike.kit.wire.WireValues;
import io.yike.store.registering.RegisterStore;
import io.yike.store.registering.StoreAccess;
import io.yike.store.registering.Stores;
import io.yike.store.registering.domain.Store;
import io.yike.store.registering.wire.ProfileWire;
import io.yike.store.routing.domain.DayPeriods;
import io.yike.store.wire.Wire;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// Changes the opening hours of a chain's stores. Each store has its own transaction, and a repeated request completes
/// an interrupted one.
@RestController
class ChainHoursController implements ChainHoursApi {

    /// The most exceptions that the contract lets a store's hours have.
    private static final int MAX_EXCEPTIONS = 366;

    private final Stores stores;
    private final RegisterStore registerStore;
    private final ComingOrdersController comingOrders;
    private final StoreAccess access;

    ChainHoursController(
            Stores stores, RegisterStore registerStore, ComingOrdersController comingOrders, StoreAccess access) {
        this.stores = stores;
        this.registerStore = registerStore;
        this.comingOrders = comingOrders;
        this.access = access;
    }

    @Override
    public ResponseEntity<ChainHoursResultJson> changeChainHours(
            UUID chainId, ChainHoursChangeJson request, @Nullable Integer cancelsAtMost) {
        access.requireChain(chainId);
        UnaryOperator<OpeningHours> change = change(request);
        List<Store> chosen = choose(stores.listOfChain(chainId), orEmpty(request.getStoreIds()));
        List<Store> changing = chosen.stream()
                .filter(store -> !change.apply(store.profile().hours())
                        .equals(store.profile().hours()))
                .toList();
        if (changing.stream()
                .anyMatch(store -> change.apply(store.profile().hours()).overlap())) {
            throw Wire.refused("hours", "hours_overlap", "Opening hours overlap");
        }
        List<BranchHoursChangeJson> changes = new ArrayList<>();
        for (Store store : changing) {
            changes.add(new BranchHoursChangeJson(
                            store.id(),
                            store.profile().name(),
                            comingOrders
                                    .affectedBy(change.apply(store.profile().hours()), store)
                                    .getItems())
                    .reference(store.profile().reference())
                    .before(ProfileWire.hours(store.profile().hours()))
                    .after(ProfileWire.hours(change.apply(store.profile().hours()))));
        }
        if (!Boolean.TRUE.equals(request.getTrial())) {
            Wire.requireConsent(
                    changes.stream()
                            .mapToInt(each -> each.getAffectedOrders().size())
                            .sum(),
                    cancelsAtMost);
            changing.forEach(store -> registerStore.changeHours(store.id(), change));
        }
        return ResponseEntity.ok(new ChainHoursResultJson(changes, chosen.size() - changing.size()));
    }

    private static UnaryOperator<OpeningHours> change(ChainHoursChangeJson request) {
        OpeningHours stated = ProfileWire.parseHours(
                new HoursJson(orEmpty(request.getWeekly())).exceptions(request.getExceptions()), "hours");
        List<LocalDate> regularDates = orEmpty(request.getRegularDates());
        List<DayChangeJson> days = orEmpty(request.getDays());
        if (stated.weekly().isEmpty() && days.isEmpty() && stated.exceptions().isEmpty() && regularDates.isEmpty()) {
            throw new ProblemException(
                    Problem.malformed("weekly", "required", "Set weekly, days, exceptions or regularDates"));
        }
        return before -> {
            NavigableMap<LocalDate, List<Opening>> exceptions = new TreeMap<>(before.exceptions());
            regularDates.forEach(exceptions::remove);
            exceptions.putAll(stated.exceptions());
            while (exceptions.size() > MAX_EXCEPTIONS) {
                exceptions.pollFirstEntry();
            }
            Map<DayOfWeek, List<Opening>> weekly =
                    new HashMap<>(stated.weekly().isEmpty() ? before.weekly() : stated.weekly());
            for (DayChangeJson change : days) {
                DayOfWeek day = DayOfWeek.valueOf(change.getDay().name());
                weekly.put(day, changed(weekly.getOrDefault(day, List.of()), change));
            }
            weekly.values().removeIf(List::isEmpty);
            return new OpeningHours(weekly, exceptions, before.holidays());
        };
    }

    /// Returns one store's periods of a weekday after the change.
    private static List<Opening> changed(List<Opening> before, DayChangeJson change) {
        String opens = change.getOpens();
        String closes = change.getCloses();
        List<OpeningJson> openings = orEmpty(change.getOpenings());
        if (opens == null && closes == null) {
            return openings.stream()
                    .map(each -> ProfileWire.opening(each.getOpens(), each.getCloses(), "days"))
                    .toList();
        }
        if (!openings.isEmpty()) {
            throw new ProblemException(
                    Problem.malformed("days", "malformed", "Set either openings, or opens and closes"));
        }
        List<Opening> periods = opens == null
                ? before
                : DayPeriods.openingAt(
                        before, ProfileWire.opening(opens, "24:00", "days").opensMinute());
        return closes == null ? periods : DayPeriods.closingAt(periods, WireValues.minute(closes));
    }

    /// A machine has no staff, so it keeps its hours unless the request names it.
    private static List<Store> choose(List<Store> ofChain, List<UUID> storeIds) {
        Set<UUID> wanted = Set.copyOf(storeIds);
        List<Store> chosen = ofChain.stream()
                .filter(store -> wanted.isEmpty()
                        ? !store.isRetired() && !store.profile().unattended()
                        : wanted.contains(store.id()))
                .toList();
        if (chosen.size() < wanted.size()) {
            throw new ProblemException(Problem.notFound());
        }
        return chosen;
    }

    private static <T> List<T> orEmpty(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }
}
