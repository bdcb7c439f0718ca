package io.yike.webhook.notifications.domain;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

/// An operator's message to everyone who has certain roles.
///
/// @param isSending whether it is still to be sent to some people
/// @param sent the number of people for whom a provider accepted it
public record Announcement(
        UUID id, int version, Content content, Instant createdAt, boolean isSending, int sent, int failed) {

    /// What the operator writes.
    ///
    /// @param audiences roles, such as `resident` or `store`
    /// @param channels those on which it may be sent, in the order in which they are tried
    /// @param isEmergency whether it reports an outage or a disaster. WeChat blocks an account that sends anything
    ///     else unasked, so other announcements lose that channel.
    public record Content(
            List<String> audiences,
            List<Channel> channels,
            List<Wording> texts,
            Instant startsAt,
            Instant endsAt,
            boolean isEmergency) {

        public Content {
            channels = channels.stream()
                    .filter(channel -> isEmergency || channel != Channel.WECHAT)
                    .toList();
        }

        /// Returns the text in this language, or else the first.
        public Wording in(String language) {
            return texts.stream()
                    .filter(text -> text.language().equals(language))
                    .findFirst()
                    .orElse(texts.getFirst());
        }
    }

    /// The plain text in one language.
    public record Wording(String language, String title, String text) {}
}
