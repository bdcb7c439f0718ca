package io.yike.order.rounds;

import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.security.Caller;
import io.yike.kit.wire.WireValues;
import io.yike.order.ordering.OrderContacts;
import io.yike.order.ordering.OrderDraft;
import io.yike.order.ordering.OrderOption;
import io.yike.order.ordering.domain.Agreement;
import io.yike.order.ordering.domain.Order;
import io.yike.order.ordering.domain.PickupPlace;
import io.yike.order.programmes.ProgrammeRequests;
import io.yike.order.quoting.domain.BasketRules.BasketInput;
import io.yike.order.quoting.domain.Buyer;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.order.quoting.domain.Kind;
import io.yike.order.quoting.domain.RequestedBasket;
import io.yike.order.quoting.domain.StoreChoice;
import io.yike.order.quoting.domain.Window;
import io.yike.order.rounds.domain.BagHandler;
import io.yike.order.rounds.domain.JoinRefusal;
import io.yike.order.rounds.domain.Round;
import io.yike.order.rounds.domain.RoundTerms;
import io.yike.order.wire.Wire;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/// Applies the terms of a round to the request for a quote or an order that names it.
@Component
public class RoundRequests {

    private final Rounds rounds;
    private final RoundBags bags;
    private final OrderContacts contacts;
    private final Clock clock;

    RoundRequests(Rounds rounds, RoundBags bags, OrderContacts contacts, Clock clock) {
        this.bags = bags;
        this.contacts = contacts;
        this.rounds = rounds;
        this.clock = clock;
    }

    /// Returns the basket with the round's store and window, or unchanged without a round.
    ///
    /// @throws ProblemException 409 if the round is closed or full; 422 if the basket does not fit it
    public BasketInput of(BasketInput input, @Nullable UUID roundId) {
        if (roundId == null) {
            return input;
        }
        Round round = rounds.find(roundId).orElseThrow(() -> Wire.refused("round_unknown", "No such round", "roundId"));
        JoinRefusal refusal = round.joinRefusal(clock.instant());
        if (refusal != null) {
            throw refused(refusal);
        }
        RoundTerms terms = round.terms();
        String field = mismatch(input, terms);
        if (field != null) {
            throw Wire.refused("round_mismatch", "The request does not match the round", field);
        }
        for (int i = 0; i < input.lines().size(); i++) {
            if (terms.findItem(input.lines().get(i).sku()).isEmpty()) {
                throw Wire.refused("item_not_in_round", "The round does not offer the item", "lines[" + i + "].sku");
            }
        }
        requirePortions(round, input.lines().stream().map(line -> Map.entry(line.sku(), line.quantity())));
        return new BasketInput(
                input.pricedBy(),
                input.kind(),
                input.fulfilment(),
                input.storeId(),
                input.lines(),
                input.discount(),
                input.destination() == null && input.fulfilment() == Fulfilment.PICKUP
                        ? terms.point()
                        : input.destination(),
                terms.window().start(),
                terms.window().end(),
                new StoreChoice(terms.storeId(), input.stores().except(), roundId, null));
    }

    private static @Nullable String mismatch(BasketInput input, RoundTerms terms) {
        Window window = terms.window();
        UUID requestedId = input.stores().only();
        if (input.kind() != Kind.ROUTED) {
            return "kind";
        }
        if (requestedId != null && !requestedId.equals(terms.storeId())) {
            return "onlyStoreId";
        }
        boolean sameWindow =
                window.start().equals(input.windowStart()) && window.end().equals(input.windowEnd());
        return input.windowStart() == null || sameWindow ? null : "window";
    }

    /// Returns the buyer of an entered order, which is the round's store. A chain must be expanded.
    ///
    /// @param hasCard whether the request names a member, which only the store may do
    /// @throws ProblemException 422 unless the caller is that store, or its organiser and the order a pickup
    public Buyer buyerOfEntered(Caller caller, RequestedBasket basket, boolean hasCard) {
        Round round = Optional.ofNullable(basket.stores().roundId())
                .flatMap(rounds::find)
                .orElseThrow(() -> notPossibleIfEntered("roundId"));
        BagHandler handler = bags.findHandler(round, caller)
                .orElseThrow(() -> Wire.refused(
                        "entering_not_allowed",
                        "Only the round's store or its organiser can enter an order",
                        "entered"));
        if (handler == BagHandler.ORGANISER && (hasCard || basket.fulfilment() != Fulfilment.PICKUP)) {
            throw notPossibleIfEntered(hasCard ? "card" : "fulfilment");
        }
        return new Buyer(Buyer.Role.STORE, round.terms().storeId(), null);
    }

    public static ProblemException notPossibleIfEntered(String field) {
        return Wire.refused(
                "entering_not_possible",
                "An entered order is in a round, for a buyer without an account, and paid in person",
                field);
    }

    public static ProblemException bagNameNotPossible() {
        return Wire.refused(
                "bag_name_not_possible",
                "Only a pickup at a pickup point and an entered order have a bag name",
                "bagName");
    }

    /// Returns the programme that applies to a basket. A round's programme applies without being named.
    ///
    /// @param requestedId the programme that the request names; null for none
    /// @throws ProblemException 422 if the request names another programme than its round's
    public ProgrammeRequests.Selection programmeOf(RequestedBasket basket, @Nullable UUID requestedId) {
        UUID roundId = basket.stores().roundId();
        if (roundId == null) {
            return new ProgrammeRequests.Selection(requestedId, false);
        }
        RoundTerms round = rounds.find(roundId).orElseThrow().terms();
        UUID programmeId = round.programmeId() == null ? requestedId : round.programmeId();
        if (requestedId != null && !requestedId.equals(programmeId)) {
            throw Wire.refused("round_mismatch", "The request does not match the round", "programmeId");
        }
        return new ProgrammeRequests.Selection(programmeId, !round.isOpenToAll(clock.instant()));
    }

    /// Returns the option that locks the round, checks that it has a free place, and adds the new order to it.
    ///
    /// @param bagName null if the request has none
    public OrderOption option(UUID roundId, @Nullable String bagName) {
        return new OrderOption() {
            private @Nullable OrderDraft checked;

            @Override
            public void check(OrderDraft draft) {
                checked = draft;
                boolean isEntered = draft.buyer().role() == Buyer.Role.STORE;
                boolean isAtPoint = draft.basket().fulfilment() == Fulfilment.PICKUP
                        && rounds.find(roundId).orElseThrow().terms().atPoint() != null;
                if (isEntered && !draft.payBy().isAtTheDoor()) {
                    throw notPossibleIfEntered("payment.method");
                }
                if (isAtPoint && bagName == null) {
                    throw Wire.refused("bag_name_required", "A pickup at a pickup point needs a bag name", "bagName");
                }
                if (!isAtPoint && !isEntered && bagName != null) {
                    throw bagNameNotPossible();
                }
            }

            @Override
            public OrderDraft adjust(OrderDraft draft, Instant now) {
                RoundTerms terms = rounds.find(roundId).orElseThrow().terms();
                Agreement agreement = draft.agreement();
                if (terms.meal() != null) {
                    agreement = agreement.with(
                            Objects.requireNonNull(agreement.sourcing().namedStore())
                                    .inMeal());
                }
                if (draft.basket().fulfilment() == Fulfilment.PICKUP) {
                    agreement = agreement.with(placeOf(terms));
                }
                return draft.with(draft.buyer(), draft.basket(), agreement);
            }

            @Override
            public void reserve(Instant now) {
                requirePlace(rounds.lock(roundId), Objects.requireNonNull(checked), now);
            }

            @Override
            public void store(Order order, Instant now) {
                rounds.join(roundId, order.id());
                if (bagName != null) {
                    contacts.addBagName(order.id(), bagName);
                }
            }
        };
    }

    /// A place that is no pickup point gets no position, because the round's point defaults to the store's.
    private static PickupPlace placeOf(RoundTerms terms) {
        String place = terms.place();
        UUID pointId = terms.pickupPointId();
        if (pointId != null) {
            return PickupPlace.atPoint(
                    pointId, Objects.requireNonNull(place), terms.secondNames().place(), terms.point());
        }
        return place == null
                ? PickupPlace.first(
                        terms.storeId(), terms.storeName(), terms.secondNames().storeName(), terms.point())
                : PickupPlace.first(null, place, terms.secondNames().place(), null);
    }

    private void requirePlace(Round locked, OrderDraft draft, Instant now) {
        JoinRefusal refusal = locked.joinRefusal(now);
        if (refusal != null) {
            throw refused(refusal);
        }
        if (!locked.terms().window().equals(draft.basket().window())) {
            throw Wire.refused("round_mismatch", "The round has just been postponed", "window");
        }
        UUID residentId = draft.buyer().residentId();
        Integer most = locked.terms().ordersPerResident();
        if (residentId != null && most != null && rounds.placesOf(locked.id(), residentId) >= most) {
            throw refused(JoinRefusal.ROUND_ALREADY_JOINED);
        }
        requirePortions(locked, draft.basket().lines().stream().map(line -> Map.entry(line.sku(), line.quantity())));
    }

    /// @param lines each with its SKU and quantity
    private static void requirePortions(Round round, Stream<Map.Entry<String, Integer>> lines) {
        Map<String, Integer> left = round.portionsLeft();
        lines.collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Integer::sum))
                .forEach((sku, wanted) -> {
                    if (wanted > left.getOrDefault(sku, wanted)) {
                        throw new ProblemException(
                                Problem.conflict("portions_used", "The meal has too few portions left")
                                        .withDetail(left.get(sku) + " of " + sku + " left"));
                    }
                });
    }

    /// Returns the 409 problem whose code is the name of the refusal.
    private static ProblemException refused(JoinRefusal refusal) {
        String code = WireValues.wireValue(refusal);
        String title = switch (refusal) {
            case ROUND_CLOSED -> "The round takes no more orders";
            case ROUND_FULL -> "The round is full";
            case ROUND_ALREADY_JOINED -> "The resident has already joined the round";
        };
        return new ProblemException(Problem.conflict(code, title, new FieldProblem("roundId", code, null)));
    }
}
