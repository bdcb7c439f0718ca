package io.yike.drills.chaos;

import io.yike.proxy.TcpProxy.Direction;
import java.nio.charset.StandardCharsets;

/// The moment at which a process is killed. A proxy detects it by certain bytes on a connection, and drops those bytes.
enum Moment {

    /// Any moment, without waiting for bytes.
    ANY("at an arbitrary moment", Direction.TO_SERVER, ""),

    /// The transaction is committed, but the service has not seen the confirmation: PostgreSQL's `CommandComplete` of a
    /// commit.
    COMMITTED("after a commit and before its acknowledgement", Direction.TO_CLIENT, "C\0\0\0\013COMMIT\0"),

    /// The broker has the event, but it is still in the outbox: AMQP 0-9-1's `basic.ack` to a publisher, a method frame
    /// of 13 bytes, class 60, method 80.
    CONFIRMED(
            "after publishing an event and before the outbox recorded it",
            Direction.TO_CLIENT,
            "\0\0\0\015\0\074\0\120"),

    /// The service has processed an event, which the broker will redeliver: a `basic.ack` frame from a consumer.
    ACKNOWLEDGED("after consuming an event and before acknowledging it", Direction.TO_SERVER, "\0\0\0\015\0\074\0\120"),

    /// The service has sent a response that never arrives.
    ANSWERED("after sending a response and before it arrived", Direction.TO_CLIENT, "HTTP/1.1 20"),
    /// WeChat Pay has reported a payment, and the service has not stored it.
    PAID(
            "after a wallet reported a payment and before it was stored",
            Direction.TO_CLIENT,
            "\"SUCCESS\",\"trade_state_desc"),
    /// WeChat Pay has made a refund, and the service has not stored it.
    REFUNDED("after a wallet made a refund and before it was stored", Direction.TO_CLIENT, "\"refund_id\"");

    private final String description;
    private final Direction direction;
    private final String bytes;

    Moment(String description, Direction direction, String bytes) {
        this.description = description;
        this.direction = direction;
        this.bytes = bytes;
    }

    String description() {
        return description;
    }

    /// The direction in which the awaited bytes travel.
    Direction direction() {
        return direction;
    }

    /// The bytes to wait for; empty for [#ANY].
    byte[] bytes() {
        return bytes.getBytes(StandardCharsets.ISO_8859_1);
    }
}
