package io.yike.city.outlets;

import io.yike.city.outlets.Listings.ListingUpdate;
import io.yike.city.outlets.Outlet.Closing;
import io.yike.city.outlets.Outlet.Profile;
import io.yike.city.outlets.Sources.Others;
import io.yike.city.outlets.Sources.Said;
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
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/// Takes in what stores, facilities and recycling points say they are. One that a register knows already is the
/// same outlet. What they are is read anew when the rulebook changes.
@Service
@Transactional
public class ApplyListing {

    private static final int AT_ONCE = 100;

    static final String LENDS_TOOLS = "borrow.tools";

    private final Listings listings;
    private final Outlets outlets;
    private final Sources sources;
    private final FindTwin findTwin;
    private final Rulebooks rulebooks;
    private final Ids ids;
    private final Clock clock;

    ApplyListing(
            Listings listings,
            Outlets outlets,
            Sources sources,
            FindTwin findTwin,
            Rulebooks rulebooks,
            Ids ids,
            Clock clock) {
        this.listings = listings;
        this.outlets = outlets;
        this.sources = sources;
        this.findTwin = findTwin;
        this.rulebooks = rulebooks;
        this.ids = ids;
        this.clock = clock;
    }

    @Bean
    static Recurring readListingsAnew(ApplyListing know) {
        return Deadlines.every(Duration.ofSeconds(5), "read-listings-anew", _ -> {
            boolean areMore = true;
            while (areMore) {
                areMore = know.readSomeAnew();
            }
        });
    }

    /// Whether this was news: not if it said something newer before, or nothing that is of any category.
    public boolean know(Listed listed, long sequence) {
        return listings.say(listed, sequence, clock.instant())
                .map(word -> take(word, rulebooks.get()))
                .orElse(false);
    }

    /// Some of those that an earlier rulebook made what they are.
    ///
    /// @return whether there may be more
    public boolean readSomeAnew() {
        Rulebook rulebook = rulebooks.get();
        List<ListingUpdate> words = listings.lockReadBefore(rulebook.version(), AT_ONCE);
        words.forEach(word -> take(word, rulebook));
        return words.size() == AT_ONCE;
    }

    private boolean take(ListingUpdate word, Rulebook rulebook) {
        Listed listed = word.listed();
        Rules rules = rulebook.rules();
        List<String> categories = rules.providedBy(listed.providers());
        listings.setRead(listed, categories, rulebook.version());
        Said before = sources.find(listed.source(), listed.id().toString()).orElse(null);
        if (before == null ? categories.isEmpty() : before.sequence() > word.sequence()) {
            return false;
        }
        Entry entry = Entry.told(listed.name(), categories, listed.address(), listed.point(), listed.chain());
        UUID known = before == null ? findTwin.find(listed.point(), entry).orElse(null) : before.outletId();
        Outlet outlet = known == null ? null : outlets.lock(known).orElse(null);
        if (outlet == null) {
            outlet = opened(word, categories, rules);
            outlets.add(outlet);
        } else {
            outlets.save(outlet, after(outlet, word, categories, rules));
        }
        sources.put(
                listed.source(), listed.id().toString(), new Said(outlet.id(), word.sequence(), entry), word.saidAt());
        return true;
    }

    private Outlet opened(ListingUpdate word, List<String> categories, Rules rules) {
        Listed listed = word.listed();
        Profile profile = new Profile(
                listed.name(),
                listed.address(),
                listed.point(),
                categories,
                skills(listed, categories, rules),
                null,
                null,
                listed.hours(),
                List.of(),
                listed.awayUntil());
        return new Outlet(
                ids.next(),
                profile,
                listed.chain(),
                false,
                Sign.of(Sign.Kind.LISTED, word.saidAt(), rules.liveness()),
                null,
                listed.isThere() ? null : new Closing(word.saidAt(), true),
                1,
                clock.instant());
    }

    /// What an operator has said of it stays.
    private Outlet after(Outlet outlet, ListingUpdate word, List<String> categories, Rules rules) {
        Listed listed = word.listed();
        Outlet after = outlet;
        if (!outlet.edited()) {
            Others others = sources.others(outlet.id(), listed.source(), listed.id());
            after = outlet.toldAs(
                    merged(outlet.profile(), word, categories, others, rules), listed.chain() || others.chain());
        }
        after = after.after(
                Sign.of(Sign.Kind.LISTED, word.saidAt(), rules.liveness()),
                clock.instant(),
                rules.liveness().halfLifeDays());
        return listed.isThere() ? after.back() : after.gone(word.saidAt());
    }

    /// What it is beside, as others know, stays.
    private static Profile merged(
            Profile before, ListingUpdate word, List<String> categories, Others others, Rules rules) {
        Listed listed = word.listed();
        Set<String> all = new LinkedHashSet<>(categories);
        all.addAll(others.categories());
        before.categories().stream()
                .filter(code -> !word.categories().contains(code)
                        && rules.find(code)
                                .filter(category -> category.providedBy().isEmpty())
                                .isPresent())
                .forEach(all::add);
        List<String> kinds = all.isEmpty() ? before.categories() : List.copyOf(all);
        Stream<String> known = before.skills().stream().filter(skill -> !skill.equals(LENDS_TOOLS));
        return new Profile(
                listed.name(),
                listed.address() == null ? before.address() : listed.address(),
                listed.point(),
                kinds,
                Stream.concat(known, skills(listed, kinds, rules).stream())
                        .distinct()
                        .sorted()
                        .toList(),
                before.phone(),
                before.squareMetres(),
                listed.hours(),
                before.stops(),
                listed.awayUntil());
    }

    private static List<String> skills(Listed listed, List<String> categories, Rules rules) {
        List<String> read = Skills.read(Stream.of(listed.name()), categories, rules);
        return listed.providers().contains("tool")
                ? Stream.concat(read.stream(), Stream.of(LENDS_TOOLS))
                        .distinct()
                        .toList()
                : read;
    }
}
