package io.yike.booking.availability;

import io.yike.booking.availability.NearbyResources.Match;
import io.yike.kit.name.BilingualName;
import io.yike.kit.name.Named;
import io.yike.search.Hit;
import io.yike.search.SearchText;
import io.yike.search.TextSearch;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Ranks resources by search words. It keeps the analysed texts, because analysing costs far more than matching.
final class WordMatching {

    /// Bounds the memory. The texts are their own key, so an edit needs no invalidation.
    private static final int MAX_KEPT_TEXTS = 20_000;

    private record Texts(BilingualName names, List<String> categories, String context) implements Named {}

    private final Map<Texts, SearchText> analysed = new ConcurrentHashMap<>();

    /// Returns the resources that match, the best first. Equal matches keep their order.
    List<Match> rank(String words, List<Match> candidates) {
        if (analysed.size() > MAX_KEPT_TEXTS) {
            analysed.clear();
        }
        List<SearchText> texts = candidates.stream()
                .map(match -> new Texts(match.names(), match.categories(), match.context()))
                .map(key -> analysed.computeIfAbsent(key, WordMatching::analyse))
                .toList();
        List<Hit<Match>> hits = TextSearch.everyday().query(words).find(collector -> {
            for (int i = 0; i < texts.size(); i++) {
                if (collector.matches(texts.get(i))) {
                    collector.add(candidates.get(i));
                }
            }
        });
        return hits.stream()
                .sorted(Comparator.comparingDouble(hit -> -hit.score()))
                .map(Hit::value)
                .toList();
    }

    private static SearchText analyse(Texts texts) {
        SearchText.Builder text =
                TextSearch.everyday().text().name(texts.name()).name(texts.secondName());
        texts.categories().forEach(text::keyword);
        return text.context(texts.context()).build();
    }
}
