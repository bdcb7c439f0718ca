package io.yike.webhook.publishing;

import io.yike.kit.jdbc.Row;
import io.yike.kit.signal.Signals;
import io.yike.webhook.publishing.EventLog.SequencedEvent;
import io.yike.webhook.publishing.domain.Party;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Wakes the long polls of the parties that new events concern, whichever instance published them.
@Component
public class LongPolls implements SequenceEvents.Listener {

    /// After more new events than this, all long polls are woken instead of listing the parties.
    private static final int MAX_EVENTS = 10_000;

    private final Signals<Party> signals = new Signals<>();
    private final JdbcClient jdbc;

    /// The last position whose parties were woken; negative before the first poll.
    private long head = -1;

    LongPolls(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /// Returns the party's change counter for [#await]. Call it before reading the party's events, so that none is
    /// missed.
    public long changeCount(Party party) {
        return signals.seen(party);
    }

    /// Blocks until the party may have an event after `seen`, or the timeout elapses.
    ///
    /// @return false if the service is shutting down
    public boolean await(Party party, long seen, Duration timeout) throws InterruptedException {
        return signals.await(party, seen, timeout);
    }

    @Override
    public void onSequenced(List<SequencedEvent> events, Instant now) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                advanceOver(events);
            }
        });
    }

    /// Wakes the parties of this instance's events without a query, unless another instance's events lie before them.
    private synchronized void advanceOver(List<SequencedEvent> events) {
        if (events.getFirst().position() == head + 1) {
            events.stream()
                    .flatMap(event -> event.parties().stream())
                    .distinct()
                    .forEach(signals::changed);
            head = events.getLast().position();
        }
    }

    /// Wakes the parties of the events up to this position, which is committed.
    synchronized void advanceTo(long position) {
        if (head < 0 || position < head || position - head > MAX_EVENTS) {
            signals.anyChanged();
        } else if (position > head) {
            jdbc.sql("""
                            select distinct unnest(parties) as party from published_event
                            where position > :after and position <= :last
                            """)
                    .param("after", head)
                    .param("last", position)
                    .query(Row.to(row -> Party.parse(row.text("party"))))
                    .list()
                    .forEach(signals::changed);
        }
        head = position;
    }

    @EventListener(ContextClosedEvent.class)
    void close() {
        signals.close();
    }
}
