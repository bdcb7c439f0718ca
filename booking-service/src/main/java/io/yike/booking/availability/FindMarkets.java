package io.yike.booking.availability;

import io.yike.booking.availability.domain.Market;
import io.yike.booking.availability.domain.Pool;
import io.yike.booking.availability.domain.TimeConstraints;
import io.yike.booking.availability.domain.TimeRules;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.Resource;
import io.yike.kit.page.Capped;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Finds markets with their next dates, free stalls and approved signs.
@Component
@Transactional(readOnly = true)
public class FindMarkets {

    private static final int MAX_MARKETS = 20;
    private static final int MAX_DATES = 20;

    /// The margin by which searched spans are widened. No opening period and no booking buffer is longer than a
    /// day.
    private static final Duration A_DAY = Duration.ofDays(1);

    private final NearbyResources nearby;
    private final Facilities facilities;
    private final Resources resources;
    private final Occupancy occupancy;
    private final StallRequests requests;
    private final Clock clock;

    FindMarkets(
            NearbyResources nearby,
            Facilities facilities,
            Resources resources,
            Occupancy occupancy,
            StallRequests requests,
            Clock clock) {
        this.nearby = nearby;
        this.facilities = facilities;
        this.resources = resources;
        this.occupancy = occupancy;
        this.requests = requests;
        this.clock = clock;
    }

    /// Returns the markets that open within the period `ahead`, nearest first. Without a place, they are ordered
    /// by name.
    public Capped<Market> near(NearbyResources.@Nullable Place place, Duration ahead) {
        return Capped.of(MAX_MARKETS, limit -> near(place, ahead, limit));
    }

    private List<Market> near(NearbyResources.@Nullable Place place, Duration ahead, int limit) {
        Instant now = clock.instant();
        Map<UUID, Candidate> candidates = new LinkedHashMap<>();
        nearby.listStalls(place, new Span(now, now.plus(ahead)))
                .forEach(match ->
                        candidates.putIfAbsent(match.facilityId(), new Candidate(match.facilityId(), match.metres())));
        return candidates.values().stream()
                .gather(Gatherers.windowFixed(limit))
                .flatMap(batch -> markets(batch, ahead).stream())
                .limit(limit)
                .toList();
    }

    /// Returns the facility's market with its dates within the period `ahead`. Empty if it has no stalls or no
    /// such date.
    public Optional<Market> at(UUID facilityId, Duration ahead) {
        return markets(List.of(new Candidate(facilityId, null)), ahead).stream().findFirst();
    }

    private record Candidate(UUID facilityId, @Nullable Integer metres) {}

    /// How the stalls of some facilities are used.
    private record Usage(
            Map<UUID, Integer> unitCountByStall,
            Map<UUID, List<Span>> claimedSpansByStall,
            Map<UUID, List<StallRequests.Sign>> signsByFacility,
            Map<UUID, List<Span>> waitingListSpansByFacility) {}

    /// Returns the markets of those candidates that have a date, in their order.
    private List<Market> markets(List<Candidate> candidates, Duration ahead) {
        Instant now = clock.instant();
        Span searchSpan = new Span(now, now.plus(ahead));
        Map<UUID, Facility> facilitiesById = facilities.findAll(
                candidates.stream().map(Candidate::facilityId).toList());
        List<Resource> stalls = resources.listStalls(facilitiesById.keySet()).stream()
                .filter(stall -> !stall.retired())
                .toList();
        List<UUID> ids = stalls.stream().map(Resource::id).toList();
        Span withOpenings = searchSpan.widened(A_DAY, A_DAY);
        Usage usage = new Usage(
                occupancy.units(ids),
                occupancy.claimedSpans(ids, withOpenings.widened(A_DAY, A_DAY), now, null),
                requests.approvedSigns(facilitiesById.keySet(), ids, now),
                requests.waitingListSpans(facilitiesById.keySet(), ids));
        return candidates.stream()
                .flatMap(candidate -> Stream.ofNullable(facilitiesById.get(candidate.facilityId()))
                        .map(facility ->
                                new Market(facility, candidate.metres(), dates(facility, stalls, usage, searchSpan))))
                .filter(market -> !market.dates().isEmpty())
                .toList();
    }

    private static List<Market.Date> dates(Facility facility, List<Resource> allStalls, Usage usage, Span searchSpan) {
        Instant now = searchSpan.start();
        // The searched span is widened, so that a market that is under way keeps its real start time.
        List<Span> openings = facility.hours().openings(searchSpan.widened(A_DAY, A_DAY), facility.zone()).stream()
                .filter(searchSpan::overlaps)
                .toList();
        List<Resource> stalls = allStalls.stream()
                .filter(stall -> stall.facilityId().equals(facility.id()))
                .toList();
        List<StallRequests.Sign> signs = usage.signsByFacility().getOrDefault(facility.id(), List.of());
        List<Span> waitingListSpans = usage.waitingListSpansByFacility().getOrDefault(facility.id(), List.of());
        return openings.stream()
                .map(span -> new Market.Date(
                        span,
                        stalls.stream()
                                .flatMap(stall ->
                                        stallAvailability(facility, stall, pool(stall, usage), span, now).stream())
                                .toList(),
                        (int) waitingListSpans.stream().filter(span::overlaps).count(),
                        signs.stream()
                                .filter(sign -> sign.span().overlaps(span))
                                .map(StallRequests.Sign::text)
                                .toList()))
                .filter(date -> !date.kinds().isEmpty())
                .limit(MAX_DATES)
                .toList();
    }

    private static Pool pool(Resource stall, Usage usage) {
        return new Pool(
                stall.id(),
                usage.unitCountByStall().getOrDefault(stall.id(), 0),
                1,
                usage.claimedSpansByStall().getOrDefault(stall.id(), List.of()));
    }

    /// Returns the total and free numbers of one kind of stall during a span. Empty if no such stall is in service
    /// then.
    private static Optional<Market.Stalls> stallAvailability(
            Facility facility, Resource stall, Pool pool, Span span, Instant now) {
        List<Span> blackouts = stall.profile().blackouts();
        if (pool.units() == 0 || blackouts.stream().anyMatch(span::overlaps)) {
            return Optional.empty();
        }
        TimeConstraints terms = new TimeConstraints(
                facility.zone(), facility.hours(), stall.profile().rules(), blackouts);
        return Optional.of(new Market.Stalls(
                stall.id(),
                pool.units(),
                pool.freeThroughout(terms.blocked(span)),
                TimeRules.findRefusal(terms, span, now).isEmpty()));
    }
}
