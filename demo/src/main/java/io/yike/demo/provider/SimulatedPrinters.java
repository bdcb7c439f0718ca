package io.yike.demo.provider;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The simulated cloud printers and their tickets. Like a real one, a printer without paper or a connection keeps its
/// tickets waiting, and prints them when it works again.
final class SimulatedPrinters implements AutoCloseable {

    private static final int MAX_TICKETS_PER_PRINTER = 1000;

    /// The condition of a printer, with the provider's code.
    enum Condition {
        ONLINE(1),
        OUT_OF_PAPER(2),
        OFFLINE(0);

        final int code;

        Condition(int code) {
            this.code = code;
        }
    }

    /// The status of a ticket, with the provider's code.
    enum Status {
        WAITING(0),
        PRINTED(1),
        CANCELLED(2);

        final int code;

        Status(int code) {
            this.code = code;
        }
    }

    /// A printer.
    ///
    /// @param voices the words of each voice, by its number
    record Machine(String code, boolean added, Condition condition, Map<String, String> voices) {}

    record Ticket(long id, String machineCode, String originId, String content, Instant receivedAt, Status status) {}

    private final Map<String, Machine> machines = new TreeMap<>();
    private final Map<String, SequencedMap<Long, Ticket>> tickets = new HashMap<>();
    private final EffectFile<Machine> machineFile;
    private final EffectFile<Ticket> ticketFile;

    /// The provider's ids need 64 bits, so a client that reads them as floating-point numbers fails here too.
    private long lastId = 1L << 60;

    SimulatedPrinters(Path folder) throws IOException {
        this.machineFile = EffectFile.open(
                folder.resolve("printers"), Machine.class, machine -> machines.put(machine.code(), machine));
        this.ticketFile = EffectFile.open(folder.resolve("tickets"), Ticket.class, this::remember);
    }

    synchronized List<Machine> listAdded() {
        return machines.values().stream().filter(Machine::added).toList();
    }

    synchronized Machine machine(String code) {
        return machines.getOrDefault(code, new Machine(code, false, Condition.ONLINE, Map.of()));
    }

    synchronized void setAdded(String code, boolean added) {
        save(new Machine(code, added, machine(code).condition(), machine(code).voices()));
    }

    synchronized void setVoice(String code, String number, String words) {
        var voices = new TreeMap<>(machine(code).voices());
        voices.put(number, words);
        save(new Machine(code, machine(code).added(), machine(code).condition(), voices));
    }

    synchronized void setCondition(String code, Condition condition) {
        save(new Machine(code, machine(code).added(), condition, machine(code).voices()));
        if (condition == Condition.ONLINE) {
            endWaiting(code, _ -> true, Status.PRINTED);
        }
    }

    /// Lists the printer's tickets, the newest first.
    synchronized List<Ticket> ticketsOf(String code) {
        return List.copyOf(tickets.getOrDefault(code, new LinkedHashMap<>())
                .sequencedValues()
                .reversed());
    }

    synchronized Ticket print(String code, String originId, String content, Instant now) {
        Status status = machine(code).condition() == Condition.ONLINE ? Status.PRINTED : Status.WAITING;
        var ticket = new Ticket(lastId + 1, code, originId, content, now, status);
        save(ticket);
        return ticket;
    }

    /// Prints or cancels some waiting tickets. Returns false if there were none.
    synchronized boolean endWaiting(String code, Predicate<Ticket> which, Status status) {
        List<Ticket> waiting = ticketsOf(code).stream()
                .filter(ticket -> ticket.status() == Status.WAITING)
                .filter(which)
                .toList();
        waiting.forEach(ticket ->
                save(new Ticket(ticket.id(), code, ticket.originId(), ticket.content(), ticket.receivedAt(), status)));
        return !waiting.isEmpty();
    }

    @Override
    public synchronized void close() throws IOException {
        machineFile.close();
        ticketFile.close();
    }

    private void save(Machine machine) {
        append(machineFile, machine);
        machines.put(machine.code(), machine);
    }

    private void save(Ticket ticket) {
        append(ticketFile, ticket);
        remember(ticket);
    }

    private void remember(Ticket ticket) {
        var ofMachine = tickets.computeIfAbsent(ticket.machineCode(), _ -> new LinkedHashMap<>());
        ofMachine.put(ticket.id(), ticket);
        if (ofMachine.size() > MAX_TICKETS_PER_PRINTER) {
            ofMachine.pollFirstEntry();
        }
        lastId = Math.max(lastId, ticket.id());
    }

    private static <T> void append(EffectFile<T> file, T effect) {
        try {
            file.append(effect);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
