package io.yike.drills.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class ServiceSchemaTest {

    @Test
    void showsTablesAfterAllMigrationsOfTheServiceAndItsLibraries() throws Exception {
        var tables = new ServiceSchema(Path.of("../.."), "booking-service").describeTables();

        assertThat(tables).containsKeys("outbox_event", "ledger_entry").doesNotContainKey("tariff_change");
        assertThat(tables.get("booking"))
                .containsSubsequence(
                        "id uuid NOT NULL",
                        "refund_hours integer[] NOT NULL DEFAULT '{}'",
                        "PRIMARY KEY (id)",
                        "CREATE INDEX");
    }
}
