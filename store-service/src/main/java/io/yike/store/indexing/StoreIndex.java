package io.yike.store.indexing;

import io.yike.kit.signal.Signals;
import io.yike.store.indexing.ChangeLog.Change;
import io.yike.store.indexing.ChangeLog.Changes;
import io.yike.store.indexing.ChangeLog.Revision;
import io.yike.store.ranking.Candidate;
import io.yike.store.ranking.Outlet;
import io.yike.store.ranking.Ranking;
import io.yike.store.ranking.StoreMap;
import io.yike.store.ranking.Wanted;
import io.yike.store.registering.domain.Store;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/// This instance's stores and shelves in memory. It may lag behind the database by some milliseconds (a
/// second where another instance made the change), so it proposes, and the reservation in the database
/// decides.
@Service
public class StoreIndex {

    private static final Logger log = LoggerFactory.getLogger(StoreIndex.class);

    /// The log is kept for an hour.
    private static final Duration READ_ANEW_AFTER = Duration.ofMinutes(30);

    private static final Duration CATCH_UP_EVERY = Duration.ofMinutes(1);

    private final ChangeLog changeLog;
    private final Ranking ranking;
    private final Signals<UUID> offersOfStores;
    private final Clock clock;
    private final TransactionTemplate connection;

    private volatile StoreMap map = emptyMap();
    private @Nullable Revision revision;
    private Instant followedAt = Instant.EPOCH;

    /// How many looks were begun, and the last one that came to its end.
    private final AtomicLong begun = new AtomicLong();

    private long ended;

    /// How many looks found something new.
    private final AtomicLong news = new AtomicLong();

    StoreIndex(
            ChangeLog changeLog,
            Ranking ranking,
            Signals<UUID> offersOfStores,
            Clock clock,
            PlatformTransactionManager transactions) {
        this.changeLog = changeLog;
        this.ranking = ranking;
        this.offersOfStores = offersOfStores;
        this.clock = clock;
        this.connection = new TransactionTemplate(transactions);
    }

    /// The other half of the memory is for the work.
    private static StoreMap emptyMap() {
        return new StoreMap(Runtime.getRuntime().maxMemory() / 2);
    }

    public StoreMap map() {
        return map;
    }

    /// Returns the store with all items that were committed before the call, on any instance. A store
    /// that waits for confirmation is not in the index, and a full index lacks items, so these are read
    /// from the database.
    public Outlet currentOutlet(Store store) {
        catchUp();
        return map.find(store.id()).filter(_ -> map.room() > 0).orElseGet(() -> {
            StoreMap own = new StoreMap(Runtime.getRuntime().maxMemory() / 16);
            own.put(store, 0);
            changeLog.readItems(store.id(), own);
            return own.find(store.id()).orElseThrow();
        });
    }

    /// How many items a store may have, as far as there is memory for them.
    public long mostItems(UUID storeId) {
        long known = map.find(storeId).map(outlet -> outlet.shelf().size()).orElse(0);
        return known + map.room();
    }

    /// The stores for an order, best first. That none has everything is not said before all is known that
    /// was committed before the call.
    ///
    /// @param eligible how many are enough; the fewer, the quicker
    public List<Candidate> rank(Wanted wanted, int eligible) {
        return upToDate(() -> ranking.rank(wanted, map, eligible));
    }

    /// Like [#rank], with one store as the only candidate. The list is empty if that store is unknown.
    public List<Candidate> rankOnly(Wanted wanted, UUID storeId) {
        return upToDate(() -> map.find(storeId).map(outlet -> ranking.judge(wanted, outlet)).stream()
                .toList());
    }

    private List<Candidate> upToDate(Supplier<List<Candidate>> candidates) {
        long known = news.get();
        List<Candidate> ranked = candidates.get();
        if (ranked.stream().noneMatch(Candidate::isWhole)) {
            catchUp();
            if (news.get() != known) {
                return candidates.get();
            }
        }
        return ranked;
    }

    /// Loads everything that was committed before this call, and wakes the requests that wait for the offers
    /// of a changed store. Do not call it in a transaction that wrote stores, items or offers, because that
    /// may still roll back.
    ///
    /// It takes a connection before the index's lock. In the other order, threads that hold connections and
    /// wait for the lock would block routing until the pool's timeout.
    public void catchUp() {
        long before = begun.get();
        connection.executeWithoutResult(_ -> lookUnlessDoneSince(before));
    }

    /// Whether [#catchUp()] has anything to do. Needs no transaction, so an idle poll is one statement.
    boolean mayBeBehind() {
        Revision since;
        synchronized (this) {
            // Catching up now and then keeps the revision within the log's retention period.
            if (revision == null || followedAt.plus(CATCH_UP_EVERY).isBefore(clock.instant())) {
                return true;
            }
            since = revision;
        }
        Changes changes = changeLog.since(since);
        return !changes.named().isEmpty() || changes.revision().next() < since.next();
    }

    /// Of many who wait for the same, one looks: a look that was begun after the others had asked serves
    /// them too.
    private synchronized void lookUnlessDoneSince(long before) {
        if (ended <= before) {
            long look = begun.incrementAndGet();
            Instant now = clock.instant();
            if (revision == null || followedAt.plus(READ_ANEW_AFTER).isBefore(now)) {
                readAll();
            } else {
                follow(revision);
            }
            followedAt = now;
            ended = look;
        }
    }

    private void readAll() {
        StoreMap fresh = emptyMap();
        revision = changeLog.readAll(fresh);
        map = fresh;
        news.incrementAndGet();
        offersOfStores.anyChanged();
        log.info("Indexed {} stores", fresh.size());
        warnIfFull();
    }

    private void warnIfFull() {
        if (map.room() == 0) {
            log.warn("The index is out of memory, so further items are not offered to buyers. Raise -Xmx.");
        }
    }

    private void follow(Revision since) {
        Changes changes = changeLog.since(since);
        if (changes.revision().next() < since.next()) {
            // The database lost transactions, in a failover or a restore, and will use their ids again.
            readAll();
            return;
        }
        Set<Change> fresh = changes.named();
        if (!fresh.isEmpty()) {
            long room = map.room();
            changeLog.read(fresh, map);
            if (room > 0) {
                warnIfFull();
            }
            news.incrementAndGet();
            fresh.stream()
                    .filter(change -> !change.ofItems())
                    .map(Change::storeId)
                    .distinct()
                    .forEach(offersOfStores::changed);
        }
        revision = changes.revision();
    }
}
