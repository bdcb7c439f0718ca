package io.yike.benchmarks.addresses;

import io.yike.city.addresses.AddressCollector;
import io.yike.city.addresses.ListedAddress;
import io.yike.search.Folding;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/// Generates addresses, and queries for them. Half are buildings of Chinese estates, and half are houses on Portuguese
/// streets. Names are drawn from few characters and words, so they resemble each other more than a real city's do.
final class GeneratedCity {

    static final List<String> QUERY_KINDS =
            List.of("Chinese", "Chinese numerals", "pinyin", "initials", "Latin", "Latin, one typo", "first letters");

    private static final int ADDRESSES_PER_NAME = 20;
    private static final int SAMPLES = 5_000;
    private static final String CHARACTERS = "阳光金色水岸翠湖绿洲锦绣东方明珠华庭龙凤祥瑞和平幸福康乐长安永泰兴盛春江秋月桂影梧桐银杏紫荆玉兰山海天云星河新世纪嘉宝丽景名都御林香榭清风";
    private static final List<String> SUFFIXES = List.of("花园", "小区", "苑", "里", "新村", "公寓", "家园", "府");
    private static final List<String> TYPES = List.of("Rua", "Rua", "Rua", "Travessa", "Avenida", "Largo", "Praça");
    private static final List<String> FIRST_NAMES = List.of(
            "João",
            "António",
            "Maria",
            "José",
            "Manuel",
            "São",
            "Santa",
            "Doutor",
            "Padre",
            "Francisco",
            "Luís",
            "Nova");
    private static final List<String> SYLLABLES = List.of(
            "al", "ba", "ca", "cos", "da", "fer", "go", "lei", "ma", "men", "na", "nho", "pe", "quei", "ra", "rei",
            "ri", "sa", "sil", "sou", "ta", "te", "va", "vei", "ção", "zé");
    private static final String NUMERALS = "一二三四五六七八九";

    private final Random random = new Random(1);
    private final List<Sample> estates = new ArrayList<>();
    private final List<Sample> streets = new ArrayList<>();

    record Sample(String name, int number, Coordinate point) {}

    record Query(String text, Coordinate meant) {}

    GeneratedCity(int addresses, AddressCollector collector) {
        Set<String> usedNames = new HashSet<>();
        for (int added = 0; added < addresses; ) {
            boolean isEstate = usedNames.size() % 2 == 0;
            String name = isEstate ? estateName() : streetName();
            if (!usedNames.add(name)) {
                continue;
            }
            double latitude = 31 + 0.5 * random.nextDouble();
            double longitude = 121 + 0.5 * random.nextDouble();
            List<Sample> samples = isEstate ? estates : streets;
            int sampled = 1 + random.nextInt(ADDRESSES_PER_NAME);
            for (int number = 1; number <= ADDRESSES_PER_NAME && added < addresses; number++, added++) {
                Coordinate point = new Coordinate(latitude + 0.0004 * (number % 5), longitude + 0.0001 * number);
                collector.listed(
                        isEstate
                                ? new ListedAddress(name, number + "号楼", "", List.of(), point)
                                : new ListedAddress("", "", name + " " + number, List.of(), point));
                if (samples.size() < SAMPLES && (number == sampled || samples.isEmpty())) {
                    samples.add(new Sample(name, number, point));
                }
            }
        }
    }

    private String estateName() {
        StringBuilder name = new StringBuilder();
        for (int length = 2 + random.nextInt(3); length > 0; length--) {
            name.append(CHARACTERS.charAt(random.nextInt(CHARACTERS.length())));
        }
        return name + randomChoice(SUFFIXES);
    }

    private String streetName() {
        StringBuilder surname = new StringBuilder();
        for (int length = 2 + random.nextInt(3); length > 0; length--) {
            surname.append(randomChoice(SYLLABLES));
        }
        surname.setCharAt(0, Character.toUpperCase(surname.charAt(0)));
        return randomChoice(TYPES) + " de " + randomChoice(FIRST_NAMES) + " " + surname;
    }

    private <T> T randomChoice(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    Query query(String kind) {
        Sample sample = randomChoice(kind.startsWith("Latin") ? streets : estates);
        String name = sample.name();
        int number = sample.number();
        String text = switch (kind) {
            case "Chinese" -> name + number + "栋2单元501";
            case "Chinese numerals" -> name + numeral(number) + "号楼";
            case "pinyin" -> pinyin(name, Integer.MAX_VALUE) + " " + number;
            case "initials" -> pinyin(name, 1) + number;
            case "Latin" -> name + " " + number;
            case "Latin, one typo" -> Spelling.withTypo(name, random) + " " + number;
            default ->
                random.nextBoolean()
                        ? name.substring(0, 2)
                        : randomChoice(streets).name().substring(0, 9);
        };
        return new Query(text, sample.point());
    }

    private static String pinyin(String name, int letters) {
        return name.chars()
                .mapToObj(character -> Folding.pinyin((char) character).getFirst())
                .map(reading -> reading.substring(0, Math.min(letters, reading.length())))
                .collect(Collectors.joining());
    }

    private static String numeral(int number) {
        String tens = number < 10 ? "" : number < 20 ? "十" : NUMERALS.charAt(number / 10 - 1) + "十";
        return tens + (number % 10 == 0 ? "" : NUMERALS.substring(number % 10 - 1, number % 10));
    }
}
