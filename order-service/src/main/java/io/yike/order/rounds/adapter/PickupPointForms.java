package io.yike.order.rounds.adapter;

import io.yike.contracts.common.model.MoneyJson;
import io.yike.contracts.order.model.NewPickupPointJson;
import io.yike.contracts.order.model.OrganiserAccountJson;
import io.yike.contracts.order.model.OrganiserFiguresJson;
import io.yike.contracts.order.model.OrganiserJson;
import io.yike.contracts.order.model.PickupPointJson;
import io.yike.contracts.order.model.PickupPointTermsJson;
import io.yike.kit.name.BilingualName;
import io.yike.kit.problem.Stripped;
import io.yike.kit.wire.WireValues;
import io.yike.order.rounds.domain.Organiser;
import io.yike.order.rounds.domain.OrganiserFigures;
import io.yike.order.rounds.domain.PickupPoint;
import io.yike.order.wire.Wire;
import java.time.LocalDate;
import java.util.Objects;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// Converts pickup points and their reports between the API and the domain.
final class PickupPointForms {

    private PickupPointForms() {}

    static PickupPoint.Terms terms(NewPickupPointJson request) {
        return terms(new PickupPointTermsJson(request.getName(), request.getPoint())
                .secondName(request.getSecondName())
                .directions(request.getDirections())
                .shareBasisPoints(request.getShareBasisPoints()));
    }

    /// @throws ProblemException 422 if a public name has a flat number
    static PickupPoint.Terms terms(PickupPointTermsJson request) {
        requirePublic(request.getName(), "name");
        requirePublic(request.getSecondName(), "secondName");
        return new PickupPoint.Terms(
                new BilingualName(Stripped.text(request.getName(), "name"), Stripped.optional(request.getSecondName())),
                Wire.coordinate(request.getPoint()),
                Stripped.optional(request.getDirections()),
                Objects.requireNonNullElse(request.getShareBasisPoints(), 0));
    }

    private static void requirePublic(@Nullable String name, String field) {
        if (PickupPoint.Terms.namesAFlat(name)) {
            throw Wire.refused("point_name_is_an_address", "The public name must not have a flat number", field);
        }
    }

    /// The fields that any resident may see.
    static PickupPointJson publicView(PickupPoint point) {
        PickupPoint.Terms terms = point.terms();
        return new PickupPointJson(
                        point.id(),
                        point.storeId(),
                        terms.name(),
                        Wire.point(terms.point()),
                        WireValues.time(point.createdAt()))
                .secondName(terms.secondName())
                .retiredAt(WireValues.timeOrNull(point.retiredAt()));
    }

    /// The fields that the store and its organiser see.
    static PickupPointJson view(PickupPoint point) {
        Organiser organiser = point.organiser();
        return publicView(point)
                .directions(point.terms().directions())
                .shareBasisPoints(point.terms().shareBasisPoints())
                .organiser(organiser == null ? null : view(organiser));
    }

    private static OrganiserJson view(Organiser organiser) {
        return new OrganiserJson(WireValues.time(organiser.since()))
                .name(organiser.name())
                .until(WireValues.timeOrNull(organiser.until()));
    }

    static OrganiserAccountJson account(
            Organiser organiser, SortedMap<LocalDate, OrganiserFigures> days, String currency) {
        return new OrganiserAccountJson(
                view(organiser),
                view(days.values().stream().reduce(OrganiserFigures.NONE, OrganiserFigures::plus), currency),
                days.entrySet().stream()
                        .map(day -> view(day.getValue(), currency).day(day.getKey()))
                        .toList());
    }

    private static OrganiserFiguresJson view(OrganiserFigures figures, String currency) {
        return new OrganiserFiguresJson(
                figures.bags(),
                new MoneyJson(figures.goods(), currency),
                new MoneyJson(figures.refunds(), currency),
                new MoneyJson(figures.share(), currency),
                new MoneyJson(figures.cashTaken(), currency),
                new MoneyJson(figures.owedToStore(), currency));
    }
}
