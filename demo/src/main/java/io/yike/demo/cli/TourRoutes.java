package io.yike.demo.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.yike.demo.Tour;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;

/// The API of one tour, under `/tour/NAME/`. Every request returns the tour's state with the events of its run.
final class TourRoutes implements HttpHandler {

    private final Tour tour;
    private final BusEvents events;

    TourRoutes(Tour tour, BusEvents events) {
        this.tour = tour;
        this.events = events;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var command = String.valueOf(exchange.getRequestURI().getPath())
                    .substring(exchange.getHttpContext().getPath().length());
            if (command.equals("state")) {
                respondWithState(exchange);
            } else if (!DemoSite.isPostFromOwnPage(exchange)) {
                DemoSite.respond(exchange, 403, "text/plain", "Only the tour's page may do this\n");
            } else if (command.equals("leave")) {
                tour.leave();
                exchange.sendResponseHeaders(204, -1);
            } else if (execute(command, DemoSite.language(exchange))) {
                respondWithState(exchange);
            } else {
                DemoSite.respond(exchange, 404, "text/plain", "Not found\n");
            }
        }
    }

    /// @return whether the command is known
    private boolean execute(String command, String language) throws IOException {
        events.listen();
        switch (command) {
            case "open" -> tour.open(language);
            case "restart" -> tour.restart(language);
            default -> {
                var step = Arrays.stream(Tour.Step.values())
                        .filter(each -> command.equals("steps/" + each.name()))
                        .findFirst();
                step.ifPresent(tour::perform);
                return step.isPresent();
            }
        }
        return true;
    }

    private void respondWithState(HttpExchange exchange) throws IOException {
        var state = tour.watch();
        DemoSite.respondWithJson(
                exchange,
                Map.of("state", state, "events", events.of(state.view().eventKeys())));
    }
}
