package io.yike.kit.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Party;
import io.yike.kit.security.Role;
import io.yike.kit.testing.AccessTable.Actor;
import io.yike.kit.testing.AccessTable.Row;
import io.yike.openapi.Contract;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;

/// Tests the access rules of every operation of a contract. It first makes each call as every caller that must be
/// refused, with IDs that exist, and then as the owner, for whom it must succeed. The rules come from
/// `contracts/access`; a service's test only creates a resource for each owner and describes the call:
///
/// ```java
/// @TestFactory
/// List<DynamicNode> enforcesAccessRules() {
///     return new AccessWalk(api)
///             .on("getOrder")
///             .as(Role.PLATFORM, () -> OwnersCall.by(platform).get("/v1/orders/" + place(delivery())))
///             .as(Role.OPERATOR, () -> OwnersCall.by(Tokens.operator()).get("/v1/orders/" + place(delivery())))
///             .tests();
/// }
/// ```
///
/// The tests fail for an operation without a rule, a permitted role without a call, a call that no rule permits, and
/// an ID in a query or body that no call tries with another party's ID. The walk ends with a [ListCheck] of every
/// list, which reuses these calls.
public final class AccessWalk {

    private static final Set<Integer> UNAUTHENTICATED = Set.of(401);
    private static final Set<Integer> REFUSED = Set.of(403, 404);

    private final ApiClient api;
    private final AccessTable table;
    private final Map<String, Map<Actor, Supplier<OwnersCall>>> calls = new LinkedHashMap<>();
    private final Map<String, Set<String>> unownedIds = new LinkedHashMap<>();
    private final Map<String, ListCheck> lists = new LinkedHashMap<>();
    private boolean hasTriedInvalidTokens;

    public AccessWalk(ApiClient api) {
        this.api = api;
        this.table = AccessTable.of(api.service());
    }

    /// Selects the operation for the calls that follow.
    public On on(String operationId) {
        return new On(operationId);
    }

    /// Repeats each call of a store as its chain, where the rule permits a chain and no call of it was added.
    ///
    /// @param chainOf returns the chain of the store that it is given
    public void repeatAsChain(UnaryOperator<Caller> chainOf) {
        Actor chain = Actor.of(Role.CHAIN);
        calls.forEach((operationId, callsByActor) -> {
            Supplier<OwnersCall> ofStore = callsByActor.get(Actor.of(Role.STORE));
            if (ofStore != null && table.get(operationId).names(Role.CHAIN)) {
                callsByActor.putIfAbsent(chain, () -> {
                    OwnersCall call = ofStore.get();
                    return call.madeBy(chainOf.apply(call.owner()));
                });
            }
        });
    }

    /// Adds enough rows for [On#withRows]. The action gets each row's number, from 0.
    public static void severalTimes(IntConsumer addRow) {
        IntStream.range(0, ListCheck.SEVERAL).forEach(addRow);
    }

    /// A builder for the calls of one operation.
    public final class On {

        private final String operationId;

        private On(String operationId) {
            this.operationId = operationId;
        }

        /// Adds the call of an owner with this role. The supplier creates a new resource for each role, so that a call
        /// that cancels or deletes it does not affect the others.
        public On as(Role role, Supplier<OwnersCall> call) {
            return as(Actor.of(role), call);
        }

        /// Adds the call of a user without roles on their own account.
        public On asSelf(Supplier<OwnersCall> call) {
            return as(Actor.SELF, call);
        }

        /// Adds a call that any valid token may make.
        public On asEverybody(Supplier<OwnersCall> call) {
            return as(Actor.EVERYBODY, call);
        }

        /// Adds a call that needs no token.
        public On asThePublic(Supplier<OwnersCall> call) {
            return as(Actor.PUBLIC, call);
        }

        private On as(Actor actor, Supplier<OwnersCall> call) {
            calls.computeIfAbsent(operationId, _ -> new LinkedHashMap<>()).put(actor, call);
            return this;
        }

        /// Declares that an ID in the body or query has no owner, so it need not be tested with another party's ID.
        public On free(String field, String reason) {
            assertThat(reason).as("why " + field + " is free").isNotBlank();
            unownedIds.computeIfAbsent(operationId, _ -> new TreeSet<>()).add(field);
            return this;
        }

        /// Adds a call for the [ListCheck] only, where no owner's call returns several rows.
        public On withRows(Supplier<OwnersCall> call) {
            listCheck(operationId).add(call);
            return this;
        }

        /// Declares that this list cannot be tried with several rows, or need not be.
        public On hasFewRows(String reason) {
            assertThat(reason).as("why " + operationId + " has few rows").isNotBlank();
            listCheck(operationId).allowFewRows();
            return this;
        }

        public On on(String next) {
            return AccessWalk.this.on(next);
        }

        public List<DynamicNode> tests() {
            return AccessWalk.this.tests();
        }
    }

    private List<DynamicNode> tests() {
        List<DynamicNode> tests = new ArrayList<>();
        tests.add(DynamicTest.dynamicTest(
                "every call is of an operation",
                () -> assertThat(calls.keySet())
                        .isSubsetOf(api.contract().operations().stream()
                                .map(Contract.Operation::id)
                                .toList())));
        api.contract().operations().forEach(operation -> tests.add(container(operation)));
        // Last, because the other calls have filled many lists by then.
        tests.add(DynamicContainer.dynamicContainer(
                "no list's statements grow with its rows",
                api.contract().operations().stream()
                        .filter(ListCheck::appliesTo)
                        .map(operation -> listTest(operation.id()))));
        tests.add(DynamicTest.dynamicTest(
                "the lists' statements were recorded",
                () -> assertThat(lists.values()).anyMatch(ListCheck::hasSeenStatements)));
        return tests;
    }

    private DynamicTest listTest(String operationId) {
        ListCheck check = listCheck(operationId);
        calls.getOrDefault(operationId, Map.of()).values().forEach(check::add);
        return DynamicTest.dynamicTest(operationId, check::run);
    }

    private ListCheck listCheck(String operationId) {
        return lists.computeIfAbsent(operationId, _ -> new ListCheck(api, operationId));
    }

    private DynamicContainer container(Contract.Operation operation) {
        Map<Actor, Supplier<OwnersCall>> callsByActor = calls.getOrDefault(operation.id(), Map.of());
        List<DynamicNode> tests = new ArrayList<>();
        List<OwnersCall> madeCalls = new ArrayList<>();
        tests.add(DynamicTest.dynamicTest(
                "everybody in its row calls",
                () -> assertThat(callsByActor.keySet())
                        .containsExactlyInAnyOrderElementsOf(
                                table.get(operation.id()).actors())));
        callsByActor.forEach((actor, call) -> tests.add(DynamicTest.dynamicTest(actor.name(), () -> {
            OwnersCall ownersCall = call.get();
            madeCalls.add(ownersCall);
            new CallCheck(operation, table.get(operation.id()), actor, ownersCall).walk();
        })));
        tests.add(DynamicTest.dynamicTest("every id in it is tried with another's", () -> {
            for (String field : operation.idsInQueryAndBody()) {
                boolean isTried =
                        unownedIds.getOrDefault(operation.id(), Set.of()).contains(field)
                                || madeCalls.stream()
                                        .anyMatch(call -> call.names(field)
                                                && call.foreign().stream()
                                                        .anyMatch(foreign ->
                                                                foreign.field().equals(field)));
                assertThat(isTried).as(field + " of another party").isTrue();
            }
        }));
        return DynamicContainer.dynamicContainer(operation.id(), tests);
    }

    /// Tests one owner's call of one operation, first as unauthorised callers and then as the owner.
    private final class CallCheck {

        private final Contract.Operation operation;
        private final Row row;
        private final Actor actor;
        private final OwnersCall call;
        private final List<String> faults = new ArrayList<>();

        private CallCheck(Contract.Operation operation, Row row, Actor actor, OwnersCall call) {
            this.operation = operation;
            this.row = row;
            this.actor = actor;
            this.call = call;
        }

        private void walk() {
            assertThat(api.contract().find(call.method(), call.pathOnly()).map(Contract.Operation::id))
                    .as("the operation that " + call + " calls")
                    .contains(operation.id());
            if (actor == Actor.PUBLIC) {
                expectSuccess(api.anonymous());
                assertThat(faults).isEmpty();
                return;
            }
            expect("anonymous", api.anonymous(), UNAUTHENTICATED);
            if (!hasTriedInvalidTokens) {
                checkInvalidTokens();
            }
            if (!row.everybody() || !call.shown().isEmpty()) {
                checkWrongRoles();
                checkOtherParties();
            }
            expectSuccess(api.as(call.owner()));
            assertThat(faults).as(operation.id() + " as " + actor).isEmpty();
        }

        /// One filter verifies the tokens of all operations, so one call of each walk is enough.
        private void checkInvalidTokens() {
            Tokens.get()
                    .invalid(call.owner())
                    .forEach((defect, token) ->
                            expect(defect, api.withHeader("Authorization", "Bearer " + token), UNAUTHENTICATED));
            hasTriedInvalidTokens = faults.isEmpty();
        }

        /// Calls with the owner's parties but the wrong role: each role that the rule omits, and each role that it
        /// permits only for another kind of party.
        private void checkWrongRoles() {
            Caller owner = call.owner();
            for (Role role : Role.values()) {
                Caller intruder = new Caller("intruder", "intruder", Set.of(role), owner.parties());
                if (!row.names(role)) {
                    expect(role.claim() + " with the owner's parties", api.as(intruder), missingRole());
                } else if (row.own().contains(Actor.of(role)) && !isOwnerToo(role, owner) && !call.isForThemselves()) {
                    expectNoAccess(role.claim() + " with the owner's parties", api.as(intruder));
                    expectNoAccess(role.claim() + " with the owner's ids", api.as(callerWithSameIds(role, owner)));
                }
            }
            Caller withoutRole = new Caller("intruder", "intruder", Set.of(), owner.parties());
            expect("no role, with the owner's parties", api.as(withoutRole), missingRole());
        }

        private static boolean isOwnerToo(Role role, Caller owner) {
            return owner.has(role)
                    || owner.parties().stream().anyMatch(party -> party.kind().equals(role.claim()));
        }

        /// Creates a caller of another kind whose parties have the same IDs as the owner's.
        private static Caller callerWithSameIds(Role role, Caller owner) {
            return new Caller(
                    "namesake",
                    "namesake",
                    Set.of(role),
                    owner.parties().stream()
                            .map(party -> new Party(role.claim(), party.id()))
                            .collect(Collectors.toUnmodifiableSet()));
        }

        private Set<Integer> missingRole() {
            if (row.everybody()) {
                return Set.of(200, 403);
            }
            return row.own().contains(Actor.SELF) ? REFUSED : Set.of(403);
        }

        private void checkOtherParties() {
            if (!row.own().contains(actor)) {
                return;
            }
            call.foreign().forEach(this::checkForeignId);
            if (call.isForThemselves()) {
                return;
            }
            expectNoAccess("another " + actor, api.as(call.other()));
            call.indirectPath()
                    .ifPresent(through -> expectNoAccess(
                            "another " + actor + " through its own", call.sentBy(api.as(call.other()), through)));
            if (call.hasIdInPath() && call.shown().isEmpty()) {
                ApiResponse otherCallerResponse = call.sentBy(api.as(call.other()));
                ApiResponse unknownIdResponse = call.sentWithUnknownIdsBy(api.as(call.owner()));
                if (otherCallerResponse.status() != unknownIdResponse.status()
                        || !otherCallerResponse.code().equals(unknownIdResponse.code())) {
                    faults.add("another's thing is answered %d %s, one that does not exist %d %s"
                            .formatted(
                                    otherCallerResponse.status(),
                                    otherCallerResponse.code(),
                                    unknownIdResponse.status(),
                                    unknownIdResponse.code()));
                }
            }
        }

        private void checkForeignId(OwnersCall.ForeignId foreign) {
            ApiResponse response = call.sentWith(foreign, api.as(call.owner()));
            record("owner with another's " + foreign.field(), response.status());
            String hiddenText = foreign.hiddenText();
            boolean isProtected = hiddenText == null
                    ? isRefusal(response)
                    : isRefusal(response)
                            || (response.status() < 300 && !response.body().contains(hiddenText));
            if (!isProtected) {
                faults.add("another's %s in %s was answered %d %s"
                        .formatted(foreign.field(), call, response.status(), response.body()));
            }
        }

        private void expect(String callerLabel, ApiClient client, Set<Integer> statuses) {
            ApiResponse response = call.sentBy(client);
            record(callerLabel, response.status());
            if (!statuses.contains(response.status()) || shows(response)) {
                faults.add(
                        "%s: %d %s, expected %s".formatted(callerLabel, response.status(), response.body(), statuses));
            }
        }

        /// Expects a refusal, or a list without the owner's resources.
        private void expectNoAccess(String callerLabel, ApiClient client) {
            expectNoAccess(callerLabel, call.sentBy(client));
        }

        private void expectNoAccess(String callerLabel, ApiResponse response) {
            record(callerLabel, response.status());
            boolean isEmpty = !call.shown().isEmpty() && response.status() < 300 && !shows(response);
            if (!isEmpty && !isRefusal(response)) {
                faults.add("%s: %d %s, expected a refusal".formatted(callerLabel, response.status(), response.body()));
            }
        }

        private void expectSuccess(ApiClient client) {
            ApiResponse response = call.sentBy(client);
            record("owner", response.status());
            if (response.status() >= 300) {
                faults.add("the owner's own call: %d %s".formatted(response.status(), response.body()));
            } else {
                faults.addAll(RoundTrip.faults(client, operation, call.pathOnly(), response));
            }
            call.shown().stream()
                    .filter(text -> !response.body().contains(text))
                    .forEach(text -> faults.add("the owner does not see " + text + " in " + response.body()));
        }

        private boolean shows(ApiResponse response) {
            return call.shown().stream().anyMatch(response.body()::contains);
        }

        /// Whether the response denies access: 403, 404, or a 422 which says that a resource or party in the
        /// request is unknown, missing or another party's.
        private static boolean isRefusal(ApiResponse response) {
            return REFUSED.contains(response.status())
                    || (response.status() == 422 && response.code().matches(".*_(unknown|required|not_yours)"));
        }

        private void record(String callerLabel, int status) {
            ContractCoverage.recordCaller(api.service(), operation.id(), actor + " " + callerLabel, status);
        }
    }

    /// Returns the permissions for which no access test had a successful call, as `operation ROLE`.
    public static Set<String> unseen(String service) {
        AccessTable table = AccessTable.of(service);
        Set<String> seen = ContractCoverage.successfulOwners(service);
        Set<String> unseen = new TreeSet<>();
        for (Contract.Operation operation : Contract.of(service).operations()) {
            for (Actor actor : table.get(operation.id()).actors()) {
                String owner = operation.id() + " " + actor;
                if (!seen.contains(owner)) {
                    unseen.add(owner);
                }
            }
        }
        return unseen;
    }
}
