package io.yike.city.addresses;

import io.yike.city.addresses.HouseNumber.Part;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds the Chinese buildings whose name is little more than a number: 南7楼, 西南11 or 10号楼. Such names are too
/// short and too alike for a fuzzy search, so they must be typed whole. The marker after the number does not matter.
final class NumberedNames {

    private static final int MAX_PREFIX = 8;

    /// The score of each typed term. It is a little more than a term of a fuzzy match can score.
    private static final double TERM_SCORE = 2.2;

    /// A building within this distance of the place that was typed before it is taken to belong to that place.
    private static final double CAMPUS_METRES = 1_000;

    private static final Pattern UNIT = Pattern.compile("[\\d\\p{P}\\sA-Fa-f零一二三四五六七八九十单元门层楼室号户]*");

    private final Map<String, List<Place>> byKey = new HashMap<>();

    /// Adds a building, unless its name has another form.
    void add(String name, Place place) {
        if (name.codePoints().noneMatch(Character::isIdeographic)) {
            return;
        }
        Phrase phrase = Phrase.of(name);
        for (int at = 0; at < Math.min(phrase.size(), MAX_PREFIX + 1); at++) {
            Part number = numberAt(phrase, at);
            if (number != null && number.end() == phrase.size()) {
                byKey.computeIfAbsent(key(phrase, 0, at, number), _ -> new ArrayList<>())
                        .add(place);
                return;
            }
        }
    }

    /// Returns the buildings that the query names.
    ///
    /// @param best the best match of the fuzzy search, which may be a campus that was typed before the building
    List<Match> find(Query query, @Nullable Match best, @Nullable Coordinate near, int limit) {
        Phrase phrase = query.phrase();
        for (int at = 0; !byKey.isEmpty() && at < query.size(); at++) {
            Part number = numberAt(phrase, at);
            for (int from = Math.max(0, at - MAX_PREFIX); number != null && from <= at; from++) {
                List<Place> places = byKey.get(key(phrase, from, at, number));
                if (places == null) {
                    continue;
                }
                String rest = phrase.originalText(number.end(), phrase.size());
                boolean isFirst = from == 0 || query.isRegion(from - 1);
                // 3号楼 beside an estate's name is that estate's building, and 西南7楼 is not 南7楼.
                boolean isMeant = from == at
                        ? isFirst && number.isClosed() && UNIT.matcher(rest).matches()
                        : (isFirst || !"东南西北".contains(phrase.term(from - 1).text()))
                                && (number.isClosed() || UNIT.matcher(rest).matches());
                if (isMeant) {
                    double score = TERM_SCORE * (number.end() - from);
                    boolean isComplete = isFirst && from < at;
                    return places.stream()
                            .map(place -> new Match(
                                    place.with(rest, ""),
                                    isFirst || best == null
                                            ? score - SiteMatch.distancePenalty(place.point(), near)
                                            : scoreBeside(best, place),
                                    isComplete))
                            .sorted(Comparator.comparingDouble(Match::score).reversed())
                            .limit(limit)
                            .toList();
                }
            }
        }
        return List.of();
    }

    /// Ranks a building just above the place that was typed before it if it is there, and otherwise just below.
    private static double scoreBeside(Match best, Place building) {
        boolean isThere = !best.isComplete() && best.place().point().metresTo(building.point()) <= CAMPUS_METRES;
        return best.score() + (isThere ? 0.1 : -0.1);
    }

    /// Returns the number that starts at a term, with its markers; null if there is none, or if it numbers a unit or a
    /// compound.
    private static @Nullable Part numberAt(Phrase phrase, int at) {
        Numeral numeral = Numeral.at(phrase, at);
        if (numeral == null
                || (numeral.end() < phrase.size() && phrase.term(numeral.end()).isRoomMarker())) {
            return null;
        }
        Part number = HouseNumber.parts(phrase, at, phrase.size()).getFirst();
        return phrase.term(number.end() - 1).text().equals("院") ? null : number;
    }

    private static String key(Phrase phrase, int from, int to, Part number) {
        StringBuilder key = new StringBuilder();
        for (int index = from; index < to; index++) {
            key.append(phrase.term(index).text());
        }
        return key + "/" + number.value();
    }
}
