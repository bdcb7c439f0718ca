package io.yike.store.serviceability;

import static io.yike.kit.wire.WireValues.constant;
import static io.yike.kit.wire.WireValues.word;
import static io.yike.store.wire.Wire.coordinate;
import static io.yike.store.wire.Wire.money;
import static io.yike.store.wire.Wire.point;

import io.yike.contracts.store.api.ServiceabilityApi;
import io.yike.contracts.store.model.CandidateJson;
import io.yike.contracts.store.model.PriceJson;
import io.yike.contracts.store.model.PricedLineJson;
import io.yike.contracts.store.model.ServiceabilityJson;
import io.yike.contracts.store.model.ServiceabilityQuestionJson;
import io.yike.contracts.store.model.TimeWindowJson;
import io.yike.contracts.store.model.UnmetReasonJson;
import io.yike.contracts.store.model.WantedLineJson;
import io.yike.contracts.store.model.WantedLineJson.SubstitutionEnum;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.payments.Money;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.Need;
import io.yike.store.ranking.ShelfItem;
import io.yike.store.ranking.Wanted.Fulfilment;
import io.yike.store.ranking.Wanted.Terms;
import io.yike.store.ranking.Wanted.Window;
import io.yike.store.ranking.Weight;
import io.yike.store.serviceability.AskServiceability.Answer;
import io.yike.store.serviceability.AskServiceability.Answer.NotServiceable;
import io.yike.store.serviceability.AskServiceability.Answer.Serviceable;
import io.yike.store.wire.CandidateWire;
import io.yike.travel.Coordinate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

/// Serviceability over HTTP, for order-service.
@RestController
class ServiceabilityController implements ServiceabilityApi {

    private final AskServiceability askServiceability;
    private final CurrentCaller currentCaller;

    ServiceabilityController(AskServiceability askServiceability, CurrentCaller currentCaller) {
        this.askServiceability = askServiceability;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<ServiceabilityJson> askServiceability(ServiceabilityQuestionJson question) {
        currentCaller.get().require(Role.SERVICE);
        Fulfilment fulfilment =
                constant(Fulfilment.class, question.getFulfilment().getValue());
        SortedMap<String, Need> needs = new TreeMap<>();
        question.getLines().forEach(line -> needs.merge(line.getSku(), need(line), Need::plus));
        Coordinate destination = question.getDestination() == null ? null : coordinate(question.getDestination());
        Window window = window(question.getWindow());
        boolean counterPickup = question.getStoreId() != null && fulfilment == Fulfilment.PICKUP;
        if (destination == null && !counterPickup) {
            throw new ProblemException(Problem.malformed("destination", "required", "must not be null"));
        }
        Answer answer = question.getStoreId() == null
                ? askRouted(question, fulfilment, needs, Objects.requireNonNull(destination), window)
                : askServiceability.askCounter(
                        question.getStoreId(), fulfilment, needs, destination, window, includesKept(question));
        return ResponseEntity.ok(
                switch (answer) {
                    case Serviceable serviceable -> wire(serviceable, question);
                    case NotServiceable(List<Candidate> candidates, var reason) ->
                        new ServiceabilityJson()
                                .serviceable(false)
                                .reason(UnmetReasonJson.fromValue(word(reason)))
                                .lines(null)
                                .missing(null)
                                .candidates(candidates.stream()
                                        .map(CandidateWire::of)
                                        .toList());
                });
    }

    private Answer askRouted(
            ServiceabilityQuestionJson question,
            Fulfilment fulfilment,
            SortedMap<String, Need> needs,
            Coordinate destination,
            @Nullable Window window) {
        UUID only = question.getOnlyStoreId();
        if (only != null) {
            return askServiceability.askOnly(only, fulfilment, needs, destination, window, includesKept(question));
        }
        Set<UUID> declined = Set.copyOf(Objects.requireNonNullElse(question.getExceptStoreIds(), List.of()));
        Terms terms = new Terms(includesKept(question), !Boolean.TRUE.equals(question.getPrepaid()));
        return askServiceability.ask(
                fulfilment, needs, destination, window, declined, terms, Boolean.TRUE.equals(question.getTest()));
    }

    private static boolean includesKept(ServiceabilityQuestionJson question) {
        return Boolean.TRUE.equals(question.getIncludeKept());
    }

    private static ServiceabilityJson wire(Serviceable answer, ServiceabilityQuestionJson question) {
        List<PricedLineJson> lines = new ArrayList<>();
        Money total = null;
        boolean ageRestricted = false;
        Map<String, Integer> missing = new HashMap<>(answer.first().missing());
        for (WantedLineJson line : question.getLines()) {
            int less = line.getSubstitution() == SubstitutionEnum.ALLOWED
                    ? Math.min(missing.getOrDefault(line.getSku(), 0), line.getQuantity())
                    : 0;
            missing.merge(line.getSku(), -less, Integer::sum);
            ShelfItem item = answer.shelf().get(line.getSku());
            if (item == null || less == line.getQuantity()) {
                continue;
            }
            ageRestricted |= item.restriction().isAgeRestricted();
            Integer grams = line.getWeightGrams();
            Money price = grams == null ? item.price() : new Weight(grams, item.price()).price();
            lines.add(new PricedLineJson(line.getSku(), line.getQuantity() - less, money(price))
                    .weightGrams(grams)
                    .pricePerKg(grams == null ? null : money(item.price())));
            Money sum = price.times(line.getQuantity() - less);
            total = total == null ? sum : total.plus(sum);
        }
        CandidateJson first = CandidateWire.of(answer.first());
        return new ServiceabilityJson()
                .serviceable(true)
                .storeId(answer.first().storeId())
                .storeName(answer.first().name())
                .storePoint(point(answer.outlet().store().profile().point()))
                .distanceMetres(answer.first().distanceMetres())
                .travelBasis(first.getTravelBasis())
                .roadMetres(first.getRoadMetres())
                .promiseSeconds(answer.first().promiseSeconds())
                .lines(lines)
                .ageRestricted(ageRestricted ? Boolean.TRUE : null)
                .missing(answer.first().missing().isEmpty() ? null : CandidateWire.missing(answer.first()))
                .storeTotal(money(Objects.requireNonNull(total)))
                .candidates(answer.candidates().stream().map(CandidateWire::of).toList());
    }

    private static Need need(WantedLineJson line) {
        if (line.getWeightGrams() != null && line.getQuantity() != 1) {
            throw new ProblemException(Problem.malformed("lines", "out_of_range", "a weighed line has the quantity 1"));
        }
        PriceJson own = line.getUnitPrice();
        PriceJson most = own == null ? line.getDefaultUnitPrice() : own;
        return Need.ofLine(
                line.getQuantity(),
                line.getWeightGrams(),
                line.getSubstitution() == SubstitutionEnum.ALLOWED,
                most == null ? null : new Money(most.getAmount(), most.getCurrency()),
                own == null && most != null);
    }

    private static @Nullable Window window(@Nullable TimeWindowJson wire) {
        if (wire == null) {
            return null;
        }
        if (!wire.getStart().isBefore(wire.getEnd())) {
            throw new ProblemException(Problem.malformed("window.end", "out_of_range", "must be after the start"));
        }
        return new Window(wire.getStart().toInstant(), wire.getEnd().toInstant());
    }
}
