package io.yike.gateway.docs;

import io.yike.gateway.docs.ManualPage.Section;
import io.yike.gateway.docs.Question.Term;
import io.yike.gateway.docs.Relevance.Entry;
import io.yike.gateway.docs.Relevance.Scored;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the sections that answer a question, and groups them by reader. The manual is small, so each search reads
/// all of its text. [Relevance] scores the text, and this class prefers the reader's guides.
final class ManualSearch {

    private static final int MAX_HITS = 20;
    private static final int MAX_HITS_PER_READER = 5;

    /// A hit needs this share of the best hit's score.
    private static final double CUTOFF = 0.08;

    private static final double OWN_GUIDE_FACTOR = 8;
    private static final double DECISION_FACTOR = 0.4;
    private static final double OTHER_LANGUAGE_FACTOR = 0.6;

    private static final int EXCERPT_LENGTH = 180;

    record Group(String reader, List<Hit> hits) {}

    /// In `title` and `excerpt`, plain and matching text alternate, starting with plain text.
    record Hit(String url, List<String> title, List<String> excerpt) {}

    private final Manual manual;
    private final List<Entry> entries = new ArrayList<>();

    ManualSearch(Manual manual) {
        this.manual = manual;
        for (ManualPage page : manual.pages()) {
            // A table of contents only repeats the titles of other pages.
            if (!page.path().endsWith("README.md")) {
                page.sections().forEach(section -> entries.add(Entry.of(page, section)));
            }
        }
    }

    /// @param from the path of the open page, whose language and reader are preferred
    List<Group> find(String typed, String from) {
        Question question = Question.of(typed, this::sectionsWith);
        boolean readsChinese = from.startsWith(ManualPage.CHINESE);
        ManualMenu menu = manual.menu(readsChinese);
        Optional<ManualMenu.Group> own = menu.groupOf(from);
        // Latin letters on a Chinese page can be a name, such as Redis, or an English question.
        List<Entry> candidates = entries.stream()
                .filter(entry ->
                        entry.page().isChinese() ? question.isChinese() || readsChinese : !question.isChinese())
                .toList();
        List<Scored> ranked = Relevance.score(candidates, question).stream()
                .map(hit -> new Scored(
                        hit.entry(), hit.score() * preference(hit.entry().page(), own, readsChinese)))
                .sorted(Comparator.comparingDouble(Scored::score).reversed())
                .toList();

        Map<String, Group> groups = new LinkedHashMap<>();
        int count = 0;
        for (Scored scored : ranked) {
            if (count == MAX_HITS || scored.score() < CUTOFF * ranked.getFirst().score()) {
                break;
            }
            String path = scored.entry().page().path();
            String reader = own.filter(group -> group.has(path))
                    .or(() -> menu.groupOf(path))
                    .map(ManualMenu.Group::reader)
                    .orElse("");
            List<Hit> hits = groups.computeIfAbsent(reader, _ -> new Group(reader, new ArrayList<>()))
                    .hits();
            if (hits.size() < MAX_HITS_PER_READER) {
                hits.add(hit(scored.entry(), question));
                count++;
            }
        }
        return List.copyOf(groups.values());
    }

    private int sectionsWith(String chinese) {
        return (int) entries.stream()
                .filter(entry -> entry.page().isChinese() && entry.text().contains(chinese))
                .count();
    }

    private static double preference(ManualPage page, Optional<ManualMenu.Group> own, boolean readsChinese) {
        return (own.filter(group -> group.has(page.path())).isPresent() ? OWN_GUIDE_FACTOR : 1)
                * (page.path().startsWith("decisions/") ? DECISION_FACTOR : 1)
                * (page.isChinese() == readsChinese ? 1 : OTHER_LANGUAGE_FACTOR);
    }

    private static Hit hit(Entry entry, Question question) {
        Section section = entry.section();
        String title = entry.page().title() + (section.level() == 1 ? "" : " › " + section.heading());
        return new Hit(
                entry.page().url() + "#" + section.anchor(),
                split(title, question),
                split(excerpt(section, question), question));
    }

    /// Takes the first of the passages with the most terms, from shortly before its first match.
    private static String excerpt(Section section, Question question) {
        String passage = section.passages().stream()
                .max(Comparator.comparingLong(each -> termsIn(Question.lowerCase(each), question)))
                .orElse("");
        int length = question.isChinese() ? EXCERPT_LENGTH / 2 : EXCERPT_LENGTH;
        int earliest = Math.max(0, matches(passage, question).nextSetBit(0) - length / 5);
        int start = question.isChinese()
                ? earliest
                : Math.max(passage.lastIndexOf(' ', earliest) + 1, earliest - length / 10);
        int end = Math.min(passage.length(), start + length);
        return (start > 0 ? "…" : "") + passage.substring(start, end) + (end < passage.length() ? "…" : "");
    }

    private static long termsIn(String text, Question question) {
        return question.terms().stream().filter(term -> term.isIn(text)).count();
    }

    private static BitSet matches(String text, Question question) {
        BitSet matches = new BitSet();
        String lowerCase = Question.lowerCase(text);
        question.terms().stream()
                .filter(term -> !term.isVague() || question.terms().stream().allMatch(Term::isVague))
                .forEach(term -> term.findIn(lowerCase).forEach(match -> matches.set(match.start(), match.end())));
        return matches;
    }

    private static List<String> split(String text, Question question) {
        BitSet matches = matches(text, question);
        List<String> parts = new ArrayList<>();
        int end = 0;
        for (int start = matches.nextSetBit(0); start >= 0; start = matches.nextSetBit(end)) {
            parts.add(text.substring(end, start));
            end = matches.nextClearBit(start);
            parts.add(text.substring(start, end));
        }
        parts.add(text.substring(end));
        return parts;
    }
}
