package io.yike.demo.city;

import io.yike.cli.ClientCredentials;
import io.yike.contracts.identity.model.MembershipJson;
import io.yike.contracts.identity.model.NewMembershipJson;
import io.yike.contracts.identity.model.NewUserJson;
import io.yike.contracts.identity.model.OrganisationJson;
import io.yike.contracts.identity.model.OrganisationPageJson;
import io.yike.contracts.identity.model.RoleJson;
import io.yike.contracts.identity.model.SubjectKindJson;
import io.yike.contracts.identity.model.UserJson;
import io.yike.demo.Player;
import io.yike.demo.Tour;
import io.yike.demo.city.api.ApiClient;
import io.yike.demo.city.district.Address;
import io.yike.demo.city.district.District;
import io.yike.demo.city.district.Name;
import io.yike.demo.city.district.Rider;
import io.yike.demo.city.district.Shop;
import io.yike.demo.city.setup.FacilitySetup;
import io.yike.demo.stack.DemoPlatform;
import io.yike.travel.Coordinate;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The people whose role a visitor can take. Each gets a login on first use. All live and work near one store, so that
/// one order can pass through all their roles.
public final class Players {

    public static final String RESIDENT_LOGIN = "resident";
    public static final String AGENT = "agent";
    public static final String ORGANISER = "organiser";
    public static final String KEEPER = "keeper";
    public static final String CLERK = "clerk";
    public static final String COURIER = "courier";
    public static final String CREW = "crew";

    public static final Name RESIDENT = new Name("林夏", "Lin Xia");
    public static final Name ORGANISER_NAME = new Name("陈红", "Chen Hong");
    public static final Name KEEPER_NAME = new Name("吴建国", "Wu Jianguo");
    private static final int ROOM = 301;
    private static final double A_FEW_STREETS_METRES = 250;

    /// How many of the nearest homes, and of the shops nearest to each, are compared by street distance.
    private static final int CANDIDATES = 6;

    /// Approximates how store-service estimates a delivery time: the wait for the bag or the courier, plus the
    /// ride.
    private static final long COURIER_ARRIVES_SECONDS = 300;

    private static final double SECONDS_PER_METRE = 0.3;

    private final District district;
    private final ApiClient operator;
    private final Registry registry;

    /// The logins that are being created, so that a retry repeats the same requests.
    private final Map<String, ClientCredentials> newLogins = new HashMap<>();

    public Players(District district, ApiClient operator, Registry registry) {
        this.district = district;
        this.operator = operator;
        this.registry = registry;
    }

    public static UUID residentId(District district) {
        return UUID.nameUUIDFromBytes(("player " + district.seed()).getBytes(StandardCharsets.UTF_8));
    }

    public static Shop shop(District district) {
        return district.featuredShop();
    }

    /// The courier who waits nearest to the featured store.
    public static Rider rider(District district) {
        var shop = shop(district).address().point();
        return district.riders().stream()
                .min(Comparator.comparingDouble(rider -> rider.home().metresTo(shop)))
                .orElseThrow();
    }

    /// Chooses the demo resident's flat: a few streets from the featured shop, where that shop delivers fastest
    /// compared with all other shops.
    public static Address home(District district) {
        var shop = shop(district);
        var corner = shop.address().point();
        return district.households().stream()
                .map(household -> household.address().point())
                .distinct()
                .filter(point -> point.metresTo(corner) >= A_FEW_STREETS_METRES)
                .sorted(Comparator.comparingDouble(corner::metresTo))
                .limit(CANDIDATES)
                .map(point -> Map.entry(point, leadSeconds(shop, district, point)))
                .max(Map.Entry.comparingByValue())
                .map(best -> district.streets().homeNear(best.getKey()).room(ROOM))
                .orElseThrow();
    }

    private static double leadSeconds(Shop shop, District district, Coordinate home) {
        double fastestRivalSeconds = district.shops().stream()
                .filter(other -> !other.key().equals(shop.key()))
                .sorted(Comparator.comparingDouble(other -> metresTo(other, home)))
                .limit(CANDIDATES)
                .mapToDouble(other -> promiseSeconds(other, district, home))
                .min()
                .orElseThrow();
        return fastestRivalSeconds - promiseSeconds(shop, district, home);
    }

    private static double metresTo(Shop shop, Coordinate home) {
        return shop.address().point().metresTo(home);
    }

    private static double promiseSeconds(Shop shop, District district, Coordinate home) {
        var route = district.streets().between(shop.address().point(), home);
        return Math.max(COURIER_ARRIVES_SECONDS, shop.preparation().toSeconds()) + SECONDS_PER_METRE * route.metres();
    }

    public static String crew() {
        return RecyclingCrews.crewNames().getLast();
    }

    static Tour.Scene scene(District district) {
        return new Tour.Scene(
                named(RESIDENT),
                named(rider(district).name()),
                named(shop(district).name()),
                named(KEEPER_NAME),
                named(FacilitySetup.HOUSE),
                named(RecyclingCrews.crewName(crew())),
                home(district).point(),
                district.shops().size(),
                district.riders().size());
    }

    private static Tour.Named named(Name name) {
        return new Tour.Named(name.zh(), name.en());
    }

    /// The query that gives a resident's page her home.
    public static String homeQuery(Address home, String language) {
        return "?lat=%s&lng=%s&address=%s"
                .formatted(home.point().latitude(), home.point().longitude(), encoded(home.in(language)));
    }

    List<Player> all() {
        var shop = shop(district);
        var rider = rider(district);
        var corner = shop.address().point();
        return List.of(
                player(
                        RESIDENT_LOGIN,
                        "%s, a resident: shop, borrow, recycle".formatted(RESIDENT.en()),
                        "/resident/",
                        RESIDENT.local(),
                        RoleJson.RESIDENT,
                        "resident:" + residentId(district)),
                player(
                        AGENT,
                        "an agent at the help desk, who does the same for other residents",
                        "/resident/",
                        new Name("周敏", "Zhou Min").local(),
                        RoleJson.AGENT,
                        null),
                player(
                        ORGANISER,
                        "%s, who organises her estate's group buys".formatted(ORGANISER_NAME.en()),
                        "/resident/organiser/",
                        ORGANISER_NAME.local(),
                        RoleJson.RESIDENT,
                        "resident:"
                                + UUID.nameUUIDFromBytes(
                                        ("organiser " + district.seed()).getBytes(StandardCharsets.UTF_8))),
                player(
                        CLERK,
                        "the clerk of %s: each time you open it, a neighbour orders something"
                                .formatted(shop.name().en()),
                        "/store/",
                        shop.name().local(),
                        RoleJson.STORE,
                        "store:" + registry.getId(RegistryKeys.of(shop))),
                player(
                        COURIER,
                        "%s, a courier who waits at that shop"
                                .formatted(rider.name().en()),
                        "/courier/?at=%s,%s".formatted(corner.latitude(), corner.longitude()),
                        rider.name().local(),
                        RoleJson.COURIER,
                        "courier:" + registry.getId(RegistryKeys.of(rider))),
                player(
                        KEEPER,
                        "the keeper of the shared rooms and tools",
                        "/keeper/?house=" + registry.getId(SharedFacilities.HOUSE),
                        KEEPER_NAME.local(),
                        RoleJson.KEEPER,
                        "facility:" + registry.getId(SharedFacilities.HOUSE)),
                player(
                        CREW,
                        "%s, which empties bins and collects bulky items".formatted(crew()),
                        "/crew/",
                        RecyclingCrews.crewName(crew()).local(),
                        RoleJson.CREW,
                        "crew:" + registry.getId(crew())),
                player(
                        "operator",
                        "the city's operator",
                        "/city/",
                        new Name("郑雅", "Zheng Ya").local(),
                        RoleJson.OPERATOR,
                        null),
                player(
                        "developer",
                        "a developer of the demo platform",
                        "/developer/",
                        new Name("许诺", "Xu Nuo").local(),
                        RoleJson.PLATFORM,
                        platform()));
    }

    /// Adds a second operator, as the setup checklist advises. No tile logs in as her.
    public void addSecondOperator() {
        player("second-operator", "", "/city/", new Name("冯琳", "Feng Lin").local(), RoleJson.OPERATOR, null);
    }

    private Player player(
            String name, String description, String page, String displayName, RoleJson role, @Nullable String party) {
        var login = registry.client(name);
        return new Player(name, description, page, login == null ? createLogin(name, displayName, role, party) : login);
    }

    private ClientCredentials createLogin(String name, String displayName, RoleJson role, @Nullable String party) {
        var login = newLogins.computeIfAbsent(
                name,
                _ -> new ClientCredentials(
                        name + "-" + UUID.randomUUID().toString().substring(0, 8),
                        UUID.randomUUID().toString()));
        var user = operator.post(
                        "/v1/users",
                        "city-" + login.clientId(),
                        new NewUserJson(login.clientId(), login.clientSecret()).displayName(displayName),
                        UserJson.class)
                .get();
        var membership =
                new NewMembershipJson(SubjectKindJson.USER, user.getId().toString(), role);
        operator.post(
                        "/v1/memberships",
                        "city-role-" + login.clientId(),
                        party == null ? membership : membership.party(party),
                        MembershipJson.class)
                .get();
        registry.put(name, login);
        registry.save();
        return login;
    }

    private String platform() {
        return operator.get("/v1/organisations?limit=200", OrganisationPageJson.class).get().getItems().stream()
                .filter(organisation -> organisation.getName().equals(DemoPlatform.NAME))
                .map(OrganisationJson::getParty)
                .findFirst()
                .orElseThrow();
    }

    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
