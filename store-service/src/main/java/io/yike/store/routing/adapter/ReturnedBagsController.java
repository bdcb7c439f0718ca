package io.yike.store.routing.adapter;

import io.yike.contracts.store.api.ReturnedBagsApi;
import io.yike.contracts.store.model.BagRestockingJson;
import io.yike.contracts.store.model.OfferJson;
import io.yike.contracts.store.model.OfferPageJson;
import io.yike.contracts.store.model.RestockedLineJson;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.store.registering.StoreAccess;
import io.yike.store.routing.RestockBag;
import io.yike.store.routing.ReturnedBags;
import io.yike.store.routing.Routings;
import io.yike.store.routing.domain.Offer;
import io.yike.store.routing.domain.OfferedOrder;
import io.yike.store.routing.domain.PackedLine;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ReturnedBagsController implements ReturnedBagsApi {

    private final ReturnedBags bags;
    private final RestockBag restockBag;
    private final Routings routings;
    private final StoreAccess access;

    ReturnedBagsController(ReturnedBags bags, RestockBag restockBag, Routings routings, StoreAccess access) {
        this.bags = bags;
        this.restockBag = restockBag;
        this.routings = routings;
        this.access = access;
    }

    @Override
    public ResponseEntity<OfferPageJson> listReturnedBags(UUID storeId, @Nullable String cursor, Integer limit) {
        access.editable(storeId);
        Page<Cursor> page = Page.of(
                limit,
                pageSize -> bags.listWaiting(storeId, access.historyStart(storeId), Page.after(cursor), pageSize),
                bag -> bag);
        return ResponseEntity.ok(new OfferPageJson(routings.listOffered(page.map(Cursor::id)).stream()
                        .map(OffersController::wire)
                        .toList())
                .nextCursor(page.nextCursor()));
    }

    @Override
    public ResponseEntity<OfferJson> restockBag(UUID offerId, BagRestockingJson request) {
        access.requireEditorRole();
        OfferedOrder offered = offered(offerId);
        UUID storeId = access.editable(offered.offer().storeId()).id();
        if (!offered.offer().isVisibleFrom(() -> access.historyStart(storeId))) {
            throw new ProblemException(Problem.notFound());
        }
        return switch (restockBag.restock(offered.offer(), packed(offered.offer(), request.getLines()))) {
            case DONE -> ResponseEntity.ok(OffersController.wire(offered));
            case RESTOCKED_OTHERWISE ->
                throw new ProblemException(Problem.conflict("bag_restocked", "The bag was already restocked"));
            case NOT_RETURNED ->
                throw new ProblemException(Problem.conflict("bag_not_returned", "The offer has no returned bag"));
        };
    }

    private OfferedOrder offered(UUID offerId) {
        return routings.findOffered(offerId).orElseThrow(() -> new ProblemException(Problem.notFound()));
    }

    private static Set<PackedLine> packed(Offer offer, List<RestockedLineJson> requestedLines) {
        Set<PackedLine> lines = new HashSet<>();
        for (int i = 0; i < requestedLines.size(); i++) {
            RestockedLineJson requestedLine = requestedLines.get(i);
            List<PackedLine> found = offer.packedOrAsOffered().stream()
                    .filter(line -> line.quantity() > 0
                            && line.line() == requestedLine.getLine()
                            && line.sku().equals(requestedLine.getSku()))
                    .toList();
            if (found.isEmpty()) {
                throw new ProblemException(Problem.unprocessable(
                        "line_unknown",
                        "The bag has no such line",
                        new FieldProblem("lines[" + i + "]", "line_unknown", null)));
            }
            lines.addAll(found);
        }
        return lines;
    }
}
