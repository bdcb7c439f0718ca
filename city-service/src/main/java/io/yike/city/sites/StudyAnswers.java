package io.yike.city.sites;

import static io.yike.kit.wire.WireValues.time;
import static io.yike.kit.wire.WireValues.wireValue;

import io.yike.city.homes.MapName;
import io.yike.city.sites.Spaces.Space;
import io.yike.city.sites.StudySites.AverageWalks;
import io.yike.city.sites.StudySites.Chosen;
import io.yike.city.sites.StudySites.Study;
import io.yike.city.sites.StudySites.StudyRequest;
import io.yike.city.wire.Places;
import io.yike.contracts.city.model.ChosenSiteJson;
import io.yike.contracts.city.model.CurvePointJson;
import io.yike.contracts.city.model.PaceJson;
import io.yike.contracts.city.model.PeopleWithoutJson;
import io.yike.contracts.city.model.SiteAimJson;
import io.yike.contracts.city.model.SiteStudyJson;
import io.yike.contracts.city.model.StreetSiteJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Converts a site study to its API form.
final class StudyAnswers {

    private StudyAnswers() {}

    static SiteStudyJson json(UUID studyId, StudyRequest request, Study study, Instant now) {
        List<ChosenSiteJson> sites = new ArrayList<>();
        List<StreetSiteJson> streetSites = new ArrayList<>();
        for (int rank = 1; rank <= study.chosen().size(); rank++) {
            Chosen chosen = study.chosen().get(rank - 1);
            Space space = chosen.candidate().space();
            if (space == null) {
                streetSites.add(streetSite(rank, chosen));
            } else {
                sites.add(site(rank, chosen, space));
            }
        }
        AverageWalks walks = study.walks();
        return new SiteStudyJson()
                .studyId(studyId)
                .category(request.category().code())
                .minutes(study.minutes())
                .pace(PaceJson.fromValue(wireValue(study.layers().pace())))
                .people(study.people())
                .reachedBefore(study.reachedBefore())
                .sites(sites)
                .streetSites(streetSites)
                .planned(request.planned().stream().map(Places::point).toList())
                .remainingGap(study.remainingGap())
                .curve(IntStream.range(0, study.curve().size())
                        .mapToObj(i -> new CurvePointJson(i, study.curve().get(i)))
                        .toList())
                .sitesFor95Percent(study.sitesForNearlyAll().orElse(null))
                .withinPercentOfBest(Math.ceil(1000 * study.belowBest()) / 10)
                .spaces(study.isOnStreets() ? 0 : request.spaces().size())
                .isEstimated(study.layers().walkModel().isEstimate())
                .isPopulationEstimated(study.layers().isPopulationEstimated() ? true : null)
                .aim(walks == null ? SiteAimJson.REACH : SiteAimJson.WALK)
                .walkBefore(walks == null ? null : minutes(walks.before()))
                .walkAfter(walks == null ? null : minutes(walks.after()))
                .without(study.without().stream()
                        .map(cell -> new PeopleWithoutJson(
                                Places.point(cell.getKey().centre()), Math.toIntExact(cell.getValue())))
                        .toList())
                .asOf(time(now));
    }

    private static @Nullable Double minutes(@Nullable Double exactMinutes) {
        return exactMinutes == null ? null : Math.round(10 * exactMinutes) / 10.0;
    }

    private static ChosenSiteJson site(int rank, Chosen chosen, Space space) {
        return new ChosenSiteJson()
                .rank(rank)
                .spaceId(space.id())
                .name(space.name())
                .point(Places.point(space.point()))
                .squareMetres(space.squareMetres())
                .people((int) chosen.people())
                .cases((int) chosen.cases())
                .walkBefore(minutes(chosen.walkBefore()))
                .walkAfter(minutes(chosen.walkAfter()));
    }

    private static StreetSiteJson streetSite(int rank, Chosen chosen) {
        MapName street = chosen.candidate().street();
        return new StreetSiteJson()
                .rank(rank)
                .name(street == null ? null : street.local())
                .secondName(street == null ? null : street.english())
                .point(Places.point(chosen.candidate().point()))
                .people((int) chosen.people())
                .cases((int) chosen.cases())
                .walkBefore(minutes(chosen.walkBefore()))
                .walkAfter(minutes(chosen.walkAfter()));
    }
}
