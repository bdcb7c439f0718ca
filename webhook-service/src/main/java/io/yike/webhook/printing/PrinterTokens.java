package io.yike.webhook.printing;

import io.yike.kit.jdbc.Row;
import io.yike.messages.PrinterCallFailed;
import io.yike.messages.YilianyunClient;
import io.yike.messages.YilianyunSettings;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Shares the provider's access token between instances, and stays below its limit of 20 requests a day. A token is
/// renewed at most once in two hours. The very first token may be tried for five times in a row.
@Repository
class PrinterTokens implements YilianyunClient.TokenStore {

    private final UUID account;
    private final JdbcClient jdbc;
    private final Clock clock;

    PrinterTokens(JdbcClient jdbc, Clock clock, YilianyunSettings settings) {
        this.jdbc = jdbc;
        this.clock = clock;
        this.account = UUID.nameUUIDFromBytes(String.join(" ", settings.url(), settings.clientId(), settings.secret())
                .getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Optional<String> findOtherThan(String refused, YilianyunClient.TokenRequest request)
            throws PrinterCallFailed {
        Optional<String> stored = jdbc.sql(
                        "select token from printer_token where account = :account and token <> :refused")
                .param("account", account)
                .param("refused", refused)
                .query(Row.to(row -> row.text("token")))
                .optional();
        if (stored.isPresent() || !claimRequest()) {
            return stored;
        }
        try {
            String token = request.send();
            jdbc.sql("update printer_token set token = :token, tries = 0 where account = :account")
                    .param("account", account)
                    .param("token", token)
                    .update();
            return Optional.of(token);
        } catch (PrinterCallFailed failure) {
            if (failure.stage() == PrinterCallFailed.Stage.NOT_SENT) {
                jdbc.sql("update printer_token set tries = tries - 1, requested_at = 'epoch' where account = :account")
                        .param("account", account)
                        .update();
            }
            throw failure;
        }
    }

    private boolean claimRequest() {
        return jdbc.sql("""
                        insert into printer_token as stored (account, tries, requested_at) values (:account, 1, :now)
                        on conflict (account) do update set tries = stored.tries + 1, requested_at = :now
                        where stored.requested_at <= excluded.requested_at - case
                            when stored.token is null and stored.tries < 5 then interval '10 seconds'
                            else interval '2 hours' end
                        """)
                        .param("account", account)
                        .param("now", Row.utc(clock.instant()))
                        .update()
                == 1;
    }
}
