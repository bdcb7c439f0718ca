package io.yike.webhook.publishing;

import io.yike.contracts.webhook.model.EventJson;
import io.yike.kit.wire.WireValues;
import io.yike.webhook.WebhookSettings;
import io.yike.webhook.publishing.domain.FeedPage.VisibleEvent;
import io.yike.webhook.publishing.domain.FieldVisibility;
import io.yike.webhook.publishing.domain.PublicEvent;
import java.net.URI;
import java.util.Map;
import org.springframework.stereotype.Component;

/// Converts events to their external form. `dataschema` is the absolute URL at which the gateway serves the schema, as
/// CloudEvents requires.
@Component
public class EventSchemas {

    private final String folder;

    EventSchemas(WebhookSettings settings) {
        this.folder = settings.publicUrl().toString().replaceAll("/+$", "") + "/docs/contracts/events/";
    }

    /// Builds the CloudEvent. It is byte for byte the same in webhooks and in the feed, because receivers verify a
    /// signature over it. Trace and request ids are omitted.
    public EventJson document(VisibleEvent visible) {
        PublicEvent event = visible.event();
        Map<String, Object> data = FieldVisibility.project(event.data(), visible.visibility());
        String reference = visible.reference();
        if (reference != null && event.data().containsKey("reference")) {
            data.put("reference", reference);
        }
        return new EventJson(
                        EventJson.SpecversionEnum._1_0,
                        event.id(),
                        event.type(),
                        event.source(),
                        event.subject(),
                        event.sequence(),
                        WireValues.time(event.time()),
                        EventJson.DatacontenttypeEnum.APPLICATION_JSON,
                        data)
                .actor(event.actor())
                .reference(reference)
                .test(event.test() ? Boolean.TRUE : null)
                .dataschema(URI.create(folder + event.type() + ".json"));
    }
}
