package io.yike.webhook.notifications;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.yike.messages.Letterhead;
import io.yike.webhook.notifications.domain.Channel;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;

/// Reads a party's current members and their verified contacts from identity-service.
interface ReachClient {

    /// The members of a party.
    ///
    /// @param languagesVersion null if no language file was ever uploaded
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Reach(
            List<Person> people,

            @JsonIgnoreProperties(ignoreUnknown = true) @Nullable Letterhead letterhead,

            @Nullable Integer languagesVersion) {}

    /// A member of the party.
    ///
    /// @param userId null for a resident without a login
    /// @param loggedOutAt the last logout on all devices, or null if there was none
    /// @param legalVersion the version of the terms that applies to a resident, if any are published
    /// @param roles in a list by role, the wanted roles that the person has
    /// @param parties in a list by role, the parties for which the person has them
    /// @param resident in a list by role, the person's party as a resident
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Person(
            @Nullable String userId,
            String language,
            @Nullable String phone,
            @Nullable String email,
            @Nullable String openid,
            @Nullable Instant loggedOutAt,
            @Nullable Integer legalVersion,
            @Nullable List<String> roles,
            @Nullable List<String> parties,
            @Nullable String resident) {

        /// Returns a recipient that is only a phone number, such as a store's.
        static Person ofPhone(String phone, String language) {
            return new Person(null, language, phone, null, null, null, null, null, null, null);
        }

        @Nullable String address(Channel channel) {
            return switch (channel) {
                case WECHAT -> openid;
                case SMS -> phone;
                case EMAIL -> email;
                case PUSH -> null;
            };
        }

        /// Omits the contact details, which must not appear in logs.
        @Override
        public String toString() {
            return "Person[" + userId + "]";
        }
    }

    /// The texts that operators have uploaded.
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Uploads(int version, List<Upload> items) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Upload(String language, Map<String, String> texts) {}

    @GetExchange("/v1/language-files")
    Uploads listUploads();

    @GetExchange("/v1/reach")
    Reach find(@RequestParam("party") String party);

    /// Lists the users who have one of the comma-separated roles, by id.
    @GetExchange("/v1/role-reach")
    Reach listByRole(
            @RequestParam("roles") String roles,
            @RequestParam(name = "after", required = false) @Nullable String after,
            @RequestParam("limit") int limit);
}
