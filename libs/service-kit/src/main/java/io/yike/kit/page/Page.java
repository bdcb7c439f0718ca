package io.yike.kit.page;

import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// A page of a list, with the cursor of the next page.
///
/// ```java
/// Page<Order> page = Page.of(
///         limit,
///         most -> orders.list(residentId, Page.after(cursor), most),
///         order -> new Cursor(order.placedAt(), order.id()));
/// ```
///
/// @param nextCursor null on the last page
public record Page<T>(List<T> items, @Nullable String nextCursor) {

    private static final int DEFAULT_LIMIT = 50;

    /// Fetches one item more than the limit, to detect whether there is a next page.
    ///
    /// @param limit null for the default, 50
    public static <T> Page<T> of(@Nullable Integer limit, IntFunction<List<T>> list, Function<T, Cursor> cursorOf) {
        int size = limit == null ? DEFAULT_LIMIT : limit;
        List<T> found = list.apply(size + 1);
        if (found.size() <= size) {
            return new Page<>(found, null);
        }
        List<T> items = found.subList(0, size);
        return new Page<>(items, cursorOf.apply(items.getLast()).encode());
    }

    /// Parses a request's cursor, if it has one.
    ///
    /// @throws io.yike.kit.problem.ProblemException 400 `invalid_cursor` if the text is not a valid cursor
    public static @Nullable Cursor after(@Nullable String cursor) {
        return cursor == null ? null : Cursor.parse(cursor);
    }

    public <R> List<R> map(Function<T, R> wire) {
        return items.stream().map(wire).toList();
    }
}
