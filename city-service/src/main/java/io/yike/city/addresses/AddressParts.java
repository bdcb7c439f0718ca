package io.yike.city.addresses;

import static java.util.Objects.requireNonNull;

import java.text.Normalizer;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An address in one text, split into its street or estate and its number.
///
/// @param number empty if the text has none
record AddressParts(String name, String number) {

    private static final String HAN_NUMBER = "(?:[0-9]+(?:-[0-9]+)?[A-Za-z]?|[A-Za-z][0-9]*|[零〇一二三四五六七八九十百]+)";
    private static final String LATIN_NUMBER = "[0-9]+(?: ?[A-Za-z])?(?: ?[-/] ?[0-9]+[A-Za-z]?)?";
    private static final String BLOCK = "(?:bloco|block|building|lote|torre|tower) (?:[0-9]+[A-Za-z]?|[A-Za-z][0-9]*)";
    private static final String HAN_BUILDING = "第?" + HAN_NUMBER + " ?(?:号楼|號樓|[栋棟幢座#]楼?)";
    private static final String PHASE = "(?:[0-9一二三四五六七八九十东南西北中A-Za-z]+[期区])?";

    private static final Pattern BUILDING = pattern(".*?(?:" + HAN_BUILDING + "|" + BLOCK + ")");
    private static final Pattern ONLY_NUMBER = pattern(
            PHASE + "[甲乙丙丁东南西北]?(?:" + HAN_BUILDING + "|" + BLOCK + "|" + LATIN_NUMBER + "|" + HAN_NUMBER + "[号號楼]?)");

    private static final List<Pattern> FORMS = List.of(
            pattern("(?<name>.+?)[, ]*(?<number>" + HAN_BUILDING + "|\\b" + BLOCK + ")"),
            pattern("(?<name>.*?\\p{IsHan}) ?(?<number>[甲乙丙丁]?(?:[0-9]+ ?弄 ?)?" + HAN_NUMBER + " ?[号號]院?[甲乙丙丁]?)"),
            pattern("(?<name>[^,]*?\\p{L}\\.?)[, ]+(?:n\\.?[o°]?\\.? ?)?(?<number>" + LATIN_NUMBER + ")(?:,.*)?"),
            pattern("(?<number>[0-9]+[A-Za-z]?(?:-[0-9]+)?)[, ]+(?<name>\\p{L}[^,]*)(?:,.*)?"));

    static AddressParts of(String address) {
        String text = normalise(address);
        for (Pattern form : FORMS) {
            Matcher parts = form.matcher(text);
            if (parts.matches()) {
                return new AddressParts(requireNonNull(parts.group("name")), requireNonNull(parts.group("number")));
            }
        }
        return new AddressParts(address, "");
    }

    /// Whether the text is a number such as `3`, `B座` or `Bloco 2`, which names nothing by itself.
    static boolean isNumber(String text) {
        return ONLY_NUMBER.matcher(normalise(text)).matches();
    }

    /// Whether a [number][#isNumber] has a prefix that makes it a name, as 南7楼 has.
    static boolean hasPrefix(String number) {
        return "甲乙丙丁东南西北中".indexOf(number.charAt(0)) >= 0;
    }

    /// Whether the text ends in the number of a building rather than of a house on a street.
    static boolean endsInBuilding(String text) {
        return BUILDING.matcher(normalise(text)).matches();
    }

    private static String normalise(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC).strip();
    }

    private static Pattern pattern(String expression) {
        return Pattern.compile(expression, Pattern.CASE_INSENSITIVE);
    }
}
