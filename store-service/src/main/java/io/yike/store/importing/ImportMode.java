package io.yike.store.importing;

import io.yike.store.inventory.domain.StockSource;
import io.yike.store.registering.domain.Author;
import io.yike.tables.lists.FileQuestions;

/// What a file means besides its lines.
///
/// @param source where its stock figures come from
/// @param dropsAbsent whether the items that it no longer lists are taken off sale
/// @param questions those that arise when the lines are compared with the stored items
public record ImportMode(
        Author author, StockSource source, boolean dropsAbsent, boolean isCatalogue, FileQuestions questions) {

    /// Returns the text that tells two requests apart. An omitted source gives the same text as `shelf`, as in
    /// release 0.8.0, so that a retry across the upgrade matches.
    public String parameters() {
        StockSource hashed = source.isTill() ? source : StockSource.SHELF;
        return hashed == StockSource.SHELF && !dropsAbsent ? "" : hashed.name() + dropsAbsent;
    }

    ImportLines.Line apply(ImportLines.Line line) {
        return source != StockSource.UNSTATED && line instanceof ImportLines.Line.Valid valid
                ? valid.with(valid.setting().withSource(source))
                : line;
    }
}
