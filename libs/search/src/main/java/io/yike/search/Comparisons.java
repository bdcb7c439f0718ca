package io.yike.search;

import io.yike.search.QueryTerm.Replacement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Caches how the terms of a query compare with each term of the searched texts. With it, a text that
/// cannot match costs one array lookup per term.
final class Comparisons {

    private static final long COMPUTED = Long.MIN_VALUE;

    /// How one term of a searched text matches the terms of the query.
    ///
    /// @param covers a bit for each query term that a match beginning here may include
    /// @param coversUnspelt the same without `spellings`
    /// @param qualities the match quality for each query term
    /// @param spellings for each query term, how it may be a spelling, such as pinyin, that begins here
    /// @param replacements the synonyms that begin with this term, each with its position in the query
    @SuppressWarnings(
            "ArrayRecordComponent") // The array is read in the innermost loop, and the record is never compared.
    record Comparison(
            int covers,
            int coversUnspelt,
            float[] qualities,
            @Nullable SpellingStart[] spellings,
            List<Start> replacements) {

        /// Returns `covers` without the spellings that these letters cannot complete.
        int coversWith(int letters) {
            int possible = coversUnspelt;
            for (int left = covers & ~coversUnspelt; left != 0; left &= left - 1) {
                SpellingStart spelling = spellings[Integer.numberOfTrailingZeros(left)];
                possible |= spelling != null && spelling.canBeSpeltWith(letters) ? Integer.lowestOneBit(left) : 0;
            }
            return possible;
        }
    }

    record Start(int position, Replacement replacement) {}

    private final QueryTerm[] query;
    private final boolean lenient;
    private final Comparison noMatch;

    /// The query's synonyms by their first character.
    private final Map<Character, List<Start>> startsByInitial = new HashMap<>();

    /// A bit for the low six bits of each key of `startsByInitial`, which spares most terms the lookup.
    private long initialBits;

    private final float[] scratch;

    /// By term: the query terms that it covers in the low half, and those that it matches in the high half. The array
    /// is flat, because it is read for every term of every candidate.
    private long[] masks = new long[Term.count()];

    private @Nullable Comparison[] byTerm = new @Nullable Comparison[Term.count()];

    Comparisons(QueryTerm[] query, boolean lenient) {
        this.query = query;
        this.lenient = lenient;
        for (int i = 0; i < query.length; i++) {
            for (Replacement replacement : query[i].replacements) {
                startsByInitial
                        .computeIfAbsent(replacement.alternative().terms().getFirst().first, _ -> new ArrayList<>())
                        .add(new Start(i, replacement));
            }
        }
        startsByInitial.keySet().forEach(initial -> initialBits |= 1L << initial);
        this.scratch = new float[query.length];
        this.noMatch =
                new Comparison(0, 0, new float[query.length], new @Nullable SpellingStart[query.length], List.of());
    }

    Comparison of(int token) {
        return ofTerm(token >>> SearchText.FLAG_BITS);
    }

    /// Returns [Comparison#covers] of a term.
    int covers(int id) {
        return (int) masksOf(id);
    }

    /// Whether the term has a match quality above 0 for the query term at the position.
    boolean matches(int id, int position) {
        return (masksOf(id) >>> (Integer.SIZE + position) & 1) != 0;
    }

    private long masksOf(int id) {
        return id < masks.length && masks[id] != 0 ? masks[id] : computeMasks(id);
    }

    private long computeMasks(int id) {
        if (id >= masks.length) {
            masks = Arrays.copyOf(masks, 2 * id + 1);
        }
        Comparison comparison = ofTerm(id);
        long found = COMPUTED | comparison.covers();
        for (int position = 0; comparison.covers() != 0 && position < query.length; position++) {
            found |= comparison.qualities()[position] > 0 ? 1L << (Integer.SIZE + position) : 0;
        }
        masks[id] = found;
        return found;
    }

    Comparison ofTerm(int id) {
        if (id >= byTerm.length) {
            byTerm = Arrays.copyOf(byTerm, 2 * id + 1);
        }
        Comparison cached = byTerm[id];
        if (cached == null) {
            cached = compare(Term.byId(id));
            byTerm[id] = cached;
        }
        return cached;
    }

    private Comparison compare(Term term) {
        int covers = 0;
        int spelt = 0;
        @Nullable SpellingStart[] spellings = noMatch.spellings();
        List<Start> replacements = List.of();
        for (int i = 0; i < query.length; i++) {
            scratch[i] = query[i].quality(term, lenient);
            covers |= scratch[i] > 0 ? 1 << i : 0;
            if (query[i].mayBeSpeltFrom(term)) {
                spellings = spellings.clone();
                spellings[i] = new SpellingStart(query[i], term, lenient);
                spelt |= 1 << i;
            }
        }
        List<Start> starts = (initialBits >>> term.first & 1) == 0 ? null : startsByInitial.get(term.first);
        for (int i = 0; starts != null && i < starts.size(); i++) {
            Start start = starts.get(i);
            if (isSame(start.replacement().alternative().terms().getFirst(), term)) {
                replacements = new ArrayList<>(replacements);
                replacements.add(start);
                covers |= ((1 << start.replacement().length()) - 1) << start.position();
            }
        }
        return (covers | spelt) == 0
                ? noMatch
                : new Comparison(covers | spelt, covers, scratch.clone(), spellings, replacements);
    }

    static boolean isSame(Term one, Term other) {
        return one.id == other.id || (one.kind == Term.Kind.WORD && one.first == other.first && one.isFormOf(other));
    }
}
