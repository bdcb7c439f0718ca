package io.yike.webhook.printing;

import io.yike.contracts.webhook.api.PrintersApi;
import io.yike.contracts.webhook.model.NewPrinterTicketJson;
import io.yike.contracts.webhook.model.PrinterTicketJson;
import io.yike.contracts.webhook.model.StorePrinterEditJson;
import io.yike.contracts.webhook.model.StorePrinterJson;
import io.yike.kit.problem.FieldProblem;
import io.yike.kit.problem.Problem;
import io.yike.kit.problem.ProblemException;
import io.yike.kit.problem.ServiceUnavailable;
import io.yike.kit.security.Caller;
import io.yike.kit.security.CurrentCaller;
import io.yike.kit.security.Role;
import io.yike.kit.wire.WireValues;
import io.yike.messages.PrinterCallFailed;
import io.yike.webhook.notifications.MessageTexts;
import io.yike.webhook.publishing.PartyAccess;
import io.yike.webhook.publishing.StoreChains;
import io.yike.webhook.publishing.domain.Party;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PrintersController implements PrintersApi {

    private static final int LISTED_TICKETS = 20;

    private final Printers printers;
    private final PrintJobs jobs;
    private final ConnectPrinter connectPrinter;
    private final QueueTickets queue;
    private final TicketSources sources;
    private final StoreChains storeChains;
    private final MessageTexts texts;
    private final CurrentCaller currentCaller;

    PrintersController(
            Printers printers,
            PrintJobs jobs,
            ConnectPrinter connectPrinter,
            QueueTickets queue,
            TicketSources sources,
            StoreChains storeChains,
            MessageTexts texts,
            CurrentCaller currentCaller) {
        this.printers = printers;
        this.jobs = jobs;
        this.connectPrinter = connectPrinter;
        this.queue = queue;
        this.sources = sources;
        this.storeChains = storeChains;
        this.texts = texts;
        this.currentCaller = currentCaller;
    }

    @Override
    public ResponseEntity<StorePrinterJson> getPrinter(UUID storeId) {
        requireOwn(storeId);
        return ResponseEntity.ok(printers.find(storeId)
                .map(this::withTickets)
                .orElseGet(() -> new StorePrinterJson(queue.isAvailable(), List.of())));
    }

    @Override
    public ResponseEntity<StorePrinterJson> setPrinter(UUID storeId, StorePrinterEditJson edit) {
        requireOwn(storeId);
        if (!queue.isAvailable()) {
            throw new ProblemException(
                    Problem.conflict("printers_not_configured", "The city has no account for cloud printers"));
        }
        if (sources.store(storeId).isMissingNode()) {
            throw new ProblemException(Problem.notFound());
        }
        String language = Objects.requireNonNullElseGet(edit.getLanguage(), texts::firstLanguage);
        var printer = new Printer(storeId, edit.getMachineCode(), edit.getPaperWidth(), language, null, null);
        try {
            return switch (connectPrinter.connect(printer, edit.getKey())) {
                case CONNECTED -> getPrinter(storeId);
                case KEY_MISSING -> throw refused("A new printer needs its key.");
                case TAKEN ->
                    throw new ProblemException(Problem.conflict("printer_taken", "Another store uses this printer"));
            };
        } catch (PrinterCallFailed failure) {
            throw failure.isRefusal()
                    ? refused(String.valueOf(failure.getMessage()))
                    : new ServiceUnavailable("Yilianyun", failure);
        }
    }

    @Override
    public ResponseEntity<Void> removePrinter(UUID storeId) {
        requireOwn(storeId);
        connectPrinter.disconnect(storeId);
        return ResponseEntity.noContent().build();
    }

    @Override
    public ResponseEntity<PrinterTicketJson> printTicket(UUID storeId, NewPrinterTicketJson request) {
        requireOwn(storeId);
        UUID orderId = request.getOrderId();
        if (orderId != null && !mayCopy(storeId, sources.order(storeId, orderId))) {
            throw new ProblemException(Problem.notFound());
        }
        return queue.request(storeId, orderId)
                .map(job -> ResponseEntity.accepted().body(wire(job)))
                .orElseThrow(
                        () -> new ProblemException(Problem.conflict("no_printer", "The store has no cloud printer")));
    }

    /// Of the former owner's orders, a store gets only those whose bags it still has to hand over.
    private boolean mayCopy(UUID storeId, StoreOrder order) {
        return order.needs(TicketKind.COPY)
                && (order.isBagInStore()
                        || storeChains
                                .findHandover(storeId)
                                .map(order::wasOfferedAfter)
                                .orElse(true));
    }

    private void requireOwn(UUID storeId) {
        Caller caller = currentCaller.get();
        caller.require(Role.STORE, Role.OPERATOR);
        if (!PartyAccess.mayRead(caller, Party.store(storeId))) {
            throw new ProblemException(Problem.notFound());
        }
    }

    private StorePrinterJson withTickets(Printer printer) {
        PrinterProblem problem = printer.problem();
        return new StorePrinterJson(
                        true,
                        jobs.listLatest(printer.storeId(), LISTED_TICKETS).stream()
                                .map(PrintersController::wire)
                                .toList())
                .machineCode(printer.machineCode())
                .paperWidth(printer.paperWidth())
                .language(printer.language())
                .problem(
                        problem == null
                                ? null
                                : StorePrinterJson.ProblemEnum.fromValue(WireValues.wireValue(problem.cause())))
                .problemDetail(problem == null ? null : problem.detail())
                .lastPrintedAt(WireValues.timeOrNull(printer.lastPrintedAt()));
    }

    private static PrinterTicketJson wire(PrintJob job) {
        return new PrinterTicketJson(
                        job.id(),
                        PrinterTicketJson.KindEnum.fromValue(WireValues.wireValue(job.kind())),
                        PrinterTicketJson.StateEnum.fromValue(WireValues.wireValue(job.state())))
                .orderId(job.orderId())
                .number(job.number());
    }

    private static ProblemException refused(String reason) {
        return new ProblemException(Problem.unprocessable(
                        "printer_refused", "The printer was refused", new FieldProblem("key", "printer_refused", null))
                .withDetail(reason));
    }
}
