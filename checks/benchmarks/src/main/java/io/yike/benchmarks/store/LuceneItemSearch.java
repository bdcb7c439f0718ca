package io.yike.benchmarks.store;

import io.yike.benchmarks.store.SampleCatalogue.Item;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.cjk.CJKBigramFilter;
import org.apache.lucene.analysis.en.EnglishMinimalStemFilter;
import org.apache.lucene.analysis.icu.ICUFoldingFilter;
import org.apache.lucene.analysis.standard.StandardTokenizer;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LogDocMergePolicy;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.FuzzyQuery;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.store.ByteBuffersDirectory;

/// The baseline: Lucene with stock parts. It indexes Chinese characters and their pairs, folds and stems
/// words, allows one typo per word, and ranks by BM25. It has no pinyin and no synonyms.
final class LuceneItemSearch {

    private static final List<String> FIELDS = List.of("name", "second", "other");
    private static final int SHORTEST_WITH_TYPO = 4;

    private final List<Item> items;
    private final IndexSearcher searcher;
    private final Analyzer analyzer = new Analyzer() {
        @Override
        protected TokenStreamComponents createComponents(String field) {
            StandardTokenizer words = new StandardTokenizer();
            return new TokenStreamComponents(
                    words,
                    new EnglishMinimalStemFilter(
                            new CJKBigramFilter(new ICUFoldingFilter(words), CJKBigramFilter.HAN, true)));
        }
    };

    LuceneItemSearch(List<Item> items) throws IOException {
        this.items = items;
        var directory = new ByteBuffersDirectory();
        // This policy keeps the order, so a document's number is its item's index.
        try (var writer =
                new IndexWriter(directory, new IndexWriterConfig(analyzer).setMergePolicy(new LogDocMergePolicy()))) {
            for (Item item : items) {
                writer.addDocument(List.of(
                        new TextField("name", item.name(), Field.Store.NO),
                        new TextField("second", item.secondName() == null ? "" : item.secondName(), Field.Store.NO),
                        new TextField("other", item.size() + " " + item.category(), Field.Store.NO)));
            }
            writer.forceMerge(1);
        }
        searcher = new IndexSearcher(DirectoryReader.open(directory));
    }

    /// Returns the best item of each name, best first.
    List<Item> search(String typed, int limit) {
        BooleanQuery.Builder query = new BooleanQuery.Builder();
        try (TokenStream tokens = analyzer.tokenStream("name", typed)) {
            CharTermAttribute token = tokens.addAttribute(CharTermAttribute.class);
            tokens.reset();
            while (tokens.incrementToken()) {
                for (String field : FIELDS) {
                    Term term = new Term(field, token.toString());
                    query.add(new TermQuery(term), Occur.SHOULD);
                    if (token.length() >= SHORTEST_WITH_TYPO) {
                        query.add(new FuzzyQuery(term, 1), Occur.SHOULD);
                    }
                }
            }
            tokens.end();
            List<Item> found = new ArrayList<>();
            Set<String> names = new HashSet<>();
            for (ScoreDoc hit : searcher.search(query.build(), 2 * limit).scoreDocs) {
                if (found.size() < limit && names.add(items.get(hit.doc).name())) {
                    found.add(items.get(hit.doc));
                }
            }
            return found;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
