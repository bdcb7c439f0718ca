package io.yike.store.inventory;

import io.yike.store.inventory.domain.Description;
import io.yike.store.inventory.domain.DescriptionUpdate.Stated;
import io.yike.store.inventory.domain.Item;
import io.yike.store.inventory.domain.Provenance;
import io.yike.store.inventory.domain.Provenance.SetBy;
import io.yike.store.registering.domain.Author;
import io.yike.store.registering.domain.Capability;
import io.yike.store.registering.domain.Licence;
import io.yike.store.registering.domain.Restriction;
import io.yike.store.restrictions.StoreRules;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Keeps an update from lifting an item's licence, age limit or capability. A person can lift any of them, but not
/// with the till's file. An API client can lift only what it has set itself.
///
/// @param rules the store's rules; null if no update of the batch changes a category
/// @param categoryAuthors the ids of the authors of the store's category restrictions, by category
record RestrictionGuard(Author author, @Nullable StoreRules rules, Map<String, String> categoryAuthors) {

    /// Returns the item with the wanted description, except for the restrictions that must stay.
    Item describe(Item item, Description wanted, ItemSetting setting, Instant now) {
        Description before = item.description();
        SetBy setBy = item.provenance().setBy();
        boolean isStricter = before.licence() == Licence.FOOD && wanted.licence() != null;
        Licence licence =
                isStricter ? wanted.licence() : allowed(before.licence(), wanted.licence(), setBy.licence(), setting);
        Capability capability = allowed(before.capability(), wanted.capability(), setBy.capability(), setting);
        String category = mayMove(item, licence, wanted.category(), setting) ? wanted.category() : before.category();
        SetBy authors = new SetBy(
                authorOf(before.licence(), licence, setting.statement().licence(), setBy.licence()),
                authorOf(before.capability(), capability, setting.statement().capability(), setBy.capability()),
                Objects.equals(category, before.category()) || (setBy.category() != null && !author.isPerson())
                        ? setBy.category()
                        : author.id());
        return item.described(wanted.restrictedBy(capability, licence, category), now)
                .with(item.provenance().withSetBy(authors));
    }

    /// Returns the provenance of a new item.
    Provenance ofNew(Description description) {
        return Provenance.NONE.withSetBy(new SetBy(
                idIfSet(description.licence()), idIfSet(description.capability()), idIfSet(description.category())));
    }

    private @Nullable String idIfSet(@Nullable Object value) {
        return value == null ? null : author.id();
    }

    private <T> @Nullable T allowed(
            @Nullable T before, @Nullable T wanted, @Nullable String setBy, ItemSetting setting) {
        boolean replacesUnknown = setBy == null && wanted != null;
        return before == null || replacesUnknown || mayLift(setBy, setting) ? wanted : before;
    }

    /// Earlier releases stored no author, so such a value belongs to the first caller that states it.
    private <T> @Nullable String authorOf(
            @Nullable T before, @Nullable T after, @Nullable Stated<T> stated, @Nullable String setBy) {
        if (after == null || before == null) {
            return idIfSet(after);
        }
        boolean takesOver = setBy == null
                ? stated != null && after.equals(stated.value())
                : author.isPerson() && !after.equals(before);
        return takesOver ? author.id() : setBy;
    }

    private boolean mayLift(@Nullable String setBy, ItemSetting setting) {
        return author.isPerson() ? !setting.isFromTill() : author.id().equals(setBy);
    }

    private boolean mayMove(Item item, @Nullable Licence licence, @Nullable String to, ItemSetting setting) {
        String from = item.description().category();
        if (rules == null || from == null || from.equals(to)) {
            return true;
        }
        Restriction after = rules.of(licence, to);
        if (covers(after, rules.of(licence, from))) {
            return true;
        }
        var own = rules.settingOf(from);
        boolean isSetByStore = own.licence() != null || Boolean.TRUE.equals(own.ageRestricted());
        String filedBy = item.provenance().setBy().category();
        return !setting.isFromTill()
                && (filedBy == null || mayLift(filedBy, setting))
                && (!isSetByStore || mayLift(categoryAuthors.get(from), setting));
    }

    private static boolean covers(Restriction after, Restriction before) {
        return (after.isAgeRestricted() || !before.isAgeRestricted())
                && (after.counterOnly() || !before.counterOnly())
                && requires(after, before.stated())
                && requires(after, before.ofCategory());
    }

    private static boolean requires(Restriction restriction, @Nullable Licence licence) {
        return licence == null || licence == restriction.stated() || licence == restriction.ofCategory();
    }
}
