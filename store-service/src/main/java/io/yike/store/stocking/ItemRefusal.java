package io.yike.store.stocking;

/// Why a setting, count or adjustment is refused.
public enum ItemRefusal {
    CURRENCY_NOT_SUPPORTED("price.currency", "The city uses another currency"),
    COUNTED_IN_THE_FUTURE("countedAt", "The count time is in the future"),
    COUNT_TOO_OLD("countedAt", "The count is too old to apply later sales"),
    COUNT_OUTDATED("countedAt", "A more recent count exists"),
    STOCK_NEGATIVE("delta", "The adjustment removes more than is in stock"),
    STOCK_TOO_LARGE("delta", "The stock would exceed the maximum"),
    HAPPENED_AT_INVALID("happenedAt", "The reported time is not valid"),
    ITEM_INCOMPLETE("sku", "A new item needs a name and a price"),
    NO_SUCH_ITEM("sku", "The resource was not found");

    private final String field;
    private final String title;

    ItemRefusal(String field, String title) {
        this.field = field;
        this.title = title;
    }

    public String field() {
        return field;
    }

    public String title() {
        return title;
    }
}
