package io.yike.gateway.docs;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The terms of a question as people type it. An English term is the start of a word. Chinese has no spaces, so it
/// is divided into the pairs of characters that the manual uses most, and the characters between them.
record Question(List<Term> terms, boolean isChinese) {

    /// These two limit the work of a request, which needs no login.
    private static final int MAX_LENGTH = 100;

    private static final int MAX_TERMS = 12;

    private static final Pattern CHINESE = Pattern.compile("\\p{IsHan}");
    private static final Pattern WORD = Pattern.compile("\\p{IsHan}+|[\\p{L}\\d_&&\\P{IsHan}]+");
    private static final Pattern ENDING = Pattern.compile(
            "(?<=[a-z]{3})(?:(?<=([^sl]))\\1(?:ing|ed)|ing|ed|(?<!s)s)$|(?<=[a-z]{4})(?:ies|ied|es|e|y)$");
    private static final Pattern FILLER =
            Pattern.compile("n['’]t\\b|['’]\\w+|\\b(?:a|about|am|an|and|any|are|as|at|be|by|can|cannot"
                    + "|could|did|do|does|for|from|get|has|have|how|i|if|in|is|it|me|my|need|no|of|on|or|our|please|should"
                    + "|so|some|that|the|their|them|there|they|this|to|too|us|were"
                    + "|want|was|we|what|when|where|which|who|why|will|with|won|would|you|your)(?:n?['’]t)?\\b"
                    + "|怎么[办样弄做搞]?|怎样|如何|咋办?|为什么|什么时候|没有|是?什么是?|在?哪[里儿]?|请问|能不能|可不可以|可以|是否|一[下个]|我们|我[想要]?"
                    + "|不了|不?想|谁|操作|[的了吗呢啊吧把给]");

    private static final List<List<String>> SYNONYMS = Manual.readLines("synonyms.txt").stream()
            .map(line -> List.of(line.split(", ")))
            .toList();

    /// The synonyms that must be found before the text is divided into words.
    private static final Pattern SYNONYM = Pattern.compile(SYNONYMS.stream()
            .flatMap(List::stream)
            .filter(word -> hasChinese(word) || word.contains(" "))
            .sorted(Comparator.comparingInt(String::length).reversed())
            .map(word -> hasChinese(word) ? word : "\\b" + word + "\\b")
            .collect(Collectors.joining("|")));

    /// A word and its synonyms. The methods take text in lower case.
    record Term(Set<String> forms) {

        /// The characters of a text that match, with an exclusive end.
        record Match(int start, int end) {}

        List<Match> findIn(String text) {
            List<Match> matches = new ArrayList<>();
            for (String form : forms) {
                for (int at = text.indexOf(form); at >= 0; at = text.indexOf(form, at + 1)) {
                    if (!isInsideAWord(text, at)) {
                        int end = at + form.length();
                        while (isInsideAWord(text, end)) {
                            end++;
                        }
                        matches.add(new Match(at, end));
                    }
                }
            }
            // One form can be the start of another, as "print" is of "printer".
            return matches.stream().distinct().toList();
        }

        /// A single Chinese character is part of many unrelated words.
        boolean isVague() {
            return forms.stream().allMatch(form -> form.length() == 1);
        }

        boolean isIn(String text) {
            return !findIn(text).isEmpty();
        }

        /// Whether the text names a button with exactly this word.
        boolean isButtonIn(String text) {
            return findIn(text).stream()
                    .anyMatch(match -> text.startsWith("“", match.start() - 1) && text.startsWith("”", match.end()));
        }

        private static boolean isInsideAWord(String text, int at) {
            return at > 0
                    && at < text.length()
                    && Character.isLowerCase(text.charAt(at - 1))
                    && Character.isLowerCase(text.charAt(at));
        }
    }

    /// @param uses counts the sections that have a pair of Chinese characters
    static Question of(String typed, ToIntFunction<String> uses) {
        String text = lowerCase(
                Normalizer.normalize(typed.substring(0, Math.min(typed.length(), MAX_LENGTH)), Normalizer.Form.NFKC));
        String rest = FILLER.matcher(SYNONYM.matcher(text).replaceAll(" ")).replaceAll(" ");
        List<String> words = Stream.concat(SYNONYM.matcher(text).results().map(MatchResult::group), words(rest, uses))
                .toList();
        // "can" may be the start of "cancel".
        Stream<String> wanted = words.isEmpty() ? words(text, uses) : words.stream();
        return new Question(
                wanted.map(Question::term).distinct().limit(MAX_TERMS).toList(), hasChinese(text));
    }

    /// Unlike `String.toLowerCase`, this keeps each character's position.
    static String lowerCase(String text) {
        char[] characters = text.toCharArray();
        for (int at = 0; at < characters.length; at++) {
            characters[at] = Character.toLowerCase(characters[at]);
        }
        return new String(characters);
    }

    private static Stream<String> words(String text, ToIntFunction<String> uses) {
        return WORD.matcher(text)
                .results()
                .map(MatchResult::group)
                .flatMap(word -> hasChinese(word) ? divide(word, uses).stream() : Stream.of(word));
    }

    /// Chooses the pairs that do not overlap and are the most usual together.
    private static List<String> divide(String text, ToIntFunction<String> uses) {
        int[] characters = text.codePoints().toArray();
        double[] bestFrom = new double[characters.length + 1];
        for (int at = characters.length - 2; at >= 0; at--) {
            double pair = Math.log1p(uses.applyAsInt(new String(characters, at, 2)));
            bestFrom[at] = Math.max(bestFrom[at + 1], pair + bestFrom[at + 2]);
        }
        List<String> words = new ArrayList<>();
        int at = 0;
        while (at < characters.length) {
            int length = bestFrom[at] > bestFrom[at + 1] ? 2 : 1;
            words.add(new String(characters, at, length));
            at += length;
        }
        return words;
    }

    private static Term term(String word) {
        Stream<String> synonyms = SYNONYMS.stream()
                .filter(group -> group.stream().map(Question::stem).anyMatch(stem(word)::equals))
                .flatMap(List::stream);
        return new Term(
                Stream.concat(Stream.of(word), synonyms).map(Question::stem).collect(Collectors.toSet()));
    }

    private static String stem(String word) {
        return ENDING.matcher(word).replaceFirst("");
    }

    private static boolean hasChinese(String text) {
        return CHINESE.matcher(text).find();
    }
}
