package io.yike.city.outlets;

import io.yike.city.outlets.Listings.ListingUpdate;
import io.yike.city.outlets.Outlet.Closing;
import io.yike.city.outlets.Outlet.Profile;
import io.yike.city.outlets.Sources.OtherSources;
import io.yike.city.outlets.Sources.SourceEntry;
import io.yike.city.register.Entry;
import io.yike.city.rules.Rulebooks;
import io.yike.city.rules.Rulebooks.Rulebook;
import io.yike.city.rules.Rules;
import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.kit.id.Ids;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Applies the listings of stores, facilities and recycling points to outlets. A listing that matches an outlet from a
/// register is merged into it. Listings are classified again when the rulebook changes.
@Service
@Transactional
public class ApplyListing {

    private static final int BATCH_SIZE = 100;

    static final String TOOL_LENDING_SKILL = "borrow.tools";

    /// The provider name of a store that accepts parcels to send.
    static final String PARCEL_SENDING = "parcel_sending";

    private static final Map<String, String> SKILL_BY_PROVIDER =
            Map.of("tool", TOOL_LENDING_SKILL, "parcels", "parcel.hold", PARCEL_SENDING, "parcel.send");

    private final Listings listings;
    private final Outlets outlets;
    private final Sources sources;
    private final FindDuplicate findDuplicate;
    private final Rulebooks rulebooks;
    private final Ids ids;
    private final Clock clock;

    ApplyListing(
            Listings listings,
            Outlets outlets,
            Sources sources,
            FindDuplicate findDuplicate,
            Rulebooks rulebooks,
            Ids ids,
            Clock clock) {
        this.listings = listings;
        this.outlets = outlets;
        this.sources = sources;
        this.findDuplicate = findDuplicate;
        this.rulebooks = rulebooks;
        this.ids = ids;
        this.clock = clock;
    }

    @Bean
    static Recurring reclassifyListingsJob(ApplyListing applyListing) {
        return Deadlines.every(Duration.ofSeconds(5), "read-listings-anew", _ -> {
                    boolean hasMore = true;
                    while (hasMore) {
                        hasMore = applyListing.reclassifyBatch();
                    }
                })
                .onlyAfterChanges();
    }

    /// Applies a listing. Returns false if a newer one is stored, or if a new listing matches no category.
    public boolean apply(Listing listing, long sequence) {
        Listing previous = listings.findStored(listing).orElse(null);
        return listings.putIfNewer(listing, sequence, clock.instant())
                .map(update -> classify(update, previous, rulebooks.get()))
                .orElse(false);
    }

    /// Reclassifies one batch of listings that an earlier rulebook version classified.
    ///
    /// @return whether more may remain
    public boolean reclassifyBatch() {
        Rulebook rulebook = rulebooks.get();
        List<ListingUpdate> updates = listings.lockClassifiedBefore(rulebook.version(), BATCH_SIZE);
        updates.forEach(update -> classify(update, null, rulebook));
        return updates.size() == BATCH_SIZE;
    }

    /// Updates the listing's outlet, or creates it.
    ///
    /// @param previous the listing that this one replaces. The outlet loses the skills that only that one stated
    private boolean classify(ListingUpdate update, @Nullable Listing previous, Rulebook rulebook) {
        Listing listing = update.listing();
        Rules rules = rulebook.rules();
        List<String> categories = rules.providedBy(listing.providers());
        listings.setCategories(listing, categories, rulebook.version());
        SourceEntry before =
                sources.find(listing.source(), listing.id().toString()).orElse(null);
        if (before == null ? categories.isEmpty() : before.sequence() > update.sequence()) {
            return false;
        }
        Entry entry = Entry.fromProfile(
                listing.name(),
                listing.secondName(),
                categories,
                listing.address(),
                listing.secondAddress(),
                listing.point(),
                listing.chain());
        UUID outletId =
                before == null ? findDuplicate.find(listing.point(), entry).orElse(null) : before.outletId();
        Outlet outlet = outletId == null ? null : outlets.lock(outletId).orElse(null);
        if (outlet == null) {
            outlet = newOutlet(update, categories, rules);
            outlets.add(outlet);
        } else {
            outlets.save(outlet, updated(outlet, update, previous, categories, rules));
        }
        sources.put(
                listing.source(),
                listing.id().toString(),
                new SourceEntry(outlet.id(), update.sequence(), entry),
                update.reportedAt());
        return true;
    }

    private Outlet newOutlet(ListingUpdate update, List<String> categories, Rules rules) {
        Listing listing = update.listing();
        Profile profile = new Profile(
                listing.name(),
                listing.secondName(),
                listing.address(),
                listing.secondAddress(),
                listing.point(),
                categories,
                skills(listing, categories, rules),
                null,
                null,
                listing.hours(),
                List.of(),
                listing.awayUntil());
        return new Outlet(
                ids.next(),
                profile,
                listing.chain(),
                false,
                Evidence.of(Evidence.Kind.LISTED, update.reportedAt(), rules.liveness()),
                null,
                listing.isThere() ? null : new Closing(update.reportedAt(), true),
                1,
                clock.instant());
    }

    /// Applies a listing to an existing outlet. A profile that an operator edited is kept, but its hours follow
    /// the listing unless the operator changed them too.
    private Outlet updated(
            Outlet outlet, ListingUpdate update, @Nullable Listing previous, List<String> categories, Rules rules) {
        Listing listing = update.listing();
        Outlet after = outlet;
        if (!outlet.edited()) {
            List<String> statedBefore = previous == null ? List.of() : statedSkills(previous);
            OtherSources others = sources.others(outlet.id(), listing.source(), listing.id());
            Profile kept = outlet.profile()
                    .withSkills(outlet.profile().skills().stream()
                            .filter(skill -> !statedBefore.contains(skill))
                            .toList());
            after = outlet.withListing(
                    merged(kept, update, categories, others, rules), listing.chain() || others.chain());
        } else if (previous != null && previous.hours().equals(outlet.profile().hours())) {
            after = outlet.withListing(outlet.profile().withHours(listing.hours()), outlet.chain());
        }
        after = after.withEvidence(
                Evidence.of(Evidence.Kind.LISTED, update.reportedAt(), rules.liveness()),
                clock.instant(),
                rules.liveness().halfLifeDays());
        return listing.isThere() ? after.reopenedByListing() : after.closedByListing(update.reportedAt());
    }

    /// Builds the profile from the listing, and keeps the categories and details from other sources.
    private static Profile merged(
            Profile before, ListingUpdate update, List<String> categories, OtherSources others, Rules rules) {
        Listing listing = update.listing();
        Set<String> allCategories = new LinkedHashSet<>(categories);
        allCategories.addAll(others.categories());
        before.categories().stream()
                .filter(code -> !update.categories().contains(code)
                        && rules.find(code)
                                .filter(category -> category.providedBy().isEmpty())
                                .isPresent())
                .forEach(allCategories::add);
        List<String> kinds = allCategories.isEmpty() ? before.categories() : List.copyOf(allCategories);
        Stream<String> earlierSkills = before.skills().stream().filter(skill -> !skill.equals(TOOL_LENDING_SKILL));
        return new Profile(
                listing.name(),
                listing.secondName() == null ? others.secondName() : listing.secondName(),
                listing.address() == null ? before.address() : listing.address(),
                listing.address() == null ? before.secondAddress() : listing.secondAddress(),
                listing.point(),
                kinds,
                Stream.concat(earlierSkills, skills(listing, kinds, rules).stream())
                        .distinct()
                        .sorted()
                        .toList(),
                before.phone(),
                before.squareMetres(),
                listing.hours(),
                before.stops(),
                listing.awayUntil());
    }

    private static List<String> skills(Listing listing, List<String> categories, Rules rules) {
        List<String> derivedSkills = DerivedSkills.from(Stream.of(listing.name()), categories, rules);
        return Stream.concat(derivedSkills.stream(), statedSkills(listing).stream())
                .distinct()
                .toList();
    }

    private static List<String> statedSkills(Listing listing) {
        return listing.providers().stream()
                .flatMap(provider -> Stream.ofNullable(SKILL_BY_PROVIDER.get(provider)))
                .toList();
    }
}
