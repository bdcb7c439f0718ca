package io.yike.order.erasure;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.order.model.ErasedBookingJson;
import io.yike.contracts.order.model.ErasureAtServiceJson;
import io.yike.contracts.order.model.ErasureJson;
import io.yike.contracts.order.model.ErasureLossesJson;
import io.yike.contracts.order.model.ErasurePreviewJson;
import io.yike.contracts.order.model.ErasureWaitJson;
import io.yike.contracts.order.model.OrderDebtJson;
import io.yike.kit.wire.WireValues;
import io.yike.order.OrderSettings;
import io.yike.order.erasure.Erasure.State;
import io.yike.order.settlement.Debts;
import io.yike.order.wire.Wire;
import io.yike.payments.Money;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Maps erasures and their previews to the API types.
@Component
class ErasureViews {

    private final Erasures erasures;
    private final Debts debts;
    private final OrderSettings settings;

    ErasureViews(Erasures erasures, Debts debts, OrderSettings settings) {
        this.erasures = erasures;
        this.debts = debts;
        this.settings = settings;
    }

    ErasurePreviewJson preview(UUID residentId, ErasureEffects effects) {
        return new ErasurePreviewJson(
                        effects.waitsFor().stream().map(ErasureViews::waitView).toList(),
                        effects.bookings().stream()
                                .map(booking -> new ErasedBookingJson(
                                                booking.bookingId(),
                                                booking.name(),
                                                WireValues.time(booking.start()),
                                                Wire.money(booking.refund()),
                                                Wire.money(booking.kept()))
                                        .secondName(booking.secondName()))
                                .toList(),
                        lossesView(effects.losses()),
                        debts.of("resident:" + residentId).stream()
                                .map(debt -> new OrderDebtJson(debt.orderId(), money(debt.amount())))
                                .toList())
                .erasure(erasures.findLatest(residentId)
                        .flatMap(erasures::find)
                        .map(this::view)
                        .orElse(null));
    }

    private ErasureLossesJson lossesView(Losses losses) {
        return new ErasureLossesJson(
                money(losses.credit()),
                money(losses.cancellationFees()),
                money(losses.cashRefunds()),
                money(losses.total()));
    }

    private MoneyJson money(long amount) {
        return Wire.money(new Money(amount, settings.currency()));
    }

    ErasureJson view(Erasure erasure) {
        Map<String, Instant> erasedAt = erasure.state() instanceof State.Begun begun ? begun.erasedAt() : Map.of();
        List<ErasureAtServiceJson> services = Erasure.SERVICES.stream()
                .map(service -> serviceView(service, erasedAt.get(service)))
                .toList();
        ErasureJson view = new ErasureJson(
                erasure.id(),
                erasure.residentId(),
                switch (erasure.state()) {
                    case State.Waiting _ -> ErasureJson.StateEnum.WAITING;
                    case State.Begun begun ->
                        begun.isDone() ? ErasureJson.StateEnum.DONE : ErasureJson.StateEnum.UNDER_WAY;
                    case State.Cancelled _ -> ErasureJson.StateEnum.CALLED_OFF;
                },
                WireValues.time(erasure.requestedAt()),
                services);
        if (erasure.losses().total() > 0) {
            view.losses(lossesView(erasure.losses()));
        }
        return erasure.state() instanceof State.Waiting(List<OpenActivity> waitsFor)
                ? view.waitsFor(waitsFor.stream().map(ErasureViews::waitView).toList())
                : view;
    }

    private static ErasureWaitJson waitView(OpenActivity activity) {
        Instant until = activity.until();
        return new ErasureWaitJson(activity.service(), activity.what())
                .id(activity.id())
                .until(until == null ? null : WireValues.time(until));
    }

    private static ErasureAtServiceJson serviceView(String service, @Nullable Instant erasedAt) {
        return erasedAt == null
                ? new ErasureAtServiceJson(service, ErasureAtServiceJson.StateEnum.PENDING)
                : new ErasureAtServiceJson(service, ErasureAtServiceJson.StateEnum.FORGOTTEN)
                        .forgottenAt(WireValues.time(erasedAt));
    }
}
