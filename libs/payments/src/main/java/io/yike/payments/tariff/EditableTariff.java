package io.yike.payments.tariff;

import io.yike.kit.http.EntityTag;
import io.yike.kit.id.Ids;
import io.yike.kit.loop.Activity;
import io.yike.kit.loop.Loop;
import io.yike.kit.page.Cursor;
import io.yike.kit.page.Page;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A service's tariff: its settings until an operator saves terms, then the terms saved last.
///
/// Each instance polls for changes in the background, so pricing an order costs no SQL statement.
public final class EditableTariff<T> extends Loop {

    private static final Logger log = LoggerFactory.getLogger(EditableTariff.class);
    private static final Duration POLL_EVERY = Duration.ofSeconds(1);

    private final Settings<T> settings;
    private final TariffChanges<T> changes;
    private final Ids ids;
    private final Clock clock;
    private volatile Tariff<T> cached;

    /// The tariff from the service's configuration.
    ///
    /// @param key the prefix of its settings, for log messages
    /// @param currency the city's currency
    public record Settings<T>(String key, String currency, T terms) {}

    /// Reads the tariff, and logs a warning if the settings or a saved tariff have no effect.
    public EditableTariff(Settings<T> settings, TariffChanges<T> changes, Ids ids, Clock clock, Activity activity) {
        super("tariff");
        this.settings = settings;
        this.changes = changes;
        this.ids = ids;
        this.clock = clock;
        skipIdleRounds(activity.ignoringLocalChanges(Optional::empty));
        Tariff<T> first = tariffOf(changes.findLatest().orElse(null), settings);
        this.cached = first;
        if (first.settingsChanged()) {
            log.warn(
                    "The settings {} were changed after an operator saved this tariff. The saved tariff applies: {}."
                            + " To change it, use the operator's Tariffs page.",
                    settings.key(),
                    first.terms());
        } else if (first.saved() == null && first.version() > 0) {
            log.warn(
                    "The saved tariff is not in {}, so the settings {} apply. Review it on the operator's Tariffs page.",
                    settings.currency(),
                    settings.key());
        }
    }

    /// The terms for a new quote, order or offer. A change on another instance arrives within about a second.
    public T terms() {
        return cached.terms();
    }

    /// The tariff as the database has it now.
    public Tariff<T> read() {
        return remember(tariffOf(changes.findLatest().orElse(null), settings));
    }

    /// Caches the tariff if it is newer, so that a slow poll cannot replace a change that was saved meanwhile.
    private synchronized Tariff<T> remember(Tariff<T> stored) {
        if (stored.version() > cached.version()) {
            cached = stored;
        }
        return cached;
    }

    /// Saves the terms. Saving what is already saved changes nothing, so a request can be retried.
    ///
    /// @param ifMatch the version that the operator edited
    /// @throws ProblemException 422 `currency_mismatch`, or 412 `stale` if the tariff has changed since
    public Tariff<T> save(T terms, String currency, String ifMatch, String changedBy) {
        if (!currency.equals(settings.currency())) {
            throw new ProblemException(Problem.unprocessable(
                    "currency_mismatch",
                    "The city uses another currency",
                    new FieldProblem("currency", "currency_mismatch", "must be " + settings.currency())));
        }
        Tariff<T> before = read();
        if (isSaved(terms, before)) {
            return before;
        }
        var change = new TariffChange<>(
                before.version() + 1,
                ids.next(),
                currency,
                before.terms(),
                terms,
                settings.terms(),
                changedBy,
                clock.instant());
        boolean isAdded = EntityTag.matches(ifMatch, before.version()) && changes.add(change);
        Tariff<T> latest = read();
        if (isAdded) {
            return tariffOf(change, settings);
        }
        if (isSaved(terms, latest)) {
            return latest;
        }
        throw new ProblemException(Problem.stale("tariff"));
    }

    /// A page of the audit log, newest first.
    public Page<TariffChange<T>> changes(@Nullable String cursor, @Nullable Integer limit) {
        return Page.of(
                limit,
                fetchLimit -> changes.list(Page.after(cursor), fetchLimit),
                change -> new Cursor(change.changedAt(), change.id()));
    }

    @Override
    protected Duration round() {
        read();
        return POLL_EVERY;
    }

    /// Whether saving these terms would change nothing. After the settings were edited, saving the same terms does
    /// count as a change, because it ends the warning.
    private static <T> boolean isSaved(T terms, Tariff<T> tariff) {
        return tariff.saved() != null && !tariff.settingsChanged() && terms.equals(tariff.terms());
    }

    private static <T> Tariff<T> tariffOf(@Nullable TariffChange<T> latest, Settings<T> settings) {
        if (latest == null) {
            return new Tariff<>(settings.terms(), 0, null, false);
        }
        if (!latest.currency().equals(settings.currency())) {
            return new Tariff<>(settings.terms(), latest.version(), null, false);
        }
        boolean settingsChanged =
                !settings.terms().equals(latest.settings()) && !settings.terms().equals(latest.after());
        return new Tariff<>(latest.after(), latest.version(), latest, settingsChanged);
    }
}
