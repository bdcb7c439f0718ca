package io.yike.store.inventory;

import io.yike.store.inventory.SharedMarks.SharedMark;
import io.yike.store.inventory.domain.Description;
import io.yike.store.inventory.domain.DescriptionUpdate;
import io.yike.store.inventory.domain.DescriptionUpdate.Stated;
import io.yike.store.inventory.domain.Item;
import io.yike.store.inventory.domain.LicenceMark;
import io.yike.store.inventory.domain.LicenceMark.Evidence;
import io.yike.store.inventory.domain.Provenance.Review;
import io.yike.store.inventory.domain.Provenance.SetBy;
import io.yike.store.ranking.Codes;
import io.yike.store.registering.domain.Author;
import io.yike.store.registering.domain.Licence;
import io.yike.store.restrictions.StoreRules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decides which items of a batch get a [LicenceMark]. Every update of an item passes through it, from a file, the
/// store's page or an API client.
///
/// A mark is added only where neither the item nor its category has the licence. It then stays through later updates,
/// because a shorter name does not turn beer into water. A [Review] removes it, and keeps it from returning.
///
/// A suspect item is marked and not refused, because a refusal would stop a till's whole update.
final class ItemScreening {

    private final Supplier<StoreRules> rules;
    private final Map<String, SharedMark> sharedByCode;
    private final RestrictedMakers makers;
    private final Instant now;
    private final Map<String, Optional<Licence>> kindByCategory = new HashMap<>();

    /// @param rules called only for items that look restricted
    /// @param sharedByCode what other stores and operators have set for the batch's [codes][#codes]
    ItemScreening(
            Supplier<StoreRules> rules, Map<String, SharedMark> sharedByCode, RestrictedMakers makers, Instant now) {
        this.rules = rules;
        this.sharedByCode = sharedByCode;
        this.makers = makers;
        this.now = now;
    }

    /// Whether the update states anything that the screening reads. A price or a stock figure alone does not.
    static boolean isNeededFor(DescriptionUpdate update) {
        return update.name() != null
                || update.category() != null
                || update.licence() != null
                || update.barcode() != null
                || update.barcodes() != null
                || update.presentation().details() != null;
    }

    /// Whether the item has no licence of its own that says what it is. Tills give the food licence to whole ranges.
    static boolean isOpen(Item item) {
        return isUnspecific(item.description().licence()) || LicenceMark.of(item) != null;
    }

    /// Whether the item may have a mark after the update.
    static boolean mayMark(@Nullable Item item, DescriptionUpdate update) {
        Stated<Licence> stated = update.licence();
        return stated == null
                ? item == null || isOpen(item)
                : isUnspecific(stated.value()) || LicenceMark.of(item) != null;
    }

    private static boolean isUnspecific(@Nullable Licence licence) {
        return licence == null || licence == Licence.FOOD;
    }

    /// Returns the barcodes and a numeric SKU, without leading zeros.
    static List<String> codes(String sku, List<String> barcodes) {
        List<String> codes = new ArrayList<>(barcodes.size() + 1);
        barcodes.forEach(barcode -> codes.add(Codes.key(barcode)));
        if (Codes.isCode(sku)) {
            codes.add(Codes.key(sku));
        }
        return codes;
    }

    static List<String> codes(Item item) {
        return codes(item.sku(), item.description().barcodes());
    }

    /// Returns the item as its callers have described it. An update is applied to this, and then screened.
    static Item withoutMark(Item item) {
        return LicenceMark.of(item) == null ? item : withLicence(item, null, null);
    }

    /// Screens an item that no update has changed.
    Item screen(Item stored) {
        return finish(stored, marked(stored, withoutMark(stored), ""));
    }

    /// Screens the result of an update.
    ///
    /// @param before the stored item; null for a new one
    /// @param after the update's result on the item [without its mark][#withoutMark]
    Item screen(@Nullable Item before, Item after, ItemSetting update, Author author) {
        Stated<Licence> stated = update.statement().licence();
        if (stated == null || !stated.isReviewed()) {
            return finish(before, marked(before, after, update.remarks()));
        }
        // The form can also rename the item, and the till's next file then restores the name that got the mark.
        Item judged = before != null && LicenceMark.of(before) != null ? before : after;
        var review = new Review(judged.description().name(), author.isOperator());
        return finish(before, after.with(after.provenance().withReview(review)));
    }

    private Item marked(@Nullable Item before, Item after, String remarks) {
        LicenceMark held = LicenceMark.of(before);
        Licence own = after.description().licence();
        Item marked = after;
        // A client or an export may send the mark back, which does not make it the store's own statement.
        if (isUnspecific(own) || (held != null && own == held.licence())) {
            LicenceMark mark = held != null && stays(held, after) ? held : find(before, after, remarks);
            if (mark != null) {
                marked = withLicence(after, mark.licence(), mark.evidence().author());
            }
        }
        boolean outdatesReview = before != null
                && marked.provenance().review() != null
                && specificLicence(before) != specificLicence(marked);
        return outdatesReview ? marked.with(marked.provenance().withReview(null)) : marked;
    }

    /// Whether a mark still holds. Only the source of its evidence can withdraw it.
    private boolean stays(LicenceMark mark, Item item) {
        return switch (mark.evidence()) {
            case BARCODE_MAKER, NAME, STRENGTH, DESCRIPTION -> true;
            case OPERATOR, OTHER_STORES ->
                codes(item).stream()
                        .map(sharedByCode::get)
                        .anyMatch(shared -> shared != null && shared.licence() == mark.licence());
            case CATEGORY -> !isAnswered(item.description().category(), mark.licence());
        };
    }

    private @Nullable LicenceMark find(@Nullable Item before, Item after, String remarks) {
        Description description = after.description();
        boolean isReviewed = before != null && isReviewed(before, description.name());
        List<String> codes = codes(after);
        List<String> earlierCodes = before == null ? List.of() : codes(before);
        if (isReviewed) {
            codes.removeAll(earlierCodes);
        }
        LicenceMark found = isReviewed ? null : RestrictedNames.markOf(description.name(), description.category());
        if (found == null && !isReviewed) {
            found = describedMark(description, remarks);
        }
        for (String code : codes) {
            Licence ofMaker = makers.kindOf(code);
            if (ofMaker != null && !RestrictedNames.rulesOut(ofMaker, description.name())) {
                found = stronger(found, new LicenceMark(ofMaker, Evidence.BARCODE_MAKER));
            }
            SharedMark shared = sharedByCode.get(code);
            // A store's mistake must not take the goods off sale that other stores already sell.
            if (shared != null && (shared.isOperators() || !earlierCodes.contains(code))) {
                Evidence evidence = shared.isOperators() ? Evidence.OPERATOR : Evidence.OTHER_STORES;
                found = stronger(found, new LicenceMark(shared.licence(), evidence));
            }
        }
        String category = description.category();
        if (category == null) {
            return found;
        }
        if (found != null) {
            return requires(category, found.licence()) ? null : found;
        }
        Licence ofCategory = kindByCategory
                .computeIfAbsent(category, name -> Optional.ofNullable(RestrictedNames.kindOfCategory(name)))
                .orElse(null);
        return ofCategory == null
                        || isReviewed
                        || isAnswered(category, ofCategory)
                        || RestrictedNames.rulesOut(ofCategory, description.name())
                ? null
                : new LicenceMark(ofCategory, Evidence.CATEGORY);
    }

    private static @Nullable LicenceMark describedMark(Description item, String remarks) {
        String details = item.presentation().details();
        String text = details == null ? remarks : details + "\n" + remarks;
        Licence kind = text.isEmpty() ? null : RestrictedNames.kindDescribedBy(text, item.name(), item.category());
        return kind == null ? null : new LicenceMark(kind, Evidence.DESCRIPTION);
    }

    /// Whether the item was found to need no licence under this name. Another name may mean other goods.
    private static boolean isReviewed(Item before, String name) {
        Review review = before.provenance().review();
        return review != null
                && specificLicence(before) == null
                && (name.equals(before.description().name()) || name.contains(review.name()));
    }

    private static LicenceMark stronger(@Nullable LicenceMark one, LicenceMark other) {
        return one != null && one.evidence().compareTo(other.evidence()) <= 0 ? one : other;
    }

    private boolean requires(String category, Licence kind) {
        StoreRules store = rules.get();
        return store.settingOf(category).licence() == kind || store.city().lists(category, kind);
    }

    private boolean isAnswered(@Nullable String category, Licence kind) {
        return category != null
                && (requires(category, kind)
                        || rules.get().settingOf(category).isAnswered()
                        || rules.get().city().decides(category));
    }

    private static @Nullable Licence specificLicence(Item item) {
        Licence licence = item.description().licence();
        return isUnspecific(licence) ? null : licence;
    }

    /// Keeps the stored item's time unless its description has changed, so that a file's unchanged row is not written.
    private Item finish(@Nullable Item before, Item after) {
        return after.withUpdatedAt(
                before != null && after.description().equals(before.description()) ? before.updatedAt() : now);
    }

    private static Item withLicence(Item item, @Nullable Licence licence, @Nullable String author) {
        Description description = item.description();
        SetBy setBy = item.provenance().setBy();
        return item.described(
                        description.restrictedBy(description.capability(), licence, description.category()),
                        item.updatedAt())
                .with(item.provenance().withSetBy(new SetBy(author, setBy.capability(), setBy.category())));
    }
}
