package io.yike.benchmarks.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.benchmarks.store.SampleCatalogue.LabelledQuery;
import io.yike.search.Hit;
import io.yike.search.Results;
import io.yike.search.SearchText;
import io.yike.search.TextIndex;
import io.yike.search.TextSearch;
import io.yike.store.assortment.Products;
import io.yike.store.assortment.Products.Page;
import io.yike.store.assortment.Products.Product;
import io.yike.store.assortment.Products.Slice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AssortmentBenchTest {

    private final SampleCatalogue catalogue = new SampleCatalogue(2_000);

    @Test
    void findsARightProductForNineteenOfTwentyQueries() {
        List<LabelledQuery> queries = SampleCatalogue.queries();
        var search = AssortmentBench.searchOf(catalogue, catalogue.inStores(3));

        assertThat(queries).hasSizeGreaterThanOrEqualTo(200);
        assertThat(queries.stream().filter(query -> !AssortmentBench.isInTopThree(query, search.apply(query.text()))))
                .hasSizeLessThanOrEqualTo(queries.size() / 20);
    }

    @Test
    void theIndexFindsWhatAScanFindsWhileAQueryIsTyped() {
        TextSearch search = TextSearch.everyday();
        List<SearchText> texts = catalogue.items().stream()
                .limit(500)
                .map(item -> search.text()
                        .name(item.name())
                        .name(item.secondName())
                        .context(item.size())
                        .keyword(item.category())
                        .build())
                .toList();
        List<TextIndex> indexes = List.of(new TextIndex(texts.subList(0, 300)), new TextIndex(texts.subList(300, 500)));

        for (LabelledQuery query : SampleCatalogue.queries()) {
            for (int length = 1; length <= query.text().length(); length++) {
                String typed = query.text().substring(0, length);
                List<Hit<Integer>> scanned = search.query(typed).find(collector -> {
                    for (int position = 0; position < texts.size(); position++) {
                        if (collector.matches(texts.get(position))) {
                            collector.add(position);
                        }
                    }
                });
                List<Hit<Integer>> indexed = search.query(typed)
                        .<Integer>find(indexes, (index, position) -> 300 * index + position, Results.Tiers.one())
                        .nextTier();
                assertThat(Set.copyOf(indexed)).as(typed).isEqualTo(Set.copyOf(scanned));
            }
        }
    }

    @Test
    void pagesOfASearchListEveryProductOnce() {
        SampleCatalogue large = new SampleCatalogue(8_000);
        Products products = large.inStores(3);
        List<Long> atOnce = products.search("饮料", new Slice(null, 0, 8_000)).products().stream()
                .map(Product::id)
                .toList();

        List<Long> paged = new ArrayList<>();
        Page page;
        do {
            page = products.search("饮料", new Slice(null, paged.size(), 50));
            page.products().forEach(product -> paged.add(product.id()));
        } while (page.more());

        assertThat(paged).hasSizeGreaterThan(400).doesNotHaveDuplicates().isEqualTo(atOnce);
    }

    @Test
    void theBaselineSolvesTheSameTask() throws IOException {
        assertThat(new LuceneItemSearch(catalogue.items()).search("洗衣液", 3))
                .hasSize(3)
                .allMatch(item -> item.product().equals("洗衣液"));
    }
}
