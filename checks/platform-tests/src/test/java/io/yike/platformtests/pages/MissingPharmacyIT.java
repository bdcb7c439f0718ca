package io.yike.platformtests.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.yike.cli.commands.Yike;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the scenario of `./yike city`: unfulfilled orders lead to a new outlet that fulfils them.
@EnabledIfSystemProperty(named = "yike.long", matches = "true")
@ExtendWith(RunningDemo.Resolver.class)
class MissingPharmacyIT {

    @Test
    void leadsToTheKioskThatServesMost(RunningDemo demo) {
        var data = demo.data().root().toString();

        assertThat(Yike.commandLine().execute("city", "--data", data)).isZero();
    }
}
