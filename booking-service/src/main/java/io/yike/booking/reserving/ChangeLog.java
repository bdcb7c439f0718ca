package io.yike.booking.reserving;

import io.yike.kit.deadline.Deadlines;
import io.yike.kit.deadline.Recurring;
import io.yike.kit.jdbc.BatchedDelete;
import io.yike.kit.jdbc.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Finds the bookings and resources that have changed, in a log that the database's triggers write.
///
/// A revision is a PostgreSQL snapshot. The changes since then are those of the transactions that were running or had
/// not begun. So a late commit is not missed, and a long transaction holds back no other.
@Repository
public class ChangeLog {

    /// The most bookings, and the most resources, that are returned. Loading the lists again costs little more.
    private static final int MAX_CHANGES = 1_000;

    private static final Duration REVISION_LIFETIME = Duration.ofHours(1);

    private final JdbcClient jdbc;

    ChangeLog(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// What has changed at a facility.
    ///
    /// @param revision where the next read continues
    /// @param isComplete false if the changes are unknown or too many; the lists are then empty
    public record Changes(String revision, boolean isComplete, List<UUID> bookingIds, List<UUID> resourceIds) {}

    /// Every transaction with an id below `next` had ended at the time, except those in `running`.
    private record Revision(long epochSecond, long next, List<Long> running) {

        private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");
        private static final Revision UNKNOWN = new Revision(0, Long.MAX_VALUE, List.of());

        static Revision parse(@Nullable String text) {
            List<String> parts = text == null ? List.of() : List.of(text.split("-", -1));
            if (parts.size() < 2 || !parts.stream().allMatch(NUMBER.asMatchPredicate())) {
                return UNKNOWN;
            }
            List<Long> numbers = parts.stream().map(Long::valueOf).toList();
            return new Revision(numbers.get(0), numbers.get(1), numbers.subList(2, numbers.size()));
        }

        long oldest() {
            return running.stream().reduce(next, Math::min);
        }
    }

    /// Returns the changes that were committed after the revision. A restored database has other transaction ids, so a
    /// revision from before the server's start is unknown, and entries with ids that lie ahead are ignored.
    public Changes since(UUID facilityId, @Nullable String revision) {
        Revision since = Revision.parse(revision);
        return jdbc.sql("""
                        with present as (
                            select pg_snapshot_xmax(pg_current_snapshot()) as next,
                                array(select pg_snapshot_xip(pg_current_snapshot())) as running),
                        changed as materialized (
                            select distinct subject from change_log
                            where xid >= :oldest::text::xid8 and xid < (select next from present)
                                and (xid >= :next::text::xid8 or xid = any(:running::text[]::xid8[])))
                        select floor(extract(epoch from now())) || '-' || array_to_string(next || running, '-') as revision,
                            :next::text::xid8 <= next and :epochSecond >= floor(extract(epoch from
                                greatest(now() - make_interval(secs => :lifetime), pg_postmaster_start_time()))) as is_known,
                            array(select subject from changed
                                where (select facility_id from booking where id = subject) = :facilityId
                                limit :limit) as bookings,
                            array(select subject from changed
                                where (select facility_id from resource where id = subject) = :facilityId
                                limit :limit) as resources
                        from present
                        """)
                .param("facilityId", facilityId)
                .param("epochSecond", since.epochSecond())
                .param("oldest", since.oldest())
                .param("next", since.next())
                .param("running", since.running().toArray(Long[]::new))
                .param("lifetime", REVISION_LIFETIME.toSeconds())
                .param("limit", MAX_CHANGES + 1)
                .query(Row.to(row -> {
                    List<UUID> bookings = row.uuids("bookings");
                    List<UUID> resources = row.uuids("resources");
                    return row.flag("is_known") && bookings.size() <= MAX_CHANGES && resources.size() <= MAX_CHANGES
                            ? new Changes(row.text("revision"), true, bookings, resources)
                            : new Changes(row.text("revision"), false, List.of(), List.of());
                }))
                .single();
    }

    @Bean
    static Recurring deleteOldChanges(ChangeLog log) {
        return Deadlines.every(REVISION_LIFETIME, "delete-old-changes", _ -> log.deleteOld());
    }

    /// Entries outlive revisions, because an entry is written some time before its transaction commits.
    void deleteOld() {
        Instant databaseTime = jdbc.sql("select now()")
                .query(Row.to(row -> row.instant("now")))
                .single();
        BatchedDelete.olderThan(jdbc, "change_log", "at", databaseTime.minus(REVISION_LIFETIME.multipliedBy(2)));
    }
}
