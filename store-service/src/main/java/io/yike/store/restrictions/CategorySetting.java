package io.yike.store.restrictions;

import io.yike.store.registering.domain.Licence;
import org.jspecify.annotations.Nullable;

/// What a store has set for one of its categories.
///
/// @param ageRestricted null until the store has said whether the category is restricted
/// @param picture the illustration of the category, and of its items that have no picture
/// @param shownAs the category under which buyers find its items. When saving, null keeps it and empty clears it
/// @param hidden whether its items are sold only at the counter. When saving, null keeps it
public record CategorySetting(
        @Nullable Licence licence,
        @Nullable Boolean ageRestricted,
        @Nullable String picture,
        @Nullable String shownAs,
        @Nullable Boolean hidden) {

    public static final CategorySetting NONE = new CategorySetting(null, null, null);

    public CategorySetting(@Nullable Licence licence, @Nullable Boolean ageRestricted, @Nullable String picture) {
        this(licence, ageRestricted, picture, null, null);
    }

    public boolean isHidden() {
        return Boolean.TRUE.equals(hidden);
    }

    public boolean isAnswered() {
        return ageRestricted != null;
    }
}
