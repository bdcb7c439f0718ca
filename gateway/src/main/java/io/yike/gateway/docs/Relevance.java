package io.yike.gateway.docs;

import io.yike.gateway.docs.ManualPage.Section;
import io.yike.gateway.docs.Question.Term;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;

/// Scores how well a section answers a question. The score is BM25, plus bonuses for headings and the names of
/// buttons. It grows with the share of the question that one paragraph or table row has, because a long section has
/// many words by chance.
final class Relevance {

    private static final double K1 = 1.2;
    private static final double B = 0.4;
    private static final double HEADING_BONUS = 0.8;
    private static final double TITLE_BONUS = 0.3;
    private static final double BUTTON_BONUS = 0.4;
    private static final double VAGUE_FACTOR = 0.4;

    /// What a heading adds if the question has all of its words.
    private static final double WHOLE_HEADING_BONUS = 0.8;

    /// A section with its texts in lower case.
    record Entry(ManualPage page, Section section, String title, String heading, List<String> passages, String text) {

        static Entry of(ManualPage page, Section section) {
            String heading = Question.lowerCase(section.heading());
            List<String> passages =
                    section.passages().stream().map(Question::lowerCase).toList();
            String text = heading + "\n" + String.join("\n", passages);
            return new Entry(page, section, Question.lowerCase(page.title()), heading, passages, text);
        }
    }

    record Scored(Entry entry, double score) {}

    /// @param weight higher for a rarer term
    private record Weighted(Term term, double weight) {}

    private Relevance() {}

    /// Scores the sections that have a term.
    static List<Scored> score(List<Entry> candidates, Question question) {
        double usualLength = candidates.stream()
                .mapToInt(entry -> entry.text().length())
                .average()
                .orElse(1);
        List<Weighted> terms = new ArrayList<>();
        double[] scores = new double[candidates.size()];
        for (Term term : question.terms()) {
            List<Integer> counts = candidates.stream()
                    .map(entry -> term.findIn(entry.text()).size())
                    .toList();
            long sections = counts.stream().filter(count -> count > 0).count();
            double weight = Math.log1p(counts.size() / (1.0 + sections)) * (term.isVague() ? VAGUE_FACTOR : 1);
            terms.add(new Weighted(term, weight));
            for (int at = 0; at < scores.length; at++) {
                int count = counts.get(at);
                if (count > 0) {
                    Entry entry = candidates.get(at);
                    double frequency =
                            count / (count + K1 * (1 - B + B * entry.text().length() / usualLength));
                    scores[at] += weight * (frequency + bonus(entry, term));
                }
            }
        }
        List<Scored> scored = new ArrayList<>();
        for (int at = 0; at < scores.length; at++) {
            if (scores[at] > 0) {
                Entry entry = candidates.get(at);
                double heading = 1 + WHOLE_HEADING_BONUS * shareOfHeading(entry, question);
                scored.add(new Scored(entry, scores[at] * heading * shareOfQuestion(entry, terms)));
            }
        }
        return scored;
    }

    private static double bonus(Entry entry, Term term) {
        return (term.isIn(entry.heading()) ? HEADING_BONUS : 0)
                + (term.isIn(entry.title()) ? TITLE_BONUS : 0)
                + (term.isButtonIn(entry.text()) ? BUTTON_BONUS : 0);
    }

    private static double shareOfHeading(Entry entry, Question question) {
        BitSet matches = new BitSet();
        for (Term term : question.terms()) {
            term.findIn(entry.heading()).forEach(match -> matches.set(match.start(), match.end()));
        }
        return (double) matches.cardinality() / Math.max(1, entry.heading().length());
    }

    /// The page's title and the heading count for each passage.
    private static double shareOfQuestion(Entry entry, List<Weighted> terms) {
        Predicate<Term> isAbove = term -> term.isIn(entry.heading()) || term.isIn(entry.title());
        List<Weighted> others =
                terms.stream().filter(each -> !isAbove.test(each.term())).toList();
        double best = entry.passages().stream()
                .mapToDouble(passage -> weightOf(others, term -> term.isIn(passage)))
                .max()
                .orElse(0);
        return (weightOf(terms, isAbove) + best) / weightOf(terms, _ -> true);
    }

    private static double weightOf(List<Weighted> terms, Predicate<Term> counts) {
        return terms.stream()
                .filter(each -> counts.test(each.term()))
                .mapToDouble(Weighted::weight)
                .sum();
    }
}
