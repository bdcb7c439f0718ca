package io.yike.store.ranking;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// What a store must have in any case: whoever has not is passed over, and need not be looked at for it.
final class Prefilter {

    private final int[] articles;
    private final boolean known;
    private final @Nullable Instant now;

    /// @param articles of which at least a piece must be there
    /// @param known false if one of them is on no shelf at all
    /// @param now null if the store need not take the order at once
    Prefilter(int[] articles, boolean known, @Nullable Instant now) {
        this.articles = articles.clone();
        this.known = known;
        this.now = now;
    }

    /// Those of up to 64 neighbours who may have everything.
    long having(Stock stock) {
        return known ? stock.of(articles, -1) : 0;
    }

    @Nullable Instant now() {
        return now;
    }
}
