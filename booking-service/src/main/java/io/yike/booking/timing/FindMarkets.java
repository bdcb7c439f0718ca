package io.yike.booking.timing;

import io.yike.booking.keeping.Facilities;
import io.yike.booking.keeping.Resources;
import io.yike.booking.keeping.domain.Facility;
import io.yike.booking.keeping.domain.Resource;
import io.yike.booking.timing.domain.Market;
import io.yike.booking.timing.domain.Pool;
import io.yike.booking.timing.domain.Terms;
import io.yike.booking.timing.domain.TimeRules;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Finds markets with their next dates, free stalls and approved signs.
@Component
@Transactional(readOnly = true)
public class FindMarkets {

    private static final int MOST_MARKETS = 20;
    private static final int MOST_DATES = 20;

    /// No opening period of one day, and no buffer, is longer.
    private static final Duration A_DAY = Duration.ofDays(1);

    private final Nearby nearby;
    private final Facilities facilities;
    private final Resources resources;
    private final Loads loads;
    private final StallRequests requests;
    private final Clock clock;

    FindMarkets(
            Nearby nearby,
            Facilities facilities,
            Resources resources,
            Loads loads,
            StallRequests requests,
            Clock clock) {
        this.nearby = nearby;
        this.facilities = facilities;
        this.resources = resources;
        this.loads = loads;
        this.requests = requests;
        this.clock = clock;
    }

    /// Nearest first, or by name without a place.
    public List<Market> near(Nearby.@Nullable Place place, Duration ahead) {
        List<Market> markets = new ArrayList<>();
        Set<UUID> seen = new HashSet<>();
        Instant now = clock.instant();
        for (Nearby.Match match : nearby.listStalls(place, new Span(now, now.plus(ahead)))) {
            if (markets.size() < MOST_MARKETS && seen.add(match.facilityId())) {
                find(match.facilityId(), match.metres(), ahead).ifPresent(markets::add);
            }
        }
        return markets;
    }

    /// Empty if the facility has no stalls or no date.
    public Optional<Market> at(UUID facilityId, Duration ahead) {
        return find(facilityId, null, ahead);
    }

    private Optional<Market> find(UUID facilityId, @Nullable Integer metres, Duration ahead) {
        return facilities
                .find(facilityId)
                .filter(facility -> !facility.retired())
                .map(facility -> new Market(facility, metres, dates(facility, ahead)))
                .filter(market -> !market.dates().isEmpty());
    }

    private List<Market.Date> dates(Facility facility, Duration ahead) {
        Instant now = clock.instant();
        Span wanted = new Span(now, now.plus(ahead));
        // Widened, so that a market that is under way keeps its real start.
        List<Span> openings = facility.hours().openings(wanted.widened(A_DAY, A_DAY), facility.zone()).stream()
                .filter(wanted::overlaps)
                .toList();
        List<Resource> stalls = openings.isEmpty()
                ? List.of()
                : resources.list(facility.id()).stream()
                        .filter(resource -> resource.isStall() && !resource.retired())
                        .toList();
        if (stalls.isEmpty()) {
            return List.of();
        }
        List<UUID> ids = stalls.stream().map(Resource::id).toList();
        Map<UUID, Integer> units = loads.units(ids);
        Span all = new Span(openings.getFirst().start(), openings.getLast().end());
        Map<UUID, List<Span>> taken = loads.taken(ids, all.widened(A_DAY, A_DAY), now, null);
        List<StallRequests.Sign> signs = requests.approvedSigns(facility.id(), ids, now);
        List<Span> waiting = requests.waiting(facility.id(), ids);
        return openings.stream()
                .map(span -> new Market.Date(
                        span,
                        stalls.stream()
                                .flatMap(stall -> offer(facility, stall, pool(stall, units, taken), span, now).stream())
                                .toList(),
                        (int) waiting.stream().filter(span::overlaps).count(),
                        signs.stream()
                                .filter(sign -> sign.span().overlaps(span))
                                .map(StallRequests.Sign::text)
                                .toList()))
                .filter(date -> !date.kinds().isEmpty())
                .limit(MOST_DATES)
                .toList();
    }

    private static Pool pool(Resource stall, Map<UUID, Integer> units, Map<UUID, List<Span>> taken) {
        return new Pool(stall.id(), units.getOrDefault(stall.id(), 0), 1, taken.getOrDefault(stall.id(), List.of()));
    }

    /// Empty if none of these stalls is in service then.
    private static Optional<Market.Stalls> offer(Facility facility, Resource stall, Pool pool, Span span, Instant now) {
        List<Span> blackouts = stall.profile().blackouts();
        if (pool.units() == 0 || blackouts.stream().anyMatch(span::overlaps)) {
            return Optional.empty();
        }
        Terms terms =
                new Terms(facility.zone(), facility.hours(), stall.profile().rules(), blackouts);
        return Optional.of(new Market.Stalls(
                stall.id(),
                pool.units(),
                pool.freeThroughout(terms.blocked(span)),
                TimeRules.refuse(terms, span, now).isEmpty()));
    }
}
