package io.yike.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// An index must find exactly what scoring every text finds.
class TextIndexTest {

    private static final List<String> WORDS = List.of(("伊利 纯 牛奶 可口 可乐 西红柿 番茄 鸡蛋 新鲜 长 行 重庆 的 有 一 二 十 阿 茶 洗衣液"
                    + " 食用油 维 c 2 10 500 ml milk whole of coca cola tomatoes potato chips crisps leite de limões limão")
            .split(" ", -1));
    private static final String HOMOPHONES = "依力流乃克了希市机但常形得易";
    private static final int TEXTS_PER_INDEX = 100;

    private final Random random = new Random(1);
    private final TextSearch search = TextSearch.everyday();

    @Test
    void findsTheSameHitsAsAScan() {
        List<List<String>> names =
                Stream.generate(this::randomWords).limit(3 * TEXTS_PER_INDEX).toList();
        List<SearchText> texts = names.stream()
                .map(name -> search.text().name(join(name)).context(pick(WORDS)).build())
                .toList();
        List<TextIndex> indexes = IntStream.range(0, 3)
                .mapToObj(index -> new TextIndex(texts.subList(index * TEXTS_PER_INDEX, (index + 1) * TEXTS_PER_INDEX)))
                .toList();

        int withHits = 0;
        for (int round = 0; round < 1_000; round++) {
            String typed = typeCarelessly(pick(names));
            List<Hit<Integer>> scanned = search.query(typed).find(collector -> {
                for (int text = 0; text < texts.size(); text++) {
                    if (collector.matches(texts.get(text))) {
                        collector.add(text);
                    }
                }
            });
            List<Hit<Integer>> indexed = search.query(typed)
                    .<Integer>find(
                            indexes, (index, position) -> index * TEXTS_PER_INDEX + position, Results.Tiers.one())
                    .nextTier();

            assertThat(indexed).as(typed).containsExactlyInAnyOrderElementsOf(scanned);
            withHits += scanned.isEmpty() ? 0 : 1;
        }
        assertThat(withHits).isGreaterThan(600);
    }

    private List<String> randomWords() {
        return Stream.generate(() -> pick(WORDS)).limit(1 + random.nextInt(5)).toList();
    }

    /// Leaves out a word, types pinyin or initials, stops early, or gets a character wrong.
    private String typeCarelessly(List<String> name) {
        List<String> words = new ArrayList<>(name);
        if (words.size() > 1 && random.nextBoolean()) {
            words.remove(random.nextInt(words.size()));
        }
        int style = random.nextInt(5);
        StringBuilder typed = new StringBuilder(style < 2 ? join(words) : spell(String.join("", words), style));
        int at = random.nextInt(typed.length());
        switch (random.nextInt(5)) {
            case 0 -> typed.setLength(at + 1);
            case 1 ->
                typed.setCharAt(
                        at,
                        Folding.isHan(typed.charAt(at))
                                ? HOMOPHONES.charAt(random.nextInt(HOMOPHONES.length()))
                                : (char) ('a' + random.nextInt(26)));
            case 2 -> typed.insert(at, pick(WORDS));
            default -> {}
        }
        return typed.toString();
    }

    /// @param style 2 for whole syllables, 3 for initials, 4 for both
    private String spell(String text, int style) {
        return text.chars()
                .mapToObj(each ->
                        pick(List.of(Term.ofQuery(Character.toString(each)).spellings())))
                .map(syllable ->
                        style == 2 || (style == 4 && random.nextBoolean()) ? syllable : syllable.substring(0, 1))
                .collect(Collectors.joining());
    }

    private static String join(List<String> words) {
        return String.join(" ", words).replaceAll("(?<=\\p{IsHan}) (?=\\p{IsHan})", "");
    }

    private <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
