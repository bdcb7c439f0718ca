package io.yike.benchmarks.addresses;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;

/// Ways to type a street with its house number.
enum Spelling {
    AS_WRITTEN,
    WITHOUT_ACCENTS,
    ONE_TYPO,
    ABBREVIATED,
    NUMBER_FIRST,
    WITH_FLOOR_AND_TOWN,
    ALL_AT_ONCE;

    private static final Map<String, String> ABBREVIATIONS = Map.of(
            "Rua",
            "R.",
            "Avenida",
            "Av.",
            "Praça",
            "Pç.",
            "Travessa",
            "Tv.",
            "Largo",
            "Lg.",
            "São",
            "S.",
            "Santa",
            "Sta.",
            "Doutor",
            "Dr.",
            "Street",
            "St",
            "Road",
            "Rd");

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    String of(String street, String number, Random random) {
        return switch (this) {
            case AS_WRITTEN -> street + " " + number;
            case WITHOUT_ACCENTS -> plain(street + " " + number);
            case ONE_TYPO -> withTypo(street, random) + " " + number;
            case ABBREVIATED -> abbreviated(street) + ", nº " + number;
            case NUMBER_FIRST -> number + " " + street;
            case WITH_FLOOR_AND_TOWN -> street + ", " + number + ", 2.º Esq., 4000-123 Porto";
            case ALL_AT_ONCE -> withTypo(plain(abbreviated(street)), random) + " " + number;
        };
    }

    private static String plain(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFD)
                .replaceAll("\\p{M}", "")
                .toLowerCase(Locale.ROOT);
    }

    /// Abbreviates the words of a street name, and omits the Portuguese prepositions.
    private static String abbreviated(String street) {
        List<String> words = new ArrayList<>();
        for (String word : street.split(" ", -1)) {
            if (!word.matches("d[aeo]s?")) {
                words.add(ABBREVIATIONS.getOrDefault(word, word));
            }
        }
        return String.join(" ", words);
    }

    /// Adds one typo at a random position: a deleted, inserted or replaced character, or two swapped ones.
    static String withTypo(String text, Random random) {
        if (text.length() < 2) {
            return text;
        }
        int at = random.nextInt(text.length() - 1);
        char letter = (char) ('a' + random.nextInt(26));
        StringBuilder typed = new StringBuilder(text);
        switch (random.nextInt(4)) {
            case 0 -> typed.deleteCharAt(at);
            case 1 -> typed.insert(at, letter);
            case 2 -> typed.setCharAt(at, letter);
            default -> typed.deleteCharAt(at).insert(at + 1, text.charAt(at));
        }
        return typed.toString();
    }
}
