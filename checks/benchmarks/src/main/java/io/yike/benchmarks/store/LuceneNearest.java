package io.yike.benchmarks.store;

import io.yike.store.ranking.IndexedStore;
import io.yike.store.ranking.RankingRequest;
import io.yike.travel.Coordinate;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.LatLonPoint;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.store.ByteBuffersDirectory;

/// A baseline that uses Lucene's nearest-point search. The index has one segment, so document numbers follow insertion
/// order.
final class LuceneNearest extends NearestFirst {

    private static final String POINT = "point";

    private final ByteBuffersDirectory directory = new ByteBuffersDirectory();
    private final DirectoryReader reader;
    private final IndexSearcher searcher;

    LuceneNearest(NationwideStores nation, List<IndexedStore> outlets) throws IOException {
        super(nation, outlets);
        try (IndexWriter writer = new IndexWriter(directory, new IndexWriterConfig(null))) {
            for (IndexedStore indexedStore : outlets) {
                Coordinate place = indexedStore.store().profile().point();
                Document document = new Document();
                document.add(new LatLonPoint(POINT, place.latitude(), place.longitude()));
                writer.addDocument(document);
            }
            writer.forceMerge(1);
        }
        this.reader = DirectoryReader.open(directory);
        this.searcher = new IndexSearcher(reader);
    }

    @Override
    int[] nearest(RankingRequest request, int limit) throws IOException {
        Coordinate place = request.destination();
        return Arrays.stream(LatLonPoint.nearest(searcher, POINT, place.latitude(), place.longitude(), limit).scoreDocs)
                .mapToInt(found -> found.doc)
                .toArray();
    }

    @Override
    public void close() throws IOException {
        reader.close();
        directory.close();
    }
}
