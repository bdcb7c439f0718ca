package io.yike.booking.availability;

import io.yike.booking.availability.FindFreeTimes.Selection;
import io.yike.booking.availability.FindFreeTimes.Times;
import io.yike.booking.availability.domain.FreeTimes;
import io.yike.booking.availability.domain.LoanCalendar;
import io.yike.booking.availability.domain.TimeConstraints;
import io.yike.booking.availability.domain.WallClock;
import io.yike.booking.facilities.Facilities;
import io.yike.booking.facilities.Resources;
import io.yike.booking.facilities.domain.Facility;
import io.yike.booking.facilities.domain.LoanTerms;
import io.yike.booking.facilities.domain.Resource;
import io.yike.booking.facilities.domain.Rules;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.time.Span;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/// Searches for rooms and items that are near a place and free at the wanted time.
@Component
public class SearchResources {

    /// The most candidates that are loaded and checked together.
    private static final int LARGEST_BATCH = 1_000;

    private static final int MAX_CATEGORIES = 200;

    private final WordMatching wordMatching = new WordMatching();
    private final NearbyResources nearby;
    private final Facilities facilities;
    private final Resources resources;
    private final FindFreeTimes findFreeTimes;
    private final Clock clock;

    SearchResources(
            NearbyResources nearby,
            Facilities facilities,
            Resources resources,
            FindFreeTimes findFreeTimes,
            Clock clock) {
        this.nearby = nearby;
        this.facilities = facilities;
        this.resources = resources;
        this.findFreeTimes = findFreeTimes;
        this.clock = clock;
    }

    /// The search criteria.
    ///
    /// @param begin the period in which the booking should start; null for any time
    /// @param words the search text; null to match all resources
    /// @param length the length of the booking; null for each resource's minimum length
    /// @param category null for all categories
    public record Search(
            NearbyResources.@Nullable Place place,
            NearbyResources.Filter filter,
            @Nullable Span begin,
            @Nullable Duration length,
            int quantity,
            @Nullable String words,
            @Nullable String category) {}

    /// One page of results, with counts that ignore the wanted time.
    ///
    /// @param categories the largest first; the counts also ignore the wanted category
    public record Results(Page<Found> page, int total, List<CategoryCount> categories) {}

    /// A category, as its first resource spells it, and the number of its resources.
    public record CategoryCount(String name, int count) {}

    /// A search result.
    ///
    /// @param free the first suitable free span; null if the search names no time
    public record Found(
            Facility facility,
            Resource resource,
            @Nullable Integer metres,
            @Nullable Span free) {}

    /// Returns one page. It checks the candidates in their order until the page is full, so no filter hides a match.
    @Transactional(readOnly = true)
    public Results search(Search search, @Nullable Cursor after, int limit) {
        List<NearbyResources.Match> inAnyCategory = matches(search);
        String category = search.category();
        List<NearbyResources.Match> matches = inAnyCategory.stream()
                .filter(match -> category == null || match.categories().stream().anyMatch(category::equalsIgnoreCase))
                .toList();
        List<Found> found = new ArrayList<>();
        int from = after == null ? 0 : positionAfter(after, matches);
        for (int size = limit + 1; from < matches.size() && found.size() <= limit; ) {
            int until = Math.min(matches.size(), from + size);
            found.addAll(available(matches.subList(from, until), search));
            from = until;
            size = Math.min(size * 2, LARGEST_BATCH);
        }
        return new Results(
                Page.of(limit, _ -> found, last -> cursorOf(last.resource(), matches)),
                matches.size(),
                countCategories(inAnyCategory));
    }

    private static List<CategoryCount> countCategories(List<NearbyResources.Match> matches) {
        Map<String, Integer> counts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        matches.forEach(match -> match.categories().forEach(name -> counts.merge(name, 1, Integer::sum)));
        return counts.entrySet().stream()
                .map(count -> new CategoryCount(count.getKey(), count.getValue()))
                .sorted(Comparator.comparingInt(category -> -category.count()))
                .limit(MAX_CATEGORIES)
                .toList();
    }

    private static Cursor cursorOf(Resource last, List<NearbyResources.Match> matches) {
        return new Cursor(last.createdAt(), last.id(), positionOf(last.id(), matches));
    }

    /// Continues after the previous page's last resource. If that no longer matches, its successor has its position.
    private static int positionAfter(Cursor after, List<NearbyResources.Match> matches) {
        int position = positionOf(after.id(), matches);
        return position < 0 ? Math.max(0, after.line()) : position + 1;
    }

    private static int positionOf(UUID resourceId, List<NearbyResources.Match> matches) {
        return matches.stream().map(NearbyResources.Match::resourceId).toList().indexOf(resourceId);
    }

    private List<NearbyResources.Match> matches(Search search) {
        String words = search.words();
        List<NearbyResources.Match> near = nearby.list(search.place(), search.filter(), words != null);
        List<NearbyResources.Match> ranked = words == null ? near : wordMatching.rank(words, near);
        return search.filter().people() == null
                ? ranked
                : ranked.stream()
                        .sorted(Comparator.comparing(match -> match.capacity() == Rules.NO_CAPACITY))
                        .toList();
    }

    /// Returns the candidates that are free at the wanted time, in their order.
    private List<Found> available(List<NearbyResources.Match> batch, Search search) {
        Span begin = search.begin();
        Map<UUID, Facility> facilitiesById = new HashMap<>(facilities.findAll(
                batch.stream().map(NearbyResources.Match::facilityId).toList()));
        // A booking starts while its facility is open.
        facilitiesById
                .values()
                .removeIf(facility -> begin != null
                        && facility.hours().openings(begin, facility.zone()).isEmpty());
        List<NearbyResources.Match> open = batch.stream()
                .filter(match -> facilitiesById.containsKey(match.facilityId()))
                .toList();
        if (open.isEmpty()) {
            return List.of();
        }
        Map<UUID, Resource> byId = resources.findWithRelatedRooms(
                open.stream().map(NearbyResources.Match::resourceId).toList());
        List<Found> candidates = open.stream()
                .map(match -> new Found(
                        Objects.requireNonNull(facilitiesById.get(match.facilityId())),
                        Objects.requireNonNull(byId.get(match.resourceId())),
                        match.metres(),
                        null))
                .toList();
        if (begin == null) {
            return candidates;
        }
        List<Selection> selections =
                candidates.stream()
                        .collect(Collectors.groupingBy(found -> found.facility().id()))
                        .values()
                        .stream()
                        .map(ofFacility -> select(
                                ofFacility.getFirst().facility(),
                                ofFacility.stream().map(Found::resource).toList(),
                                begin,
                                search.length()))
                        .toList();
        Map<UUID, Times> times = findFreeTimes.timesByResource(selections, byId, search.quantity());
        return candidates.stream()
                .flatMap(found -> firstFittingSpan(
                        Objects.requireNonNull(times.get(found.resource().id())), begin, search.length())
                        .map(free -> new Found(found.facility(), found.resource(), found.metres(), free))
                        .stream())
                .toList();
    }

    /// Selects the resources for a period that holds their longest booking with the latest wanted start.
    private static Selection select(Facility facility, List<Resource> selected, Span begin, @Nullable Duration length) {
        LoanCalendar calendar = LoanCalendar.of(facility);
        Instant end = selected.stream()
                .flatMap(
                        resource -> Stream.ofNullable(resource.profile().rules().loan()))
                .map(LoanTerms::days)
                .distinct()
                .map(days -> calendar.dueAfter(calendar.dayOf(begin.end()), days))
                .reduce(
                        WallClock.end(begin.end(), longestBookingLength(selected, length), facility.zone()),
                        BinaryOperator.maxBy(Comparator.<Instant>naturalOrder()));
        return new Selection(facility, selected, new Span(begin.start(), end));
    }

    private static Duration longestBookingLength(List<Resource> selected, @Nullable Duration requested) {
        return selected.stream()
                .map(resource -> resource.profile().rules())
                .map(rules -> requested == null || requested.compareTo(rules.min()) < 0
                        ? rules.overnight() ? rules.max() : rules.min()
                        : requested.plus(rules.step()))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /// Returns the first free span that fits a booking which starts within the wanted period.
    private Optional<Span> firstFittingSpan(Times times, Span begin, @Nullable Duration length) {
        return times.free().stream()
                .flatMap(span -> length == null ? fromFirstLoan(span, begin, times.terms()).stream() : Stream.of(span))
                .filter(span -> FreeTimes.firstIn(span, length, times.terms())
                        .filter(first -> first.start().isBefore(begin.end()))
                        .filter(first -> length != null || lastsForALoan(span, first.start(), times.terms()))
                        .isPresent())
                .findFirst();
    }

    /// A resident's loan by days starts at opening time. A tool that comes free later in a day is therefore offered
    /// from the next open day.
    private Optional<Span> fromFirstLoan(Span free, Span begin, TimeConstraints terms) {
        Rules rules = terms.rules();
        LoanTerms loan = rules.loan();
        Instant notBefore =
                Collections.max(List.of(begin.start(), clock.instant().plus(rules.lead())));
        // A free span's start is rounded up to a step.
        Instant takenAt = free.start().minus(rules.step());
        if (loan == null || takenAt.isBefore(notBefore)) {
            return Optional.of(free);
        }
        LoanCalendar calendar = new LoanCalendar(terms.hours(), terms.zone());
        return calendar.dayOf(free.start())
                .datesUntil(calendar.dayOf(free.end()).plusDays(1))
                .map(day -> calendar.loanOn(day, loan.days(), notBefore))
                .filter(Optional::isPresent)
                .map(first -> first.orElseThrow().start())
                .filter(takenAt::isBefore)
                .findFirst()
                .flatMap(start -> Span.find(Collections.max(List.of(start, free.start())), free.end()));
    }

    /// Residents borrow a tool with loan days for all of them, so it must stay free until it would be due.
    private static boolean lastsForALoan(Span free, Instant start, TimeConstraints terms) {
        LoanTerms loan = terms.rules().loan();
        LoanCalendar calendar = new LoanCalendar(terms.hours(), terms.zone());
        return loan == null
                || !calendar.dueAfter(calendar.dayOf(start), loan.days()).isAfter(free.end());
    }
}
