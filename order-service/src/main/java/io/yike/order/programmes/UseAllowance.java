package io.yike.order.programmes;

import io.yike.order.ordering.OrderDraft;
import io.yike.order.ordering.OrderOption;
import io.yike.order.ordering.PlacingRefusal;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.ProgrammeTerms;
import io.yike.order.programmes.domain.AllowanceResult;
import io.yike.order.programmes.domain.Programme;
import io.yike.order.programmes.domain.ProgrammeRefusal;
import io.yike.order.programmes.domain.ProgrammeRequest;
import io.yike.order.quoting.domain.Basket;
import io.yike.order.quoting.domain.Buyer;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Takes a member's subsidy off one new order, and counts the order against the member's allowance.
///
/// A subsidy is a discount that the office pays afterwards. It is not a prepaid balance, which members would lose when
/// a canteen closes.
final class UseAllowance implements OrderOption {

    /// What [#adjust] granted, and the basket before the subsidy.
    private record Grant(AllowanceResult.Granted granted, Basket basket) {}

    private final Allowances allowances;
    private final ProgrammeRequest request;
    private @Nullable Grant grant;

    UseAllowance(Allowances allowances, ProgrammeRequest request) {
        this.allowances = allowances;
        this.request = request;
    }

    /// Checks the allowance and takes the subsidy off the order. It locks the household before any round is
    /// locked, so that the round's lock is held no longer than for other orders.
    @Override
    public OrderDraft adjust(OrderDraft draft, Instant now) {
        if (draft.agreement().testRun() != null) {
            throw new PlacingRefusal(PlacingRefusal.Rule.SANDBOX_NOT_POSSIBLE, "programmeId").problem();
        }
        return switch (allowances.checkLocked(request, draft.basket(), now)) {
            case ProgrammeRefusal refusal -> throw ProgrammeRequests.refused(refusal);
            case AllowanceResult.Granted granted -> {
                grant = new Grant(granted, draft.basket());
                yield subsidised(draft, granted);
            }
        };
    }

    /// Returns the same order for the member, less the subsidy.
    private OrderDraft subsidised(OrderDraft draft, AllowanceResult.Granted granted) {
        Programme programme = granted.allowance().programme();
        Buyer buyer = draft.buyer();
        return draft.with(
                new Buyer(buyer.role(), buyer.id(), granted.allowance().member().residentId()),
                draft.basket().discountedBy(granted.subsidy()),
                draft.agreement()
                        .with(
                                new ProgrammeTerms(
                                        programme.id(), programme.platformId(), request.handedOver(), programme.skus()),
                                granted.subsidy()));
    }

    @Override
    public void store(Order order, Instant now) {
        Grant checked = Objects.requireNonNull(grant, "the allowance must be checked first");
        allowances.use(order.id(), checked.granted(), request, checked.basket(), now);
    }
}
