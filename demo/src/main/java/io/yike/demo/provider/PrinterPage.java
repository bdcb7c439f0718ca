package io.yike.demo.provider;

import io.yike.demo.provider.SimulatedPrinters.Condition;
import io.yike.demo.provider.SimulatedPrinters.Machine;
import io.yike.demo.provider.SimulatedPrinters.Status;
import io.yike.demo.provider.SimulatedPrinters.Ticket;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The page that shows what the simulated printers have printed and said. A visitor can take a printer's paper out.
final class PrinterPage {

    static final String PATH = "/printer";

    private static final int MAX_LISTED_TICKETS = 20;
    private static final Pattern VOICE = Pattern.compile("^<VN>(\\d)</VN>");

    private final SimulatedPrinters printers;

    PrinterPage(SimulatedPrinters printers) {
        this.printers = printers;
    }

    Response handle(Request request) {
        if (request.method().equals("POST")) {
            Machine machine = printers.machine(request.parameter("machine"));
            Arrays.stream(Condition.values())
                    .filter(condition -> machine.added() && condition.name().equals(request.parameter("condition")))
                    .forEach(condition -> printers.setCondition(machine.code(), condition));
            return Response.redirect(PATH);
        }
        var page = DemoPage.of(request);
        String howTo = page.text(
                "To connect a printer under a store’s Settings, enter any number of ten digits, and the key ",
                "在门店的“设置”里连接打印机时，终端号可填任意十位数字，密钥填 ");
        String machines = printers.listAdded().stream()
                .map(machine -> show(machine, page))
                .collect(Collectors.joining());
        return page.render(
                        200,
                        page.text("Cloud printer", "云打印机"),
                        "<p>%s<b>%s</b></p>%s".formatted(howTo, DemoAccounts.PRINTER_KEY, machines))
                .with("Refresh", "5");
    }

    private String show(Machine machine, DemoPage page) {
        List<Ticket> tickets = printers.ticketsOf(machine.code());
        long waiting = tickets.stream()
                .filter(ticket -> ticket.status() == Status.WAITING)
                .count();
        String condition = switch (machine.condition()) {
            case ONLINE -> page.text("Ready", "正常");
            case OUT_OF_PAPER -> page.text("Out of paper", "缺纸");
            case OFFLINE -> page.text("Offline", "离线");
        };
        String buttons = switch (machine.condition()) {
            case ONLINE ->
                button(Condition.OUT_OF_PAPER, page.text("Take the paper out", "取出打印纸"))
                        + button(Condition.OFFLINE, page.text("Unplug", "拔掉电源"));
            case OUT_OF_PAPER -> button(Condition.ONLINE, page.text("Put paper in", "装入打印纸"));
            case OFFLINE -> button(Condition.ONLINE, page.text("Plug in", "接通电源"));
        };
        return """
                <form class="card" method="post"><input type="hidden" name="machine" value="%1$s">
                <p><b>%1$s · %2$s</b><small>%3$s</small></p>%4$s</form>%5$s
                """.formatted(
                        machine.code(),
                        condition,
                        page.text("Waiting tickets: ", "待打印：") + waiting,
                        buttons,
                        tickets.stream()
                                .filter(ticket -> ticket.status() == Status.PRINTED)
                                .limit(MAX_LISTED_TICKETS)
                                .map(ticket -> paper(ticket, machine, page))
                                .collect(Collectors.joining()));
    }

    private static String button(Condition condition, String label) {
        return "<button name=\"condition\" value=\"%s\">%s</button>".formatted(condition, label);
    }

    private static String paper(Ticket ticket, Machine machine, DemoPage page) {
        Matcher voice = VOICE.matcher(ticket.content());
        String said = voice.find()
                ? page.text(" · Said: ", " · 播报：") + machine.voices().getOrDefault(String.valueOf(voice.group(1)), "")
                : "";
        String text = DemoPage.escape(voice.replaceFirst("")).replaceAll("&lt;FS2&gt;(.*?)&lt;/FS2&gt;", "<b>$1</b>");
        return "<div class=\"card\"><small>%s%s</small><pre>%s</pre></div>"
                .formatted(Trade.beijingTime(ticket.receivedAt()), DemoPage.escape(said), text);
    }
}
