package io.yike.search;

import static io.yike.search.SearchText.FIELD;
import static io.yike.search.SearchText.FIRST;
import static io.yike.search.SearchText.HEAD;
import static io.yike.search.SearchText.JOINED;
import static io.yike.search.SearchText.KEYWORD;
import static io.yike.search.SearchText.NAME;
import static io.yike.search.SearchText.TAIL;

import io.yike.search.Comparisons.Comparison;
import io.yike.search.Comparisons.Start;
import io.yike.search.Term.Kind;
import java.util.List;

/// Scores texts for one query. It covers the query from left to right with the longest pieces that the
/// text has: `伊利牛奶` is `伊利` and `牛奶` in `伊利纯牛奶`.
///
/// A score is the quality of the pieces (exact, synonym, pinyin, typo) times the worth of their places
/// (name, keyword, context), plus a little for the share of the name that they cover.
final class Scorer {

    static final float IN_NAME = 0.65f;
    static final float AT_HEAD = 0.35f;
    static final float IN_TAIL = 0.55f;
    static final float WHOLE_KEYWORD = 0.85f;
    static final float IN_KEYWORD = 0.5f;
    static final float IN_CONTEXT = 0.42f;
    static final float COVERAGE = 0.2f;

    static final float SPLITS_WORD = 0.78f;
    private static final float LOWEST_STRICT_QUALITY = 0.55f;
    private static final float LOWEST_LENIENT_QUALITY = 0.3f;
    private static final int LONGEST_GAP = 3;

    final QueryTerm[] query;
    final boolean lenient;
    final boolean headFirst;
    final Comparisons comparisons;
    private final Spelling spelling = new Spelling();
    final float[] weights;
    final float totalWeight;
    final int requiredTermMask;

    private int[] tokens = {};
    private Piece piece = new Piece();
    private Piece previous = new Piece();

    /// The match quality and the score of the last text that matched.
    float quality;

    float score;

    /// A match of `length` consecutive query terms with the text's terms from `from` until `end`.
    private static final class Piece {
        int length;
        int from;
        int end;
        float quality;
        float fieldWeight;
        float preference;
        boolean head;
    }

    /// Prepares for one pass over the texts.
    ///
    /// @param lenient whether typos are assumed and up to half of the query may be missing
    /// @param headFirst whether the query is in a language whose names begin with their noun
    Scorer(QueryTerm[] query, boolean lenient, boolean headFirst) {
        this.query = query;
        this.lenient = lenient;
        this.headFirst = headFirst;
        this.comparisons = new Comparisons(query, lenient);
        this.weights = new float[query.length];
        float total = 0;
        int requiredMask = 0;
        for (int i = 0; i < query.length; i++) {
            weights[i] = query[i].weight();
            total += weights[i];
            requiredMask |= query[i].optional ? 0 : 1 << i;
        }
        this.totalWeight = total;
        this.requiredTermMask = requiredMask;
    }

    boolean matches(SearchText text) {
        tokens = text.tokens;
        int covered = 0;
        for (int token : tokens) {
            covered |= comparisons.covers(token >>> SearchText.FLAG_BITS);
        }
        return coversEnough(covered) && cover();
    }

    /// Whether a text may match if it has these query terms, given as one bit each.
    boolean coversEnough(int covered) {
        return covered != 0
                && ((covered & requiredTermMask) == requiredTermMask || (lenient && isEnough(weight(covered))));
    }

    private boolean isEnough(float matched) {
        return matched >= 2 && 2 * matched >= totalWeight - 0.5f;
    }

    private float weight(int terms) {
        float weight = 0;
        for (int left = terms; left != 0; left &= left - 1) {
            weight += weights[Integer.numberOfTrailingZeros(left)];
        }
        return weight;
    }

    private boolean cover() {
        float matched = 0;
        float qualitySum = 0;
        float fieldWeightSum = 0;
        float order = 1;
        boolean head = false;
        boolean complete = true;
        int nameStart = -1;
        int matchedNameTerms = 0;
        previous.length = 0;
        int position = 0;
        while (position < query.length) {
            findPiece(position);
            if (piece.length == 0) {
                complete &= query[position].optional;
                if (!complete && !lenient) {
                    return false;
                }
                position++;
                continue;
            }
            float weight = weight(((1 << piece.length) - 1) << position);
            matched += weight;
            qualitySum += weight * piece.quality;
            fieldWeightSum += weight * piece.fieldWeight;
            head |= piece.head;
            order *= previous.length == 0 ? 1 : continuity(position);
            if ((tokens[piece.from] & (FIELD | TAIL)) == NAME) {
                nameStart = nameStart < 0 ? fieldStart(piece.from) : nameStart;
                matchedNameTerms += fieldStart(piece.from) == nameStart ? piece.end - piece.from : 0;
            }
            position += piece.length;
            Piece free = previous;
            previous = piece;
            piece = free;
        }
        if (matched == 0 || (!complete && !isEnough(matched))) {
            return false;
        }
        quality = order * qualitySum / totalWeight * (complete ? 1 : 0.8f);
        float coverage = nameStart < 0 ? 0 : Math.min(1, (float) matchedNameTerms / mainLength(nameStart));
        score = quality * (fieldWeightSum / matched + (head ? AT_HEAD : 0) + COVERAGE * coverage);
        return quality >= (lenient ? LOWEST_LENIENT_QUALITY : LOWEST_STRICT_QUALITY);
    }

    /// Returns a score factor for how closely the current match follows the previous one in the text. Single
    /// characters count little unless they are close and in order.
    private float continuity(int position) {
        boolean sameField = fieldStart(piece.from) == fieldStart(previous.from);
        int gap = piece.from - previous.end;
        if (sameField && gap == 0) {
            return 1;
        }
        if (sameField && piece.from < previous.end && previous.from < piece.end) {
            return 0.5f;
        }
        boolean close = sameField && gap > 0 && gap <= LONGEST_GAP;
        if (!query[position].continuesRun) {
            return close ? 0.98f : 0.95f;
        }
        if (query[position].continuesWord) {
            return close ? 0.54f : 0.25f;
        }
        int singles = (piece.length == 1 ? 1 : 0) + (previous.length == 1 ? 1 : 0);
        return close ? (singles == 2 ? 0.75f : 0.95f) : (singles == 0 ? 0.9f : singles == 1 ? 0.6f : 0.35f);
    }

    private void findPiece(int position) {
        piece.length = 0;
        for (int at = 0; at < tokens.length; at++) {
            if ((comparisons.covers(tokens[at] >>> SearchText.FLAG_BITS) & (1 << position)) == 0) {
                continue;
            }
            Comparison comparison = comparisons.of(tokens[at]);
            if (comparison.qualities()[position] > 0) {
                offerRun(position, at);
            }
            if (comparison.spellings()[position] != null) {
                spelling.match(query[position], tokens, at, lenient);
                if (spelling.quality > 0) {
                    offer(1, at, spelling.end, spelling.quality);
                }
            }
            List<Start> starts = comparison.replacements();
            for (int i = 0; i < starts.size(); i++) {
                if (starts.get(i).position() == position) {
                    offerReplacement(starts.get(i).replacement(), at);
                }
            }
        }
    }

    /// Considers as a match the longest run of consecutive terms that the query and the text share from these
    /// positions.
    private void offerRun(int position, int from) {
        float sum = 0;
        int length = 0;
        while (position + length < query.length && (length == 0 || continuesField(from + length))) {
            float next = comparisons.of(tokens[from + length]).qualities()[position + length];
            if (next == 0) {
                break;
            }
            sum += next;
            length++;
        }
        if (length > 1 || !query[position].needsNeighbour(sum)) {
            offer(length, from, from + length, sum / length);
        }
    }

    private void offerReplacement(QueryTerm.Replacement replacement, int from) {
        List<Term> terms = replacement.alternative().terms();
        for (int i = 1; i < terms.size(); i++) {
            if (!continuesField(from + i)
                    || !Comparisons.isSame(terms.get(i), Term.byId(tokens[from + i] >>> SearchText.FLAG_BITS))) {
                return;
            }
        }
        int end = from + terms.size();
        boolean oneCharacter = terms.size() == 1 && terms.getFirst().kind == Kind.CHARACTER;
        if (!isJoined(end) && (!oneCharacter || (isHead(from, end) && !isJoined(from)))) {
            offer(replacement.length(), from, end, replacement.quality());
        }
    }

    private void offer(int length, int from, int end, float matchQuality) {
        if (length < piece.length || isStrayCharacter(from, end)) {
            return;
        }
        boolean head = isHead(from, end);
        float fieldWeight = fieldWeight(from, end);
        // Penalise a match that starts inside a known word. One that ends inside a word is not penalised,
        // because the user may still be typing.
        float factor = isJoined(from) && !follows(from) ? SPLITS_WORD : 1;
        float preference = matchQuality * (factor * fieldWeight + (head ? factor * factor * AT_HEAD : 0))
                + 0.01f * (end - from)
                + (follows(from) ? 0.4f : 0);
        if (length > piece.length || preference > piece.preference) {
            piece.length = length;
            piece.from = from;
            piece.end = end;
            piece.quality = matchQuality;
            piece.fieldWeight = factor * fieldWeight - (head ? (1 - factor * factor) * AT_HEAD : 0);
            piece.preference = preference;
            piece.head = head;
        }
    }

    /// Whether a one-character query matches only part of a context field. For example, `水` must not find
    /// everything in the category `水果`.
    private boolean isStrayCharacter(int from, int end) {
        return query.length == 1
                && end - from == 1
                && (tokens[from] & FIELD) == SearchText.CONTEXT
                && ((tokens[from] & FIRST) == 0 || continuesField(end))
                && Term.byId(tokens[from] >>> SearchText.FLAG_BITS).kind == Kind.CHARACTER;
    }

    private boolean follows(int from) {
        return previous.length > 0
                && from >= previous.end
                && from <= previous.end + LONGEST_GAP
                && fieldStart(from) == fieldStart(previous.from);
    }

    private float fieldWeight(int from, int end) {
        int field = tokens[from] & FIELD;
        boolean first = (tokens[from] & FIRST) != 0;
        if (field == NAME) {
            return (tokens[from] & TAIL) != 0 ? IN_TAIL : IN_NAME + (first ? 0.01f : 0);
        }
        if (field == KEYWORD) {
            return first && !continuesField(end) ? WHOLE_KEYWORD : IN_KEYWORD;
        }
        return IN_CONTEXT;
    }

    private boolean isHead(int from, int end) {
        if (headFirst && Term.byId(tokens[from] >>> SearchText.FLAG_BITS).kind == Kind.WORD) {
            return (tokens[from] & (FIELD | FIRST)) == (NAME | FIRST);
        }
        for (int at = from; at < end; at++) {
            if ((tokens[at] & HEAD) != 0) {
                return true;
            }
        }
        return false;
    }

    private boolean isJoined(int at) {
        return at < tokens.length && (tokens[at] & JOINED) != 0;
    }

    private boolean continuesField(int at) {
        return at < tokens.length && (tokens[at] & FIRST) == 0;
    }

    private int fieldStart(int at) {
        int start = at;
        while ((tokens[start] & FIRST) == 0) {
            start--;
        }
        return start;
    }

    private int mainLength(int start) {
        int end = start + 1;
        while (continuesField(end) && (tokens[end] & TAIL) == 0) {
            end++;
        }
        return end - start;
    }
}
