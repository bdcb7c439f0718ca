package io.yike.identity;

import static io.yike.kit.testing.AccessWalk.severalTimes;
import static io.yike.kit.testing.OwnersCall.by;
import static org.assertj.core.api.Assertions.assertThat;

import io.yike.identity.IdentityFixtures.Organisation;
import io.yike.identity.IdentityFixtures.User;
import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.kit.testing.AccessWalk;
import io.yike.kit.testing.ApiClient;
import io.yike.kit.testing.ApiResponse;
import io.yike.kit.testing.OwnersCall;
import io.yike.kit.testing.Tokens;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.TestFactory;
import org.springframework.beans.factory.annotation.Autowired;

/// Checks the access rules of every operation by calling it as the allowed callers and as all others.
@SharedContext
class IdentityAccessIT {

    private static final List<Role> OWNERS = List.of(Role.PLATFORM, Role.CHAIN, Role.FLEET);

    @Autowired
    private ApiClient api;

    @TestFactory
    List<DynamicNode> admitsOnlyAuthorisedCallers() {
        IdentityFixtures identity = new IdentityFixtures(api);
        AccessWalk walk = new AccessWalk(api);
        organisations(walk, identity);
        clients(walk, identity);
        users(walk, identity);
        signIns(walk, identity);
        signUps(walk);
        residents(walk, identity);
        contacts(walk);
        mandates(walk, identity);
        invitations(walk, identity);
        applications(walk, identity);
        cityContacts(walk);
        branding(walk, identity);
        ownAccount(walk, identity);
        longLists(walk, identity);
        return memberships(walk, identity).tests();
    }

    private void longLists(AccessWalk walk, IdentityFixtures identity) {
        walk.on("listMandates")
                .withRows(() -> by(Tokens.operator()).get("/v1/mandates"))
                .on("listClients")
                .withRows(() -> by(Tokens.operator()).get("/v1/clients"))
                .on("listUsers")
                .withRows(() -> by(Tokens.operator()).get("/v1/users"))
                .on("listMemberships")
                .withRows(() -> by(Tokens.operator()).get("/v1/memberships"))
                .on("listInvitations")
                .withRows(() -> {
                    Organisation mine = identity.organisation("platform");
                    severalTimes(_ -> invitationOf(identity, mine));
                    return by(mine.owner()).get("/v1/invitations?party=" + mine.party());
                })
                .on("listRoleReach")
                .withRows(() -> {
                    PasswordLinkIT.operator(api);
                    return by(Tokens.service()).get("/v1/role-reach?roles=operator");
                })
                .on("listOperators")
                .withRows(() -> {
                    PasswordLinkIT.operator(api);
                    return by(Tokens.operator()).get("/v1/operators");
                })
                .on("listHelpContactChanges")
                .withRows(() -> {
                    severalTimes(i -> identity.operator().put("/v1/help-contact", Map.of("phone", "1234" + (3 + i))));
                    return by(Tokens.operator()).get("/v1/help-contact/changes");
                })
                .on("listLanguageFiles")
                .hasFewRows("a city has a few languages");
    }

    private void organisations(AccessWalk walk, IdentityFixtures identity) {
        walk.on("createOrganisation")
                .as(
                        Role.OPERATOR,
                        () -> by(Tokens.operator())
                                .post("/v1/organisations", Map.of("kind", "fleet", "name", "Riders")))
                .on("editOrganisation")
                .as(
                        Role.OPERATOR,
                        () -> by(Tokens.operator())
                                .withHeader("If-Match", "\"1\"")
                                .put(
                                        "/v1/organisations/"
                                                + identity.organisation("chain").id(),
                                        Map.of("name", "Chain", "parties", List.of())));
        ofOrganisation(
                walk,
                identity,
                "listOrganisations",
                (call, mine) -> call.get("/v1/organisations?limit=200").shows(mine.id()));
        ofOrganisation(walk, identity, "getOrganisation", (call, mine) -> call.get("/v1/organisations/" + mine.id()));
        walk.on("getOrganisation")
                .as(
                        Role.SERVICE,
                        () -> by(Tokens.service())
                                .get("/v1/organisations/"
                                        + identity.organisation("platform").id()));
    }

    private void clients(AccessWalk walk, IdentityFixtures identity) {
        ofOrganisation(walk, identity, "createClient", (call, mine) -> {
            Organisation others = identity.organisation("platform");
            Map<String, Object> body = new LinkedHashMap<>(client(mine));
            body.put("organisationId", mine.id());
            return call.post("/v1/clients", body)
                    .naming("organisationId", others.id())
                    .naming("parties", List.of(others.party()));
        });
        ofOrganisation(walk, identity, "listClients", (call, mine) -> {
            Organisation others = identity.organisation("platform");
            return call.get("/v1/clients?organisationId=" + mine.id())
                    .shows(clientOf(identity, mine))
                    .naming("organisationId", others.id(), clientOf(identity, others));
        });
        ofOrganisation(
                walk, identity, "getClient", (call, mine) -> call.get("/v1/clients/" + clientOf(identity, mine)));
        ofOrganisation(
                walk,
                identity,
                "editClient",
                (call, mine) -> call.withHeader("If-Match", "\"1\"")
                        .put("/v1/clients/" + clientOf(identity, mine), Map.of("name", "Renamed", "disabled", false)));
        ofOrganisation(
                walk,
                identity,
                "rotateClientSecret",
                (call, mine) -> call.post("/v1/clients/" + clientOf(identity, mine) + "/secret"));
    }

    private void users(AccessWalk walk, IdentityFixtures identity) {
        ofOrganisation(
                walk,
                identity,
                "createUser",
                (call, mine) -> call.post("/v1/users", user(mine))
                        .naming(
                                "organisationId",
                                identity.organisation("platform").id()));
        ofOrganisation(walk, identity, "listUsers", (call, mine) -> {
            Organisation others = identity.organisation("platform");
            return call.get("/v1/users?organisationId=" + mine.id())
                    .shows(userOf(identity, mine))
                    .naming("organisationId", others.id(), userOf(identity, others));
        });
        ofOrganisation(walk, identity, "getUser", (call, mine) -> call.get("/v1/users/" + userOf(identity, mine)));
        walk.on("getUser").asSelf(() -> {
            User user = identity.user();
            return by(self(user)).get("/v1/users/" + user.id()).not(self(identity.user()));
        });
        ofOrganisation(
                walk,
                identity,
                "editUser",
                (call, mine) -> call.withHeader("If-Match", "\"1\"")
                        .put("/v1/users/" + userOf(identity, mine), Map.of("displayName", "王", "disabled", false)));
        ofOrganisation(
                walk,
                identity,
                "setPassword",
                (call, mine) -> call.put(
                        "/v1/users/" + userOf(identity, mine) + "/password",
                        Map.of("password", "a long new password")));
        walk.on("setPassword").asSelf(() -> {
            User user = identity.user();
            return by(self(user))
                    .put(
                            "/v1/users/" + user.id() + "/password",
                            Map.of("password", "a long new password", "currentPassword", IdentityFixtures.PASSWORD))
                    .not(self(identity.user()));
        });
    }

    private void signIns(AccessWalk walk, IdentityFixtures identity) {
        ofOrganisation(
                walk,
                identity,
                "endSignIns",
                (call, mine) -> call.delete("/v1/users/" + userOf(identity, mine) + "/sign-ins"));
        walk.on("endSignIns").asSelf(() -> {
            User user = identity.user();
            return by(self(user)).delete("/v1/users/" + user.id() + "/sign-ins").not(self(identity.user()));
        });
        walk.on("endSignIn").asSelf(() -> {
            User user = identity.user();
            return by(self(user))
                    .delete("/v1/users/" + user.id() + "/sign-ins/" + UUID.randomUUID())
                    .not(self(identity.user()));
        });
    }

    private void invitations(AccessWalk walk, IdentityFixtures identity) {
        ofOrganisation(
                walk,
                identity,
                "createInvitation",
                (call, mine) -> call.post("/v1/invitations", invitation(mine))
                        .naming("party", identity.organisation("platform").party()));
        ofOrganisation(walk, identity, "listInvitations", (call, mine) -> {
            Organisation others = identity.organisation("platform");
            return call.get("/v1/invitations?party=" + mine.party())
                    .shows(invitationOf(identity, mine))
                    .naming("party", others.party(), invitationOf(identity, others));
        });
        ofOrganisation(
                walk,
                identity,
                "revokeInvitation",
                (call, mine) -> call.delete("/v1/invitations/" + invitationOf(identity, mine)));
    }

    private static Map<String, Object> invitation(Organisation organisation) {
        return Map.of("role", "device", "party", organisation.party());
    }

    private static String invitationOf(IdentityFixtures identity, Organisation organisation) {
        return created("/invitationId", identity.owner(organisation).post("/v1/invitations", invitation(organisation)));
    }

    private void applications(AccessWalk walk, IdentityFixtures identity) {
        Supplier<String> pending = () -> identity.apply(identity.user(), "courier", "Wang");
        walk.on("createApplication")
                .asSelf(() -> by(self(identity.user()))
                        .post("/v1/applications", IdentityFixtures.application("courier", "Wang"))
                        .forThemselves())
                .on("listApplications")
                .asSelf(() -> {
                    User user = identity.user();
                    return by(self(user))
                            .get("/v1/applications")
                            .shows(identity.apply(user, "store", "Shop"))
                            .not(self(identity.user()));
                })
                .as(
                        Role.OPERATOR,
                        () -> by(Tokens.operator()).get("/v1/applications").shows(pending.get()))
                .on("withdrawApplication")
                .asSelf(() -> {
                    User user = identity.user();
                    return by(self(user))
                            .delete("/v1/applications/" + identity.apply(user, "store", "Shop"))
                            .not(self(identity.user()));
                })
                .on("confirmApplication")
                .as(
                        Role.OPERATOR,
                        () -> by(Tokens.operator()).post("/v1/applications/" + pending.get() + "/confirm", Map.of()))
                .on("refuseApplication")
                .as(
                        Role.OPERATOR,
                        () -> by(Tokens.operator())
                                .post("/v1/applications/" + pending.get() + "/refuse", Map.of("reason", "No")));
    }

    private void ownAccount(AccessWalk walk, IdentityFixtures identity) {
        User user = identity.user();
        walk.on("setOwnLanguage")
                .asSelf(() -> by(self(user))
                        .put("/v1/me/language", Map.of("language", "en"))
                        .forThemselves())
                .on("createPasswordLink")
                .as(
                        Role.OPERATOR,
                        () -> by(Tokens.operator())
                                .post(
                                        "/v1/password-links",
                                        Map.of(
                                                "username",
                                                PasswordLinkIT.operator(api).username())))
                .on("getStaffEmail")
                .asSelf(() -> by(self(user)).get("/v1/me/staff-email").forThemselves())
                .on("setStaffEmail")
                .free("codeId", "only the mailbox has its code")
                .asSelf(() -> by(self(user))
                        .put("/v1/me/staff-email", StaffEmailIT.change(api, UUID.randomUUID() + "@example.org"))
                        .forThemselves())
                .on("removeStaffEmail")
                .asSelf(() -> by(self(user)).delete("/v1/me/staff-email").forThemselves())
                .on("getWechatLink")
                .asSelf(() -> by(self(user)).get("/v1/me/wechat").forThemselves())
                .on("startWechatLink")
                .asSelf(() -> by(self(user)).post("/v1/me/wechat/authorization").forThemselves())
                .on("completeWechatLink")
                .asSelf(() -> {
                    User other = identity.user();
                    String url = api.as(self(other))
                            .post("/v1/me/wechat/authorization")
                            .text("/url");
                    return by(self(other))
                            .put("/v1/me/wechat", Map.of("code", "for-me", "state", WeChatLinkIT.stateOf(url)))
                            .forThemselves();
                })
                .on("exchangeMiniProgramCode")
                .asSelf(() -> by(self(user))
                        .post("/v1/me/wechat/mini-program-openid", Map.of("code", "for-me"))
                        .forThemselves())
                .on("removeWechatLink")
                .asSelf(() -> by(self(user)).delete("/v1/me/wechat").forThemselves())
                .on("listRoleReach")
                .as(Role.SERVICE, () -> by(Tokens.service()).get("/v1/role-reach?roles=operator"))
                .on("getPartyReach")
                .as(
                        Role.SERVICE,
                        () -> by(Tokens.service()).get("/v1/reach?party=" + IdentityFixtures.someParty("store")));
    }

    private void branding(AccessWalk walk, IdentityFixtures identity) {
        // Equal texts publish no new version, so the walk can repeat its requests.
        Map<String, Object> documents =
                Map.of("texts", List.of(Map.of("language", "en", "terms", "Terms", "privacy", "Privacy")));
        ApiClient operator = api.as(Tokens.operator());
        Runnable publish = () ->
                operator.withHeader("If-Match", BrandingFixtures.legalTag(api)).put("/v1/legal-documents", documents);
        walk.on("getBranding")
                .asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/branding"))
                .on("setBranding")
                .as(
                        Role.OPERATOR,
                        () -> by(Tokens.operator())
                                .withHeader("If-Match", api.get("/v1/branding").header("ETag"))
                                .put("/v1/branding", Map.of()))
                .on("setBrandLogo")
                .as(Role.OPERATOR, () -> by(Tokens.operator()).put("/v1/branding/logo", BrandingFixtures.LOGO))
                .on("getBrandLogo")
                .asThePublic(() -> {
                    operator.put("/v1/branding/logo", BrandingFixtures.LOGO);
                    return by(Tokens.withoutRoles()).get("/v1/branding/logo");
                })
                .on("removeBrandLogo")
                .as(Role.OPERATOR, () -> by(Tokens.operator()).delete("/v1/branding/logo"))
                .on("listLanguageFiles")
                .asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/language-files"))
                .on("uploadLanguageFile")
                .as(
                        Role.OPERATOR,
                        () -> by(Tokens.operator())
                                .post("/v1/language-files/en", "web.join = Join".getBytes(StandardCharsets.UTF_8))
                                .ofType("text/plain"))
                .on("removeLanguageFile")
                .as(Role.OPERATOR, () -> by(Tokens.operator()).delete("/v1/language-files/en"))
                .on("publishLegalDocuments")
                .as(
                        Role.OPERATOR,
                        () -> by(Tokens.operator())
                                .withHeader("If-Match", BrandingFixtures.legalTag(api))
                                .put("/v1/legal-documents", documents))
                .on("getLegalDocuments")
                .asThePublic(() -> {
                    publish.run();
                    return by(Tokens.withoutRoles()).get("/v1/legal-documents");
                })
                .on("acceptLegalDocuments")
                .asSelf(() -> {
                    publish.run();
                    return by(self(identity.user()))
                            .put("/v1/me/legal-acceptance", Map.of("version", 1))
                            .forThemselves();
                })
                .on("listOperators")
                .as(Role.OPERATOR, () -> by(Tokens.operator()).get("/v1/operators"));
    }

    private void cityContacts(AccessWalk walk) {
        walk.on("getMessageChannels")
                .asEverybody(() -> by(Tokens.withoutRoles()).get("/v1/message-channels"))
                .on("sendTestMessage")
                .as(
                        Role.OPERATOR,
                        () -> by(Tokens.operator())
                                .post("/v1/message-channels/test", Map.of("contact", Map.of("phone", somePhone()))))
                .on("getHelpContact")
                .asThePublic(() -> by(Tokens.withoutRoles()).get("/v1/help-contact"))
                .on("setHelpContact")
                .as(Role.OPERATOR, () -> by(Tokens.operator()).put("/v1/help-contact", Map.of("phone", "12345")))
                .on("listHelpContactChanges")
                .as(Role.OPERATOR, () -> by(Tokens.operator()).get("/v1/help-contact/changes"));
    }

    private void signUps(AccessWalk walk) {
        Caller anonymous = Tokens.withoutRoles();
        walk.on("sendCode")
                .asThePublic(() -> by(anonymous).post("/v1/codes", newCode(somePhone())))
                .on("signUp")
                .asThePublic(() -> by(anonymous).post("/v1/sign-ups", redeemed("sign_up", somePhone())))
                .free("codeId", "its code is the permission")
                .on("resetPassword")
                .asThePublic(() -> {
                    String phone = somePhone();
                    created("/userId", api.anonymous().post("/v1/sign-ups", redeemed("sign_up", phone)));
                    return by(anonymous).post("/v1/password-resets", redeemed("password", phone));
                })
                .free("codeId", "its code is the permission")
                .on("listEndedTokens")
                .asThePublic(() -> by(anonymous).get("/v1/ended-tokens"));
    }

    private void residents(AccessWalk walk, IdentityFixtures identity) {
        walk.on("createResident")
                .as(Role.PLATFORM, () -> {
                    Organisation mine = identity.organisation("platform");
                    return by(mine.owner())
                            .post("/v1/residents", Map.of("organisationId", mine.id()))
                            .naming(
                                    "organisationId",
                                    identity.organisation("platform").id());
                })
                .on("getResidentRecord")
                .as(
                        Role.SERVICE,
                        () -> by(Tokens.caller(Role.SERVICE)).get("/v1/residents/" + UUID.randomUUID() + "/record"));
    }

    private void contacts(AccessWalk walk) {
        walk.on("changeResidentContact")
                .as(Role.RESIDENT, () -> {
                    ApiResponse mine = signedUp(somePhone());
                    Caller resident = new Caller(
                            mine.text("/userId"),
                            "pages",
                            Set.of(Role.RESIDENT),
                            Tokens.caller(Role.RESIDENT, "resident:" + mine.text("/residentId"))
                                    .parties());
                    return by(resident).put(contactsOf(mine), contactChange());
                })
                .as(Role.OPERATOR, () -> by(Tokens.operator()).put(contactsOf(signedUp(somePhone())), contactChange()))
                .free("codeId", "its code is the permission")
                .on("removeResidentContact")
                .as(
                        Role.OPERATOR,
                        () -> by(Tokens.operator()).delete(contactsOf(signedUp(somePhone())) + "?kind=phone"))
                .on("matchResidentsByPhone")
                .as(Role.SERVICE, () -> {
                    String phone = somePhone();
                    return by(Tokens.service())
                            .post("/v1/resident-matches", Map.of("phones", List.of(phone, somePhone())))
                            .shows(signedUp(phone).text("/residentId"));
                })
                .on("verifyResidentAtDesk")
                .as(
                        Role.OPERATOR,
                        () -> by(Tokens.operator())
                                .put(
                                        "/v1/residents/" + signedUp(somePhone()).text("/residentId")
                                                + "/desk-verification",
                                        Map.of("phone", "")))
                .on("withdrawDeskVerification")
                .as(
                        Role.OPERATOR,
                        () -> by(Tokens.operator()).delete("/v1/residents/" + UUID.randomUUID() + "/desk-verification"))
                .free("residentId", "withdrawing is idempotent")
                .on("getResidentProfile")
                .as(Role.OPERATOR, () -> by(Tokens.operator()).get("/v1/residents/" + UUID.randomUUID()))
                .free("residentId", "an operator may open any resident's record")
                .on("listResidentLookups")
                .as(Role.OPERATOR, () -> {
                    UUID residentId = UUID.randomUUID();
                    api.as(Tokens.operator()).get("/v1/residents/" + residentId);
                    return by(Tokens.operator())
                            .get("/v1/resident-lookups?limit=200")
                            .shows(residentId);
                })
                .free("residentId", "an operator may query any resident")
                .on("findResidentByContact")
                .as(Role.OPERATOR, () -> {
                    String phone = somePhone();
                    signedUp(phone);
                    return by(Tokens.operator()).post("/v1/resident-lookups", Map.of("phone", phone));
                });
    }

    private ApiResponse signedUp(String phone) {
        return api.anonymous().post("/v1/sign-ups", redeemed("sign_up", phone));
    }

    private static String contactsOf(ApiResponse signedUp) {
        return "/v1/residents/" + signedUp.text("/residentId") + "/contacts";
    }

    private Map<String, Object> contactChange() {
        Map<String, Object> change = new LinkedHashMap<>(redeemed("contact", somePhone()));
        change.remove("password");
        change.put("currentPassword", IdentityFixtures.PASSWORD);
        return change;
    }

    private void mandates(AccessWalk walk, IdentityFixtures identity) {
        walk.on("createMandate")
                .as(Role.PLATFORM, () -> {
                    Organisation mine = identity.organisation("platform");
                    return by(mine.owner())
                            .post("/v1/mandates", Map.of("holder", mine.party(), "residentId", UUID.randomUUID()));
                })
                .as(Role.AGENT, () -> {
                    Caller agent = someAgent();
                    return by(agent)
                            .post(
                                    "/v1/mandates",
                                    Map.of("holder", "agent:" + agent.subject(), "residentId", UUID.randomUUID()));
                })
                .free("residentId", "the resident must agree");
        for (String operation : List.of("listMandates", "getMandate", "endMandate", "confirmMandate")) {
            walk.on(operation)
                    .as(Role.PLATFORM, () -> {
                        Caller platform = identity.organisation("platform").owner();
                        return toMandate(operation, platform, pendingMandate(platform), true);
                    })
                    .as(Role.AGENT, () -> {
                        Caller agent = someAgent();
                        return toMandate(operation, agent, pendingMandate(agent), true);
                    })
                    .as(Role.RESIDENT, () -> {
                        PendingMandate pending = pendingMandate(someAgent());
                        return toMandate(
                                operation,
                                Tokens.caller(Role.RESIDENT, "resident:" + pending.residentId()),
                                pending,
                                false);
                    })
                    .as(
                            Role.OPERATOR,
                            () -> toMandate(operation, Tokens.operator(), pendingMandate(someAgent()), false));
        }
        for (String operation : List.of("listMandates", "getMandate")) {
            walk.on(operation)
                    .as(
                            Role.SERVICE,
                            () -> toMandate(
                                    operation, Tokens.caller(Role.SERVICE), pendingMandate(someAgent()), false));
        }
        for (String operation : List.of("getMandate", "confirmMandate")) {
            walk.on(operation)
                    .as(
                            Role.KEEPER,
                            () -> toMandate(operation, Tokens.caller(Role.KEEPER), pendingMandate(someAgent()), false));
        }
    }

    /// A requested mandate, its resident and the phone number that receives the codes.
    private record PendingMandate(String mandateId, String residentId, String phone) {}

    /// Requests a mandate for a resident of another platform.
    private PendingMandate pendingMandate(Caller holder) {
        IdentityFixtures identity = new IdentityFixtures(api);
        String phone = somePhone();
        String residentId = created(
                "/residentId",
                identity.owner(identity.organisation("platform"))
                        .post("/v1/residents", Map.of("contact", Map.of("phone", phone))));
        String mandateId = created("/mandateId", api.as(holder).post("/v1/mandates", Map.of("residentId", residentId)));
        return new PendingMandate(mandateId, residentId, phone);
    }

    private OwnersCall toMandate(String operation, Caller caller, PendingMandate pending, boolean withCode) {
        String path = "/v1/mandates/" + pending.mandateId();
        return switch (operation) {
            case "listMandates" -> {
                PendingMandate others = pendingMandate(someAgent());
                OwnersCall list = by(caller)
                        .get("/v1/mandates?residentId=" + pending.residentId())
                        .shows(pending.mandateId());
                yield withCode ? list.naming("residentId", others.residentId(), others.mandateId()) : list;
            }
            case "endMandate" -> by(caller).delete(path);
            case "confirmMandate" ->
                by(caller)
                        .post(
                                path + "/confirm",
                                withCode
                                        ? Map.of("code", SimulatedServices.codeSentTo(pending.phone(), "mandate"))
                                        : Map.of());
            default -> by(caller).get(path);
        };
    }

    private static Map<String, Object> newCode(String phone) {
        return Map.of("purpose", "sign_up", "contact", Map.of("phone", phone));
    }

    private Map<String, Object> redeemed(String purpose, String phone) {
        ApiResponse sent =
                api.anonymous().post("/v1/codes", Map.of("purpose", purpose, "contact", Map.of("phone", phone)));
        String codeId = sent.text("/codeId");
        return Map.of("codeId", codeId, "code", SimulatedServices.code(codeId), "password", IdentityFixtures.PASSWORD);
    }

    private static String somePhone() {
        return "+861" + (3_000_000_000L + ThreadLocalRandom.current().nextLong(1_000_000_000L));
    }

    private static Caller someAgent() {
        String id = UUID.randomUUID().toString();
        return new Caller(id, id, Set.of(Role.AGENT), Set.of());
    }

    private AccessWalk.On memberships(AccessWalk walk, IdentityFixtures identity) {
        ofOrganisation(walk, identity, "createMembership", (call, mine) -> {
            Organisation others = identity.organisation("platform");
            return call.post("/v1/memberships", membership(mine, userOf(identity, mine)))
                    .naming("subjectId", userOf(identity, others))
                    .naming("party", others.party());
        });
        ofOrganisation(walk, identity, "listMemberships", (call, mine) -> {
            Organisation others = identity.organisation("platform");
            String user = userOf(identity, mine);
            String othersUser = userOf(identity, others);
            String othersMembership = membershipOf(identity, others, othersUser);
            return call.get("/v1/memberships?limit=200&subjectId=" + user + "&party=" + mine.party())
                    .shows(membershipOf(identity, mine, user))
                    .naming("subjectId", othersUser, othersMembership)
                    .naming("party", others.party(), othersMembership);
        });
        ofOrganisation(
                walk,
                identity,
                "endMembership",
                (call, mine) -> call.delete("/v1/memberships/" + membershipOf(identity, mine, userOf(identity, mine))));
        return walk.on("endMembership");
    }

    /// Declares an operation that owners may call for their own organisation, and operators for any. Operators are not
    /// tested with the ids of other organisations, because they may use them.
    private static void ofOrganisation(
            AccessWalk walk,
            IdentityFixtures identity,
            String operationId,
            BiFunction<OwnersCall, Organisation, OwnersCall> call) {
        for (Role role : OWNERS) {
            walk.on(operationId).as(role, () -> {
                Organisation mine = identity.organisation(role.claim());
                return call.apply(by(mine.owner()), mine)
                        .not(identity.organisation(role.claim()).owner());
            });
        }
        walk.on(operationId)
                .as(Role.OPERATOR, () -> call.apply(by(Tokens.operator()), identity.organisation("platform")));
    }

    private static Caller self(User user) {
        return new Caller(user.id(), "console", Set.of(), Set.of());
    }

    private static Map<String, Object> client(Organisation organisation) {
        String role = organisation.party().substring(0, organisation.party().indexOf(':'));
        return Map.of("name", "Orders", "roles", List.of(role), "parties", List.of(organisation.party()));
    }

    private static String clientOf(IdentityFixtures identity, Organisation organisation) {
        return identity.client(client(organisation)).id();
    }

    private static Map<String, Object> user(Organisation organisation) {
        return Map.of(
                "username",
                "user-" + UUID.randomUUID(),
                "password",
                IdentityFixtures.PASSWORD,
                "organisationId",
                organisation.id());
    }

    private static String userOf(IdentityFixtures identity, Organisation organisation) {
        return created(identity.operator().post("/v1/users", user(organisation)));
    }

    private static Map<String, Object> membership(Organisation organisation, String userId) {
        String role = organisation.party().substring(0, organisation.party().indexOf(':'));
        return Map.of("subjectKind", "user", "subjectId", userId, "role", role, "party", organisation.party());
    }

    private static String membershipOf(IdentityFixtures identity, Organisation organisation, String userId) {
        return created(identity.operator().post("/v1/memberships", membership(organisation, userId)));
    }

    private static String created(ApiResponse response) {
        return created("/id", response);
    }

    private static String created(String id, ApiResponse response) {
        assertThat(response.status()).as(response.body()).isEqualTo(201);
        return response.text(id);
    }
}
