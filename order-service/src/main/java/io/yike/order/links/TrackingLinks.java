package io.yike.order.links;

import io.yike.kit.security.Caller;
import io.yike.kit.security.Role;
import io.yike.order.ordering.OrderAccess;
import io.yike.order.ordering.domain.Order;
import io.yike.order.quoting.domain.Fulfilment;
import io.yike.payments.paidfirst.CheckoutSettings;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/// Creates and verifies tracking links. A token is the order's id and a 128-bit signature of it, so an order stores
/// nothing for its link.
///
/// A random token would need a column and an index on the busiest write. A single link cannot be revoked: replacing the
/// key in `tracking_key` and restarting the service revokes all of them.
@Component
public class TrackingLinks {

    private static final Duration VALID_AFTER_END = Duration.ofHours(24);
    private static final String ALGORITHM = "HmacSHA256";
    private static final int ID_BYTES = 16;
    private static final int SIGNATURE_BYTES = 16;
    private static final String TOKEN = "[A-Za-z0-9_-]{43}";

    private final SecretKeySpec key;
    private final String page;
    private final Clock clock;

    TrackingLinks(JdbcClient jdbc, CheckoutSettings settings, Clock clock) {
        this.key = jdbc.sql("select key from tracking_key")
                .query((row, _) -> new SecretKeySpec(row.getBytes("key"), ALGORITHM))
                .single();
        this.page = settings.publicUrl().toString().replaceAll("/+$", "") + "/track/#";
        this.clock = clock;
    }

    /// Returns the order's link, or null if it has expired or the caller may not read the code that it shows.
    public @Nullable String urlFor(Order order, Caller caller) {
        return mayReadCode(order, caller) && !hasExpired(order) ? page + token(order.id()) : null;
    }

    /// Returns the id of the token's order, or empty if the token is not genuine.
    Optional<UUID> verify(String token) {
        if (!token.matches(TOKEN)) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(token));
        UUID orderId = new UUID(bytes.getLong(), bytes.getLong());
        boolean isGenuine = MessageDigest.isEqual(
                token.getBytes(StandardCharsets.US_ASCII), token(orderId).getBytes(StandardCharsets.US_ASCII));
        return isGenuine ? Optional.of(orderId) : Optional.empty();
    }

    boolean hasExpired(Order order) {
        return order.state()
                .findEndedAt()
                .filter(ended -> !clock.instant().isBefore(ended.plus(VALID_AFTER_END)))
                .isPresent();
    }

    /// Follows the access rules of `getPickupCode` and of dispatch-service's `getRecipientCode`.
    private static boolean mayReadCode(Order order, Caller caller) {
        if (order.fulfilment() == Fulfilment.PICKUP) {
            return OrderAccess.isBuyer(order, caller);
        }
        UUID residentId = order.buyer().residentId();
        boolean isForResidentAtCounter = order.placement().takenAt() != null && residentId != null;
        return caller.has(Role.OPERATOR)
                || (residentId != null && caller.is(Role.RESIDENT, residentId))
                || (!isForResidentAtCounter && OrderAccess.isBuyer(order, caller));
    }

    private String token(UUID orderId) {
        ByteBuffer token = ByteBuffer.allocate(ID_BYTES + SIGNATURE_BYTES)
                .putLong(orderId.getMostSignificantBits())
                .putLong(orderId.getLeastSignificantBits());
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            mac.update(token.array(), 0, ID_BYTES);
            token.put(mac.doFinal(), 0, SIGNATURE_BYTES);
        } catch (GeneralSecurityException failure) {
            throw new IllegalStateException("Signing a tracking link failed", failure);
        }
        return Base64.getUrlEncoder().withoutPadding().encodeToString(token.array());
    }
}
