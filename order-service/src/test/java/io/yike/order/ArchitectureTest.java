package io.yike.order;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import io.yike.kit.testing.ServiceArchitecture;

@AnalyzeClasses(packages = "io.yike.order", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchTests SHAPE = ArchTests.in(ServiceArchitecture.class);

    /// These packages plug in through `OrderOption`, `OrderListener` or another interface of `ordering`, or call it.
    @ArchTest
    static final ArchRule orderingImportsNoOptionalFeature = noClasses()
            .that()
            .resideInAPackage("io.yike.order.ordering..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.yike.order.adapter..",
                    "io.yike.order.corrections..",
                    "io.yike.order.coupons..",
                    "io.yike.order.invoicing..",
                    "io.yike.order.lockers..",
                    "io.yike.order.machines..",
                    "io.yike.order.pickup..",
                    "io.yike.order.programmes..",
                    "io.yike.order.rating..",
                    "io.yike.order.recipients..",
                    "io.yike.order.refunds..",
                    "io.yike.order.regulars..",
                    "io.yike.order.rounds..",
                    "io.yike.order.sandbox..",
                    "io.yike.order.takeback..");
}
