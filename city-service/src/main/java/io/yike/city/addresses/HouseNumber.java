package io.yike.city.addresses;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// The number of a house or building, such as `12A`, `12-16`, `三号楼` or `二期B座`.
///
/// @param text as it was written
/// @param parts its numbers and letters without markers, so that 三号楼, 3栋 and 3# are equal
record HouseNumber(String text, List<Part> parts) {

    /// The maximum number of parts that are parsed from a house number.
    private static final int MAX_PARTS = 8;

    /// One number or letter of a house number.
    ///
    /// @param value the numeric value; -1 if the part is not a number
    /// @param isClosed whether a marker or a comma follows, as after the 3 of `3号楼2单元`
    /// @param end the index of the first term after the part and its markers
    record Part(String text, int value, boolean isClosed, int end) {}

    static HouseNumber of(String text) {
        Phrase phrase = Phrase.of(text);
        return new HouseNumber(text, parts(phrase, 0, phrase.size()));
    }

    static List<Part> parts(Phrase phrase, int from, int to) {
        List<Part> parts = new ArrayList<>();
        int at = from;
        while (at < to && parts.size() < MAX_PARTS) {
            Term term = phrase.term(at);
            if (term.isNumberMarker()) {
                at++;
                continue;
            }
            Numeral numeral = Numeral.at(phrase, at);
            int end = numeral == null ? at + 1 : Math.min(to, numeral.end());
            at = end;
            // The part of an estate is written B区3栋 or B3栋.
            if (term.isWord() && at < to && phrase.term(at).text().equals("区")) {
                at++;
                end = at;
            }
            while (at < to && phrase.term(at).isNumberMarker() && !phrase.hasCommaBefore(at)) {
                at++;
            }
            // 85号院 is the compound at number 85.
            if (at > end && at < to && phrase.term(at).text().equals("院")) {
                at++;
            }
            boolean isClosed = at > end || phrase.hasCommaBefore(at);
            parts.add(
                    numeral == null
                            ? new Part(term.text(), -1, isClosed, at)
                            : new Part(Integer.toString(numeral.value()), numeral.value(), isClosed, at));
        }
        return List.copyOf(parts);
    }

    /// Returns a key that is equal for all spellings of this house number.
    String key() {
        return parts.stream().map(Part::text).collect(Collectors.joining("-"));
    }

    /// Returns the value of the first numeric part, or -1 if there is none.
    int value() {
        for (Part part : parts) {
            if (part.value() >= 0) {
                return part.value();
            }
        }
        return -1;
    }

    /// Whether the typed parts start with this whole number.
    boolean isPrefixOf(List<Part> typed) {
        if (parts.isEmpty() || parts.size() > typed.size()) {
            return false;
        }
        for (int at = 0; at < parts.size(); at++) {
            Part ownPart = parts.get(at);
            // A comma or a bracket may follow a phase or a part, as in 二期，3栋.
            boolean endsEarly = ownPart.value() >= 0
                    && at < parts.size() - 1
                    && typed.get(at).isClosed()
                    && !ownPart.isClosed();
            if (endsEarly || !ownPart.text().equals(typed.get(at).text())) {
                return false;
            }
        }
        return true;
    }

    /// Whether a typed part is one of its parts, or lies on its side of the street in a range such as
    /// `12-16`.
    boolean includes(Part typed) {
        for (Part part : parts) {
            if (part.text().equals(typed.text())) {
                return true;
            }
        }
        int first = parts.isEmpty() ? -1 : parts.getFirst().value();
        return parts.size() == 2
                && first >= 0
                && first < typed.value()
                && typed.value() < parts.getLast().value()
                && (typed.value() - first) % 2 == 0
                && (parts.getLast().value() - first) % 2 == 0;
    }
}
