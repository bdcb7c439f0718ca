package io.yike.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.apache.lucene.util.automaton.CharacterRunAutomaton;
import org.apache.lucene.util.automaton.LevenshteinAutomata;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TyposTest {

    private static final String LETTERS = "abcß";

    private final Random random = new Random(1);

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void acceptsWhatLucenesAutomatonAccepts(int edits) {
        for (int words = 0; words < 50; words++) {
            String word = randomWord(4 + random.nextInt(3));
            Typos typos = new Typos(word, edits);
            var lucene = new CharacterRunAutomaton(new LevenshteinAutomata(word, true).toAutomaton(edits));

            for (int texts = 0; texts < 200; texts++) {
                String text = randomWord(2 + random.nextInt(7));
                assertThat(typos.accepts(text)).as("%s for %s", text, word).isEqualTo(lucene.run(text));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void listsTheLettersThatCanComeNext(int edits) {
        for (int round = 0; round < 2_000; round++) {
            Typos typos = new Typos(randomWord(6), edits);
            Typos.State state = typos.step(typos.start(), randomWord(1 + random.nextInt(5)));
            if (state == null) {
                continue;
            }

            for (int i = 0; i < LETTERS.length(); i++) {
                char letter = LETTERS.charAt(i);
                assertThat((typos.lettersAfter(state) & Term.letterBit(letter)) != 0)
                        .isEqualTo(typos.step(state, letter) != null);
            }
        }
    }

    @Test
    void handlesTheLongestWord() {
        String word = "ab".repeat(Typos.MAX_LENGTH / 2);
        Typos typos = new Typos(word, 2);

        assertThat(typos.accepts("c" + word + "c")).isTrue();
        assertThat(typos.accepts(word.substring(3))).isFalse();
    }

    private String randomWord(int length) {
        StringBuilder word = new StringBuilder();
        random.ints(length, 0, LETTERS.length()).forEach(at -> word.append(LETTERS.charAt(at)));
        return word.toString();
    }
}
