package io.yike.kit.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.yike.kit.SampleTest;
import io.yike.kit.jdbc.Row;
import io.yike.kit.loop.Activity;
import io.yike.kit.loop.IdleCheck;
import io.yike.kit.loop.Outage;
import io.yike.kit.testing.MutableClock;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests [DatabaseWatch] on a real database, with an unprivileged role. Only the failover drills promote real
/// standbys.
@SampleTest
@Tag("extended")
class DatabaseWatchTest {

    private static final String LOST = "yike.database.lost.commits";

    private final MeterRegistry meters = new SimpleMeterRegistry();

    @Autowired
    private DatabaseWatch inBackground;

    @Autowired
    private JdbcClient jdbc;

    @Autowired
    private TransactionTemplate transactions;

    @Autowired
    private Activity activity;

    @Autowired
    private MutableClock clock;

    @BeforeEach
    void stopTheServicesOwnWatch() {
        inBackground.stop();
        // Other tests call after_restore(), which records a gap.
        jdbc.sql("DELETE FROM database_gap").update();
    }

    @AfterEach
    void startItAgain() {
        jdbc.sql("DELETE FROM database_gap").update();
        inBackground.start();
    }

    @Test
    void reportsAMissingCommitOnEveryInstanceUntilTheRepair() {
        var watch = new DatabaseWatch(jdbc, transactions, meters, activity);
        watch.round();
        watch.round();
        assertThat(meters.get(LOST).gauge().value()).isZero();
        jdbc.sql("UPDATE database_status SET heartbeat = heartbeat - 1, seen_at = '2026-01-01T00:00Z'")
                .update();

        watch.round();

        assertThat(meters.get(LOST).gauge().value()).isOne();
        assertThat(afterAStart(LOST)).isOne();
        jdbc.sql("SELECT after_restore_gap()").query().listOfRows();
        assertThat(afterAStart(LOST)).isZero();
        assertThat(jdbc.sql("SELECT lost_from FROM database_gap")
                        .query(Row.to(row -> row.instant("lost_from")))
                        .list())
                .containsExactly(Instant.parse("2026-01-01T00:00:00Z"));
    }

    @Test
    void noticesAnotherTimelineAtTheStartUnlessTheRepairCameFirst() {
        afterAStart(LOST);
        jdbc.sql("UPDATE database_status SET timeline = 'earlier'").update();
        jdbc.sql("SELECT after_restore_gap()").query().listOfRows();
        assertThat(afterAStart(LOST)).isZero();

        jdbc.sql("UPDATE database_status SET timeline = 'earlier'").update();
        assertThat(afterAStart(LOST)).isOne();
    }

    @Test
    void reportsTheRiskOfTheTestServerAndTheLatestBackup() {
        jdbc.sql("SELECT record_backup(to_timestamp(2000)), record_backup(to_timestamp(1000))")
                .query()
                .listOfRows();

        assertThat(afterAStart("yike.backup.last.success.timestamp")).isEqualTo(2000);
        assertThat(afterAStart("yike.database.commits.at.risk")).isOne();
        assertThat(jdbc.sql("SELECT commit_risk()").query(String.class).single())
                .isEqualTo("fsync is off");
    }

    @Test
    void stopsTheSkippingOfPollsWhileAnotherInstanceBeats() {
        var alone = new Activity(true, jdbc, clock);
        IdleCheck check = alone.untilChange();
        var watch = new DatabaseWatch(jdbc, transactions, meters, alone);
        watch.round();
        check.beginPoll();
        check.endPoll();
        watch.round();
        assertThat(check.isChanged()).isFalse();

        afterAStart(LOST);
        watch.round();
        check.beginPoll();
        check.endPoll();

        assertThat(check.isChanged()).isTrue();
        assertThat(meters.get(LOST).gauge().value()).isZero();
    }

    @Test
    void stopsTheSkippingOfPollsAfterAFailedHeartbeat() {
        var alone = new Activity(true, jdbc, clock);
        IdleCheck check = alone.untilChange();
        check.beginPoll();
        check.endPoll();
        var closed = new HikariDataSource();
        closed.close();

        assertThatThrownBy(new DatabaseWatch(JdbcClient.create(closed), transactions, meters, alone)::round)
                .matches(Outage::is);

        assertThat(check.isChanged()).isTrue();
    }

    private double afterAStart(String gauge) {
        var ofNewInstance = new SimpleMeterRegistry();
        new DatabaseWatch(jdbc, transactions, ofNewInstance, activity).round();
        return ofNewInstance.get(gauge).gauge().value();
    }
}
