package io.yike.order.regulars.adapter;

import io.yike.contracts.order.api.StandingOrdersApi;
import io.yike.contracts.order.model.NewStandingOrderJson;
import io.yike.contracts.order.model.StandingOrderJson;
import io.yike.contracts.order.model.StandingOrderPageJson;
import io.yike.contracts.order.model.StandingOrderTermsJson;
import io.yike.kit.http.EntityTag;
import io.yike.kit.http.OmittedFields;
import io.yike.kit.idempotency.Idempotency;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.order.regulars.Regulars;
import io.yike.order.regulars.StandingOrder;
import io.yike.order.regulars.StandingOrders;
import io.yike.order.regulars.wire.StandingOrderForms;
import io.yike.order.wire.ChainStores;
import io.yike.order.wire.Wire;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class StandingOrdersController implements StandingOrdersApi {

    private final StandingOrders standingOrders;
    private final Regulars regulars;
    private final StandingOrderForms forms;
    private final ChainStores chainStores;
    private final CurrentCaller currentCaller;
    private final Idempotency idempotency;

    StandingOrdersController(
            StandingOrders standingOrders,
            Regulars regulars,
            StandingOrderForms forms,
            ChainStores chainStores,
            CurrentCaller currentCaller,
            Idempotency idempotency) {
        this.standingOrders = standingOrders;
        this.regulars = regulars;
        this.forms = forms;
        this.chainStores = chainStores;
        this.currentCaller = currentCaller;
        this.idempotency = idempotency;
    }

    @Override
    public ResponseEntity<StandingOrderJson> createStandingOrder(String idempotencyKey, NewStandingOrderJson request) {
        UUID storeId = request.getStoreId();
        if (!caller().is(Role.STORE, storeId)) {
            throw Wire.refused("store_unknown", "No such store", "storeId");
        }
        StandingOrder.Terms terms = forms.terms(
                storeId,
                new StandingOrderTermsJson(request.getName(), request.getWeekdays(), request.getLines())
                        .meal(request.getMeal())
                        .pickupPointId(request.getPickupPointId())
                        .delivery(request.getDelivery())
                        .pause(request.getPause()),
                null);
        // Only the id is stored for a retry, because the terms must be erasable.
        UUID id = Objects.requireNonNull(idempotency
                .once(
                        "createStandingOrder",
                        idempotencyKey,
                        request,
                        UUID.class,
                        () -> ResponseEntity.ok(
                                regulars.create(storeId, forms.memberId(storeId, request.getCard()), terms)))
                .getBody());
        return ResponseEntity.created(URI.create("/v1/standing-orders/" + id))
                .body(getStandingOrder(id).getBody());
    }

    @Override
    public ResponseEntity<StandingOrderPageJson> listStandingOrders(
            UUID storeId, @Nullable String cursor, Integer limit) {
        if (!caller().is(Role.STORE, storeId)) {
            return ResponseEntity.ok(new StandingOrderPageJson(List.of()));
        }
        Page<StandingOrder> page = Page.of(
                limit,
                size -> standingOrders.list(storeId, Page.after(cursor), size),
                standing -> new Cursor(standing.createdAt(), standing.id()));
        return ResponseEntity.ok(new StandingOrderPageJson(forms.views(page.items())).nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<StandingOrderJson> getStandingOrder(UUID standingOrderId) {
        StandingOrder standing = own(standingOrderId);
        return ResponseEntity.ok()
                .eTag(EntityTag.of(standing.version()))
                .body(forms.views(List.of(standing)).getFirst());
    }

    @Override
    public ResponseEntity<StandingOrderJson> editStandingOrder(
            String ifMatch, UUID standingOrderId, StandingOrderTermsJson request) {
        StandingOrder before = own(standingOrderId);
        UUID memberId =
                OmittedFields.omits("card") ? before.memberId() : forms.memberId(before.storeId(), request.getCard());
        regulars.edit(
                standingOrderId,
                memberId,
                forms.terms(before.storeId(), request, before.terms()),
                version -> EntityTag.matches(ifMatch, version));
        return getStandingOrder(standingOrderId);
    }

    @Override
    public ResponseEntity<Void> removeStandingOrder(UUID standingOrderId) {
        regulars.remove(own(standingOrderId).id());
        return ResponseEntity.noContent().build();
    }

    private StandingOrder own(UUID id) {
        Caller caller = caller();
        return standingOrders
                .find(id)
                .filter(standing -> caller.is(Role.STORE, standing.storeId()))
                .orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    private Caller caller() {
        currentCaller.get().require(Role.STORE, Role.CHAIN);
        return chainStores.expand(currentCaller.get());
    }
}
