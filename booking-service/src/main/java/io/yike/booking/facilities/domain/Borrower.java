package io.yike.booking.facilities.domain;

import java.text.Normalizer;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A facility's own record of a person, who needs no account.
///
/// @param residentId generated for the record; once it is linked, that of the account
/// @param isLinked whether a resident has linked the record to their account
public record Borrower(
        UUID facilityId, UUID residentId, Details details, List<String> groups, boolean isLinked, Instant createdAt) {

    private static final Pattern IGNORED_IN_NAMES =
            Pattern.compile("[\\p{InCombiningDiacriticalMarks}\\p{P}\\p{Z}\\p{Cf}\\s]");

    public Borrower {
        groups = List.copyOf(groups);
    }

    /// What the keeper typed.
    ///
    /// @param phone in E.164; it is not verified, and is never looked up among accounts
    /// @param number the member number
    public record Details(
            String name, @Nullable String phone, @Nullable String number) {

        /// Returns the text by which an imported row is recognised as this person's.
        public String key() {
            return comparable(name) + ' ' + Objects.toString(number, String.valueOf(phone));
        }

        /// Returns every such text, best first.
        public List<String> keys() {
            return number == null || phone == null
                    ? List.of(key())
                    : List.of(key(), new Details(name, phone, null).key());
        }
    }

    /// Returns a name without case, accents, punctuation and spaces.
    public static String comparable(String name) {
        return IGNORED_IN_NAMES
                .matcher(Normalizer.normalize(name, Normalizer.Form.NFKD))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }

    public boolean isCalled(String name) {
        return comparable(name).equals(comparable(details.name()));
    }
}
