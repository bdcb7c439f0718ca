package io.yike.kit.testing;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Set;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcOperations;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.service.annotation.HttpExchange;

/// The architecture rules of every service. Its `ArchitectureTest` is one line:
///
/// ```java
/// @AnalyzeClasses(packages = "io.yike.order", importOptions = ImportOption.DoNotIncludeTests.class)
/// class ArchitectureTest {
///
///     @ArchTest
///     static final ArchTests SHAPE = ArchTests.in(ServiceArchitecture.class);
/// }
/// ```
///
/// A capability is a package of the service. A small one is flat. A larger one has its use cases at the root, its pure
/// rules in `domain`, and its HTTP and message code in `adapter`. Mappers that several adapters share are in `wire`.
/// An algorithm is a package that uses no framework.
public final class ServiceArchitecture {

    private static final String DOMAINS = "io.yike.*.*.domain..";

    /// The packages of algorithms, which compute a plan from plain values.
    private static final String ALGORITHMS = "io.yike.*.[ranking|assignment|routes|forecast]..";

    private static final String ADAPTERS = "io.yike..adapter..";
    private static final String EVENTS = "io.yike.contracts.event";

    private static final Set<String> VAGUE_NAMES = Set.of("Outcome", "Refused", "Refusal", "Why", "Reason", "Result");

    private ServiceArchitecture() {}

    @ArchTest
    static final ArchRule domainsAndAlgorithmsUseNoFramework = classes()
            .that()
            .resideInAnyPackage(DOMAINS, ALGORITHMS)
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..",
                    "org.jspecify..",
                    DOMAINS,
                    ALGORITHMS,
                    "io.yike.payments",
                    "io.yike.travel",
                    "io.yike.kit.name",
                    "io.yike.kit.time")
            .allowEmptyShould(true);

    @ArchTest
    static final ArchRule onlyAdaptersDependOnAdapters = noClasses()
            .that()
            .resideOutsideOfPackage(ADAPTERS)
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ADAPTERS)
            .allowEmptyShould(true);

    @ArchTest
    static final ArchRule adaptersAreNotPublic =
            classes().that().resideInAPackage(ADAPTERS).should().notBePublic().allowEmptyShould(true);

    @ArchTest
    static final ArchRule controllersOpenNoTransaction = noClasses()
            .that()
            .areAnnotatedWith(RestController.class)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.springframework.transaction..");

    /// Keeps generated API types out of use cases. Generated event records are exempt, because use cases publish
    /// and consume events.
    @ArchTest
    static final ArchRule generatedTypesStayInAdapters = noClasses()
            .that(areTheRootOfALayeredCapability())
            .should()
            .dependOnClassesThat(resideInAPackage("io.yike.contracts..").and(not(resideInAPackage(EVENTS))))
            .allowEmptyShould(true);

    /// Forbids import cycles between a service's top-level packages, including their adapters and `wire`.
    @ArchTest
    static final ArchRule capabilitiesFormNoCycle =
            slices().matching("io.yike.*.(*)..").should().beFreeOfCycles().allowEmptyShould(true);

    /// Checks the HTTP clients that are declared by hand, because no generator does.
    @ArchTest
    static void declaredClientsFollowTheContracts(JavaClasses classes) {
        classes.stream()
                .filter(JavaClass::isInterface)
                .flatMap(type -> type.getMethods().stream())
                .filter(method -> method.getAnnotations().stream()
                        .map(annotation -> annotation.getRawType().getPackageName())
                        .anyMatch(HttpExchange.class.getPackageName()::equals))
                .forEach(method -> DeclaredClients.requireInAContract(method.reflect()));
    }

    @ArchTest
    static final ArchRule timeComesFromAClock = noClasses()
            .should()
            .callMethod(Instant.class, "now")
            .orShould()
            .callMethod(LocalDate.class, "now")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(Thread.class, "sleep", long.class);

    /// Requires circuit breakers to come from the registry, because only those have metrics and raise an alert
    /// when they open.
    @ArchTest
    static final ArchRule circuitBreakersComeFromTheRegistry = noClasses()
            .should()
            .callMethodWhere(target(owner(type(CircuitBreaker.class))).and(target(name("of"))));

    /// Forbids vague type names: use `BookingRefusal`, not `Refused`.
    @ArchTest
    static final ArchRule typeNamesAreSpecific = noClasses()
            .should(be(DescribedPredicate.<JavaClass>describe(
                    "called by a word that fits any type", type -> VAGUE_NAMES.contains(type.getSimpleName()))));

    /// Forbids `NOTIFY`, which serialises the commits of the whole PostgreSQL server.
    @ArchTest
    static void noSqlUsesNotify(JavaClasses classes) {
        Notifications.requireNone();
    }

    /// Requires SQL to use the `JdbcClient` and `JdbcBatches` beans, because only they flush deferred writes. Spring
    /// Authorization Server needs a template for its own tables.
    @ArchTest
    static final ArchRule sqlFlushesDeferredWrites = noClasses()
            .that()
            .doNotHaveSimpleName("AuthorizationServerConfiguration")
            .should()
            .dependOnClassesThat(assignableTo(JdbcOperations.class)
                    .or(assignableTo(NamedParameterJdbcOperations.class))
                    .or(assignableTo(DataSource.class)))
            .orShould()
            .callMethodWhere(target(owner(type(JdbcClient.class))).and(target(name("create"))));

    @ArchTest
    static void noViewOrFunctionUsesADeferredTable(JavaClasses classes) {
        DeferredTables.requireNoIndirectUse();
    }

    private static DescribedPredicate<JavaClass> areTheRootOfALayeredCapability() {
        return DescribedPredicate.describe(
                "are the root of a capability that has adapters",
                javaClass -> javaClass.getPackage().getSubpackages().stream()
                        .anyMatch(inner -> inner.getRelativeName().equals("adapter")));
    }
}
