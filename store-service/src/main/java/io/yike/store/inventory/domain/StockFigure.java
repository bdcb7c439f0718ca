package io.yike.store.inventory.domain;

import io.yike.store.inventory.domain.Provenance.TillFigure;
import java.time.Instant;

/// A stock figure for one item, and the rule that turns it into the item's stock.
///
/// @param amount in pieces or grams, including reserved goods
/// @param at when the figure was true
public record StockFigure(int amount, Instant at, StockSource source) {

    /// The sums of an item's stock movements around a figure.
    ///
    /// @param later all movements after the figure's time
    /// @param reported the till's sales, receipts and returns that were reported since its last figure
    /// @param corrected the counts and corrections since the till's last figure
    public record Moved(long later, long reported, long corrected) {

        public static final Moved NONE = new Moved(0, 0, 0);
    }

    /// Returns the counted item after this figure. A till's figure that is repeated or overtaken changes no stock.
    ///
    /// @param ringsUpOrders whether the till's figures include Yike's orders
    public Item applyTo(Item item, Moved moved, boolean ringsUpOrders, Instant now) {
        if (source == StockSource.SHELF) {
            return asCount(item, moved, now);
        }
        TillFigure last = item.provenance().tillFigure();
        boolean isRepeated = last != null && at.equals(last.at()) && amount == last.amount();
        if ((last != null && at.isBefore(last.at())) || (isRepeated && source == StockSource.TILL)) {
            return item;
        }
        Item noted = item.with(item.provenance().withTillFigure(new TillFigure(amount, at, 0)));
        if (item.countedAt() != null && at.isBefore(item.countedAt())) {
            return noted;
        }
        if (source == StockSource.TILL_RECOUNTED) {
            return asCount(noted, moved, now);
        }
        long change = last == null ? 0 : amount - last.amount() - moved.reported();
        Item updated = last == null || ringsUpOrders
                ? asCount(noted, moved, now)
                : asChange(noted, change - last.deficit(), moved, now);
        Instant missingSince = item.sale().missingSince();
        if (missingSince == null || (change > 0 && !at.isBefore(missingSince))) {
            return updated.missing(null, now);
        }
        // The till still has the goods that the clerk could not find.
        int left = Math.min(item.stock().counted(), updated.stock().counted());
        return noted.withStock(item.stock().count(left), now);
    }

    private Item asCount(Item item, Moved moved, Instant now) {
        return item.counted(item.stock().count(bounded(amount + moved.later())), at, now);
    }

    private Item asChange(Item item, long change, Moved moved, Instant now) {
        if (change == 0) {
            return item;
        }
        // A person who counted more may have seen the delivery that the till reports now.
        long unseen = change > 0 ? change - Math.clamp(moved.corrected(), 0, change) : change;
        // A till that lacks Yike's sales has at least what is on the shelf.
        long stockThen = Math.clamp(item.stock().counted() - moved.later() + unseen, 0, amount);
        long stockNow = stockThen + moved.later();
        return item.withStock(item.stock().count(bounded(stockNow)), now)
                .with(item.provenance().withDeficit(Math.max(0, -stockNow)));
    }

    private static int bounded(long pieces) {
        return Math.clamp(pieces, 0, Stock.MAX_QUANTITY);
    }
}
