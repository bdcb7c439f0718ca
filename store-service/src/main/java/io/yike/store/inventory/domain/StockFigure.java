package io.yike.store.inventory.domain;

import io.yike.store.inventory.domain.Provenance.TillFigure;
import java.time.Instant;

/// A stock figure for one item, and the rule that turns it into the item's stock.
///
/// A till's figure is not a count: it may lack Yike's orders, and still includes goods that a clerk could not find. One
/// figure cannot show whether the till's sales came before or after a clerk's count, so the count's difference is
/// offset against the till's next change in the same direction.
///
/// @param amount in pieces or grams, including reserved goods
/// @param at when the figure was true
public record StockFigure(int amount, Instant at, StockSource source) {

    /// The sums of an item's stock movements around a figure, and what its orders hold.
    ///
    /// @param later all movements after the figure's time
    /// @param reported the till's sales, receipts and returns that were reported since its last figure
    /// @param corrected the counts and corrections since the till's last figure
    /// @param missing the goods that were reported missing since then, as a negative number
    /// @param ordered the movements of Yike's orders since then
    /// @param promised what orders hold for a window that ends after the figure's time
    /// @param isInRound whether one of those orders belongs to a round
    public record Moved(
            long later, long reported, long corrected, long missing, long ordered, long promised, boolean isInRound) {

        public static final Moved NONE = new Moved(0, 0, 0, 0, 0, 0, false);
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
        long change = last == null ? 0 : amount - last.amount() - moved.reported();
        long ownChange = ringsUpOrders && last != null ? change - moved.ordered() : change;
        long pending = last == null ? 0 : last.pending() + moved.corrected();
        if (item.countedAt() != null && at.isBefore(item.countedAt())) {
            // The later count has seen this change, so the next figure must not be measured against it.
            return noted(item, 0, source == StockSource.TILL ? pending - ownChange : 0);
        }
        Item noted = noted(item, 0, 0);
        if (source == StockSource.TILL_RECOUNTED) {
            return asCount(noted, moved, now);
        }
        long stockThen = item.stock().counted() - moved.later();
        if (last == null && item.countedAt() != null) {
            pending = Math.max(0, stockThen - amount);
        }
        Item updated = last == null || ringsUpOrders
                ? asCount(noted, moved, now)
                : asChange(noted, change - last.deficit(), seen(change - last.deficit(), last, moved), moved, now);
        Instant missingSince = item.sale().missingSince();
        if (missingSince != null && (change <= 0 || at.isBefore(missingSince))) {
            // The till still has the goods that the clerk could not find.
            int left = Math.min(item.stock().counted(), updated.stock().counted());
            return noted(item, item.provenance().deficit(), 0)
                    .withStock(item.stock().count(left), now);
        }
        if (pending > 0) {
            // A small rise is an ordinary delivery or a return.
            boolean hasArrived = 2 * ownChange >= pending && amount >= moved.promised();
            boolean keepsAll = last != null
                    && !hasArrived
                    && (moved.isInRound() || item.sale().kept());
            long least = keepsAll ? stockThen + Math.min(0, ownChange) : 0;
            updated = withGoodsAhead(updated, item, least, pending - ownChange, moved, now);
        } else if (pending < 0 && ringsUpOrders && ownChange == 0) {
            // An unchanged figure is no news, and has not shown the loss that a person has counted.
            updated = noted(item, 0, pending);
        }
        return updated.missing(null, now);
    }

    private Item noted(Item item, long deficit, long pending) {
        return item.with(item.provenance().withTillFigure(new TillFigure(amount, at, deficit, pending)));
    }

    private Item asCount(Item item, Moved moved, Instant now) {
        return item.counted(item.stock().count(bounded(amount + moved.later())), at, now);
    }

    /// Returns the part of the till's change that people have already counted. One who counted less may have seen the
    /// till's sales, and one who counted more its delivery. A delivery arrives whole, so a smaller
    /// rise means that some of it is sold.
    private static long seen(long change, TillFigure last, Moved moved) {
        long pending = last.pending() + moved.corrected();
        if (change <= 0) {
            return Math.clamp(pending + moved.missing(), change, 0);
        }
        return Math.max(0, pending);
    }

    private Item asChange(Item item, long change, long seen, Moved moved, Instant now) {
        if (change == 0) {
            return item;
        }
        // A till that lacks Yike's sales has at least what is on the shelf.
        long stockThen = Math.clamp(item.stock().counted() - moved.later() + change - seen, 0, amount);
        long stockNow = stockThen + moved.later();
        return item.withStock(item.stock().count(bounded(stockNow)), now)
                .with(item.provenance().withDeficit(Math.max(0, -stockNow)));
    }

    /// Keeps the goods that a person has counted for a later day, and that the till does not have yet. What stays of
    /// them is pending, so that they count once when the till gets them.
    ///
    /// @param least the lowest stock at the figure's time, apart from what is promised
    /// @param unshown what is pending if the stock stays as it was
    private Item withGoodsAhead(Item updated, Item before, long least, long unshown, Moved moved, Instant now) {
        int former = before.stock().counted();
        long kept = Math.max(least == 0 ? 0 : least + moved.later(), Math.min(former, moved.promised()));
        int stock = Math.max(updated.stock().counted(), bounded(kept));
        // A figure that arrives late may be from before the hand-over.
        boolean isAhead =
                stock == former || stock - moved.later() > amount || moved.promised() > 0 || moved.later() < 0;
        return noted(
                updated.withStock(updated.stock().count(stock), now),
                updated.provenance().deficit(),
                isAhead ? Math.max(0, unshown + stock - former) : 0);
    }

    private static int bounded(long pieces) {
        return Math.clamp(pieces, 0, Stock.MAX_QUANTITY);
    }
}
