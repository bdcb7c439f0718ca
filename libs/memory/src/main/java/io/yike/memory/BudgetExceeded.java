package io.yike.memory;

import java.util.Locale;

/// The [MemoryBudget] has no room for some work. The message names the limit.
public final class BudgetExceeded extends RuntimeException {

    private final boolean isTemporary;

    BudgetExceeded(boolean isTemporary, long budgetBytes) {
        super(String.format(
                Locale.ROOT,
                isTemporary
                        ? "Other work is using the memory budget of %,d MB. Retry later."
                        : "This needs more than the memory budget of %,d MB. Send a smaller part, or ask the operator"
                                + " to raise server.memory.",
                budgetBytes >> 20));
        this.isTemporary = isTemporary;
    }

    /// Whether the work may fit once other work has ended.
    public boolean isTemporary() {
        return isTemporary;
    }
}
