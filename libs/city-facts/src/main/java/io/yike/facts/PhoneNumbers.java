package io.yike.facts;

import com.google.i18n.phonenumbers.NumberParseException;
import com.google.i18n.phonenumbers.PhoneNumberUtil;
import com.google.i18n.phonenumbers.PhoneNumberUtil.PhoneNumberFormat;
import com.google.i18n.phonenumbers.PhoneNumberUtil.ValidationResult;
import com.google.i18n.phonenumbers.Phonenumber.PhoneNumber;
import java.util.Optional;

/// Parses phone numbers as people type them, with libphonenumber.
///
/// @param country ISO 3166-1 alpha-2, assumed for a number without a country code
public record PhoneNumbers(String country) {

    private static final PhoneNumberUtil LIBRARY = PhoneNumberUtil.getInstance();

    /// The number in E.164, or empty if the text is not a phone number.
    ///
    /// A number with its country code only needs a possible length, because carriers open new ranges between
    /// releases of the library. A number without one must be valid in this country: otherwise a foreign number
    /// would silently become a local one.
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

    private Optional<PhoneNumber> parse(String text) {
        // The library reads letters as keypad digits, which would turn a user name into a number.
        if (text.codePoints().anyMatch(Character::isLetter)) {
            return Optional.empty();
        }
        try {
            PhoneNumber number = LIBRARY.parseAndKeepRawInput(text, country);
            boolean isUsable = number.getCountryCodeSource() == PhoneNumber.CountryCodeSource.FROM_DEFAULT_COUNTRY
                    ? LIBRARY.isValidNumber(number)
                    : LIBRARY.isPossibleNumberWithReason(number) == ValidationResult.IS_POSSIBLE;
            return isUsable ? Optional.of(number) : Optional.empty();
        } catch (NumberParseException e) {
            return Optional.empty();
        }
    }
}
