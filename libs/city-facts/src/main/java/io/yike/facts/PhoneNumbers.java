package io.yike.facts;

import com.google.i18n.phonenumbers.NumberParseException;
import com.google.i18n.phonenumbers.PhoneNumberMatch;
import com.google.i18n.phonenumbers.PhoneNumberUtil;
import com.google.i18n.phonenumbers.PhoneNumberUtil.PhoneNumberFormat;
import com.google.i18n.phonenumbers.Phonenumber.PhoneNumber;
import java.text.Normalizer;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Parses phone numbers as people type them, with libphonenumber.
///
/// @param country ISO 3166-1 alpha-2, assumed for a number without a country code
public record PhoneNumbers(String country) {

    private static final PhoneNumberUtil LIBRARY = PhoneNumberUtil.getInstance();
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
    private static final Pattern LETTER = Pattern.compile("\\p{L}");

    /// The number in E.164, or empty if the text is not a phone number.
    ///
    /// Full-width characters, the invisible marks of a pasted contact, and a country code with `00` or without `+`
    /// are accepted. A number that cannot exist is not.
    public Optional<String> toE164(String text) {
        return parse(text).map(number -> LIBRARY.format(number, PhoneNumberFormat.E164));
    }

    /// The number as people in this country write it; a foreign number keeps its country code.
    public String forDisplay(String text) {
        return parse(text)
                .map(number -> LIBRARY.format(
                        number,
                        number.getCountryCode() == LIBRARY.getCountryCodeForRegion(country)
                                ? PhoneNumberFormat.NATIONAL
                                : PhoneNumberFormat.INTERNATIONAL))
                .orElse(text);
    }

    /// A mobile number of this country, for hints in forms; empty where the library has none.
    public String example() {
        PhoneNumber number = LIBRARY.getExampleNumberForType(country, PhoneNumberUtil.PhoneNumberType.MOBILE);
        return number == null ? "" : LIBRARY.format(number, PhoneNumberFormat.NATIONAL);
    }

    /// Whether an E.164 number belongs to this country or one of the others.
    ///
    /// @param others ISO 3166-1 alpha-2 codes, or `*` for all countries
    public boolean isIn(String e164, Collection<String> others) {
        if (others.contains("*")) {
            return true;
        }
        try {
            PhoneNumber number = LIBRARY.parse(e164, "ZZ");
            // Countries that share a calling code, such as +1, differ by range. An unknown range counts as the main
            // one's.
            String region = Objects.requireNonNullElseGet(
                    LIBRARY.getRegionCodeForNumber(number),
                    () -> LIBRARY.getRegionCodeForCountryCode(number.getCountryCode()));
            return region.equals(country) || others.stream().anyMatch(region::equalsIgnoreCase);
        } catch (NumberParseException e) {
            return false;
        }
    }

    /// Whether the number may be that of a mobile phone. In some countries, a landline looks the same.
    public boolean mayBeMobile(String text) {
        return parse(text)
                .map(LIBRARY::getNumberType)
                .filter(type -> type == PhoneNumberUtil.PhoneNumberType.MOBILE
                        || type == PhoneNumberUtil.PhoneNumberType.FIXED_LINE_OR_MOBILE)
                .isPresent();
    }

    /// Returns the text with an ellipsis in place of each phone number.
    public String hideIn(String text) {
        // The library does not find a number that touches a letter, as in `tel13800138000`.
        String withoutLetters = LETTER.matcher(text)
                .replaceAll(letter -> ";".repeat(letter.group().length()));
        StringBuilder hidden = new StringBuilder();
        int copied = 0;
        for (PhoneNumberMatch number : LIBRARY.findNumbers(withoutLetters, country)) {
            hidden.append(text.substring(copied, number.start())).append('…');
            copied = number.end();
        }
        return hidden.append(text.substring(copied)).toString();
    }

    /// Returns a number with its country code as it is dialled, for example without the national prefix in
    /// `+86 0 138…`. Empty if it cannot exist.
    public static Optional<String> callable(String e164) {
        return new PhoneNumbers("ZZ").toE164(e164);
    }

    /// The text with ASCII digits and signs, and without invisible formatting characters.
    public static String plain(String typed) {
        return INVISIBLE
                .matcher(Normalizer.normalize(typed, Normalizer.Form.NFKC))
                .replaceAll("");
    }

    private Optional<PhoneNumber> parse(String typed) {
        String text = plain(typed);
        // The library reads letters as keypad digits, which would turn a user name into a number.
        if (text.codePoints().anyMatch(Character::isLetter)) {
            return Optional.empty();
        }
        try {
            return Optional.of(LIBRARY.parse(text, country))
                    .filter(number -> LIBRARY.isValidNumber(number) || isNextToAMobileRange(number));
        } catch (NumberParseException e) {
            return Optional.empty();
        }
    }

    /// Carriers open new ranges between releases of the library, such as China's 192 beside 191. A number therefore
    /// also counts if another third digit makes it a mobile number.
    private static boolean isNextToAMobileRange(PhoneNumber number) {
        String digits = Long.toString(number.getNationalNumber());
        return digits.length() > 3
                && IntStream.range(0, 10)
                        .mapToObj(third -> new PhoneNumber()
                                .mergeFrom(number)
                                .setNationalNumber(
                                        Long.parseLong(digits.substring(0, 2) + third + digits.substring(3))))
                        .anyMatch(other -> LIBRARY.getNumberType(other) == PhoneNumberUtil.PhoneNumberType.MOBILE);
    }
}
