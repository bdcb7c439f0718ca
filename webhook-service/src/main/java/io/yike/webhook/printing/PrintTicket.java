package io.yike.webhook.printing;

import io.yike.kit.loop.Backoff;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.messages.PrinterCallFailed;
import io.yike.messages.YilianyunClient;
import io.yike.messages.YilianyunClient.JobStatus;
import io.yike.messages.YilianyunClient.QueuedJob;
import io.yike.webhook.notifications.MessageTexts;
import io.yike.webhook.notifications.QueueMessages;
import io.yike.webhook.printing.PrintJob.JobState;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;

/// Runs one step of a print job, outside any transaction: it sends the ticket, checks whether it has printed, or
/// withdraws it from the provider's queue once it is outdated. If its order has only changed, it is written again.
///
/// Each step reads the order again and compares a digest of the text. The sequence of events therefore does not matter,
/// and no kind of change needs an event of its own.
@Component
class PrintTicket {

    private static final Logger log = LoggerFactory.getLogger(PrintTicket.class);

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration FIRST_CHECK_AFTER = Duration.ofSeconds(3);
    private static final Duration POLL_EVERY = Duration.ofSeconds(15);

    /// How long a test page waits for the voices, one of which it plays.
    private static final Duration AWAIT_VOICES_FOR = Duration.ofSeconds(12);

    /// How long the withdrawal of an expired ticket is retried.
    private static final Duration WITHDRAW_FOR = Duration.ofHours(12);

    private final Printers printers;
    private final PrintJobs jobs;
    private final PrinterVoices voices;
    private final TicketSources sources;
    private final ObjectProvider<YilianyunClient> provider;
    private final MessageTexts texts;
    private final QueueMessages messages;
    private final Clock clock;

    PrintTicket(
            Printers printers,
            PrintJobs jobs,
            PrinterVoices voices,
            TicketSources sources,
            ObjectProvider<YilianyunClient> provider,
            MessageTexts texts,
            QueueMessages messages,
            Clock clock) {
        this.printers = printers;
        this.jobs = jobs;
        this.voices = voices;
        this.sources = sources;
        this.provider = provider;
        this.texts = texts;
        this.messages = messages;
        this.clock = clock;
    }

    void step(PrintJob job) {
        printers.find(job.storeId()).ifPresent(printer -> {
            try {
                advance(job, printer);
            } catch (PrinterCallFailed failure) {
                log.warn("A request to Yilianyun for ticket {} failed; retrying: {}", job.id(), failure.getMessage());
                retry(job, printer, () -> PrinterProblem.of(failure));
            } catch (ServiceUnavailable | HttpClientErrorException failure) {
                log.warn("Reading the order of ticket {} failed; retrying: {}", job.id(), failure.toString());
                retry(job, printer, () -> PrinterProblem.UNKNOWN);
            }
        });
    }

    private void advance(PrintJob job, Printer printer) throws PrinterCallFailed {
        Optional<QueuedJob> queued = findAtProvider(job, printer);
        JobStatus status = queued.map(QueuedJob::status).orElse(JobStatus.WAITING);
        if (status == JobStatus.PRINTED) {
            printers.recordPrinted(printer, clock.instant());
            jobs.end(job, JobState.PRINTED);
            return;
        }
        UUID orderId = job.orderId();
        boolean hasExpired = !clock.instant().isBefore(job.endsAt());
        StoreOrder order = orderId == null || hasExpired ? null : sources.order(job.storeId(), orderId);
        if (hasExpired || (order != null && !order.needs(job.kind()))) {
            if (queued.isPresent() && status == JobStatus.WAITING) {
                withdraw(queued.get(), printer);
            }
            jobs.end(job, JobState.DROPPED);
        } else if (queued.isPresent() && order != null && isOutdated(job, printer, order)) {
            // It is already cancelled if a step died here.
            if (status == JobStatus.WAITING) {
                provider.getObject().cancel(printer.machineCode(), queued.get().id());
            }
            jobs.rewrite(job);
            jobs.retry(job, job.state(), clock.instant());
        } else if (status == JobStatus.CANCELLED) {
            jobs.end(job, JobState.DROPPED);
        } else if (queued.isEmpty() && awaitsVoices(job)) {
            jobs.retry(job, job.state(), clock.instant().plus(FIRST_PAUSE));
        } else if (queued.isEmpty() && send(job, printer, order)) {
            jobs.retry(job, job.state(), clock.instant().plus(FIRST_CHECK_AFTER));
        } else {
            retry(job, printer, () -> diagnose(printer));
        }
    }

    /// Whether the order has changed in a way that the ticket shows.
    private boolean isOutdated(PrintJob job, Printer printer, StoreOrder order) {
        return job.textDigest() != null
                && write(job, order, new TicketText(texts, printer))
                        .filter(text -> !job.digestOf(text).equals(job.textDigest()))
                        .isPresent();
    }

    private boolean awaitsVoices(PrintJob job) {
        return job.kind() == TicketKind.TEST
                && clock.instant().isBefore(job.createdAt().plus(AWAIT_VOICES_FOR))
                && voices.areBeingSet(job.storeId());
    }

    /// The provider's list also has a ticket whose response was lost.
    private Optional<QueuedJob> findAtProvider(PrintJob job, Printer printer) throws PrinterCallFailed {
        if (!printer.machineCode().equals(job.sentTo())) {
            return Optional.empty();
        }
        return provider.getObject()
                .findJob(printer.machineCode(), job.originId(printer))
                .or(() -> Optional.ofNullable(job.providerId()).map(id -> new QueuedJob(id, JobStatus.WAITING)));
    }

    /// Returns false if the ticket must wait for its bag code.
    private boolean send(PrintJob job, Printer printer, @Nullable StoreOrder order) throws PrinterCallFailed {
        var text = new TicketText(texts, printer);
        Optional<String> content = order == null
                ? Optional.of(text.testPage(sources.store(job.storeId()), clock.instant()))
                : write(job, order, text);
        if (content.isPresent()
                && jobs.beginSending(job, printer, order == null ? null : order.number(), content.get())) {
            jobs.recordSent(
                    job, provider.getObject().print(printer.machineCode(), job.originId(printer), content.get()));
        }
        return content.isPresent();
    }

    private Optional<String> write(PrintJob job, StoreOrder order, TicketText text) {
        return switch (job.kind()) {
            case OFFERED -> Optional.of(text.offer(order.offer()));
            case CANCELLED -> Optional.of(text.cancellation(order));
            case CHANGED_TO_PICKUP -> Optional.of(text.changeToPickup(order));
            case ACCEPTED, COPY ->
                sources.findDetails(Objects.requireNonNull(job.orderId()), order)
                        .map(details -> text.bag(order, details, job.kind() == TicketKind.COPY));
            case TEST -> throw new IllegalArgumentException("A test page has no order");
        };
    }

    /// An offer can expire before its ticket is late, so this also checks the printer.
    private void withdraw(QueuedJob queued, Printer printer) throws PrinterCallFailed {
        provider.getObject().cancel(printer.machineCode(), queued.id());
        PrinterProblem problem = diagnose(printer);
        if (!problem.equals(PrinterProblem.UNKNOWN)) {
            printers.recordProblem(printer, problem);
        }
    }

    /// Schedules the next step, and reports a ticket that is late.
    private void retry(PrintJob job, Printer printer, Supplier<PrinterProblem> problem) {
        Instant now = clock.instant();
        Instant next = now.plus(Backoff.after(job.leases(), FIRST_PAUSE, POLL_EVERY));
        if (now.isAfter(job.endsAt().plus(WITHDRAW_FOR))) {
            jobs.end(job, JobState.DROPPED);
        } else if (now.isBefore(job.lateAt())) {
            jobs.retry(job, JobState.WAITING, next.isBefore(job.lateAt()) ? next : job.lateAt());
        } else if (now.isAfter(job.endsAt())) {
            // Only the withdrawal is left, and its failure says nothing about new tickets.
            jobs.retry(job, job.state(), next);
        } else {
            printers.recordProblem(printer, problem.get());
            if (job.state() == JobState.WAITING && job.kind().isAutomatic()) {
                messages.warnOfUnprintedTicket(job.id(), job.storeId(), Objects.requireNonNull(job.orderId()), now);
            }
            jobs.retry(job, JobState.LATE, next);
        }
    }

    private PrinterProblem diagnose(Printer printer) {
        try {
            return PrinterProblem.of(provider.getObject().status(printer.machineCode()));
        } catch (PrinterCallFailed failure) {
            return PrinterProblem.of(failure);
        }
    }
}
