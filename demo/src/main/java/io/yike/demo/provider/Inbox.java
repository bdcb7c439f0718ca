package io.yike.demo.provider;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/// The messages that the simulators accepted, and the page that shows them.
final class Inbox implements AutoCloseable {

    static final String PATH = "/inbox";

    private static final int MAX_STORED_MESSAGES = 2_000;
    private static final int MAX_LISTED_MESSAGES = 100;

    /// A message in the inbox.
    ///
    /// @param id unique per message; a message with a repeated id is ignored
    /// @param link the message's URL; empty if it has none
    record Message(
            String id,
            Instant at,
            String channel,
            String to,
            String template,
            Map<String, String> fields,
            String link) {}

    private final SequencedMap<String, Message> byId = new LinkedHashMap<>();
    private final EffectFile<Message> file;

    Inbox(Path path) throws IOException {
        this.file = EffectFile.open(path, Message.class, this::remember);
    }

    synchronized void add(Message message) {
        if (!byId.containsKey(message.id())) {
            try {
                file.append(message);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            remember(message);
        }
    }

    /// Renders the messages, the newest first. The parameter `to` filters by a part of the recipient.
    synchronized Response page(Request request) {
        var page = DemoPage.of(request);
        String to = request.parameter("to").strip();
        String rows = byId.sequencedValues().reversed().stream()
                .filter(message -> message.to().contains(to))
                .limit(MAX_LISTED_MESSAGES)
                .map(message -> row(message, page))
                .collect(Collectors.joining());
        String none =
                page.text("No messages yet. Verification codes and notifications appear here.", "还没有消息。验证码和通知会显示在这里。");
        return page.render(
                        200,
                        page.text("Inbox", "收件箱"),
                        rows.isEmpty() ? "<p class=\"card\">" + none + "</p>" : "<ul>" + rows + "</ul>")
                .with("Refresh", "5");
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }

    private static String row(Message message, DemoPage page) {
        String fields = message.fields().entrySet().stream()
                .map(field -> "<br>%s: <b>%s</b>"
                        .formatted(DemoPage.escape(field.getKey()), DemoPage.escape(field.getValue())))
                .collect(Collectors.joining());
        String link = message.link().matches("https?://\\S+")
                ? "<br><a href=\"%s\">%s</a>".formatted(DemoPage.escape(message.link()), page.text("Open", "查看"))
                : "";
        return "<li><small>%s · %s → <a href=\"?%s\">%s</a></small>%s%s%s</li>"
                .formatted(
                        Trade.beijingTime(message.at()),
                        page.half(message.channel()),
                        Request.encode(Map.of("to", message.to())),
                        DemoPage.escape(message.to()),
                        DemoPage.escape(page.half(message.template())),
                        fields,
                        link);
    }

    private void remember(Message message) {
        byId.put(message.id(), message);
        if (byId.size() > MAX_STORED_MESSAGES) {
            byId.pollFirstEntry();
        }
    }
}
