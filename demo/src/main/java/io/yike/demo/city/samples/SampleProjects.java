package io.yike.demo.city.samples;

import io.yike.contracts.city.model.NewNeedJson;
import io.yike.contracts.city.model.NewWishJson;
import io.yike.contracts.city.model.ProjectJson;
import io.yike.contracts.city.model.ProjectStateJson;
import io.yike.contracts.city.model.ProjectStepJson;
import io.yike.contracts.city.model.SpaceJson;
import io.yike.contracts.city.model.SpaceListJson;
import io.yike.contracts.city.model.WishJson;
import io.yike.contracts.common.model.GeoPointJson;
import io.yike.demo.city.SharedFacilities;
import io.yike.demo.city.Town;
import io.yike.demo.city.district.Name;
import io.yike.demo.city.setup.CityOfficeSetup;
import java.time.LocalDate;
import java.util.List;

/// The operator's projects, each from a wish of residents. The kiosk and the pharmacy are left to [MissingPharmacy].
final class SampleProjects {

    /// @param dueInDays 0 for a need that the operator has yet to decide on
    private record Plan(String category, String wish, Name title, String owner, int votes, int dueInDays) {}

    private static final List<Plan> PLANS = List.of(
            new Plan(
                    "childcare",
                    new Name("希望孩子放学后有人照看", "Care for children after school").local(),
                    new Name("社区托管班", "After-school club"),
                    new Name("街道妇联", "Women’s federation").local(),
                    11,
                    45),
            new Plan(
                    "restaurant",
                    new Name("希望有老人吃得起的食堂", "Meals that pensioners can afford").local(),
                    new Name("长者食堂", "Community canteen"),
                    new Name("区民政局", "Civil affairs office").local(),
                    9,
                    20),
            new Plan(
                    "pet_care",
                    new Name("附近没有宠物医院", "There is no vet nearby").local(),
                    new Name("宠物诊所", "Veterinary clinic"),
                    new Name("区商务局", "Commerce office").local(),
                    5,
                    0));

    private SampleProjects() {}

    static void add(Town town, SharedFacilities facilities, LocalDate today) {
        var spaces = town.operator().get("/v1/spaces", SpaceListJson.class).get().getItems().stream()
                .filter(space -> !CityOfficeSetup.isKiosk(space.getName()))
                .toList();
        // The list is newest first. The oldest stay the same when a visitor adds a space.
        spaces = spaces.subList(Math.max(0, spaces.size() - PLANS.size()), spaces.size());
        for (int at = 0; at < spaces.size(); at++) {
            add(PLANS.get(at), spaces.get(at), town, facilities, today);
        }
    }

    private static void add(Plan plan, SpaceJson space, Town town, SharedFacilities facilities, LocalDate today) {
        var key = "sample-project-" + plan.category();
        var point = new GeoPointJson(space.getPoint().getLat(), space.getPoint().getLng());
        var wish = new NewWishJson(plan.category(), plan.wish(), point);
        var wishId = facilities.residents().subList(0, plan.votes()).stream()
                .map(resident -> resident.app()
                        .post("/v1/wishes", key, wish, WishJson.class)
                        .get()
                        .getWishId())
                .toList()
                .getFirst();
        var need = town.operator()
                .post(
                        "/v1/projects",
                        key,
                        new NewNeedJson(plan.category(), plan.title().zh(), point)
                                .secondTitle(plan.title().en())
                                .wishId(wishId),
                        ProjectJson.class)
                .get();
        var path = "/v1/projects/" + need.getProjectId();
        // An earlier try may have taken the need up, and a visitor may have decided on it or used the space.
        if (plan.dueInDays() > 0
                && space.getProjectId() == null
                && town.operator().get(path, ProjectJson.class).get().getState() == ProjectStateJson.NEED) {
            town.operator()
                    .post(
                            path + "/steps",
                            new ProjectStepJson(ProjectStepJson.StepEnum.TAKE_UP)
                                    .spaceId(space.getSpaceId())
                                    .owner(plan.owner())
                                    .dueOn(today.plusDays(plan.dueInDays())),
                            ProjectJson.class)
                    .get();
        }
    }
}
