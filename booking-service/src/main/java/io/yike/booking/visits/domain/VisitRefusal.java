package io.yike.booking.visits.domain;

import java.time.Instant;

/// The reason why a visit cannot be booked, or a worker's step is refused.
public sealed interface VisitRefusal {

    /// The resource is a service at home, and the request has no address.
    record AddressRequired() implements VisitRefusal {}

    /// This field of the request does not go with a visit.
    record NotPossible(String field) implements VisitRefusal {}

    record OutsideArea(int distanceMetres, int radiusMetres) implements VisitRefusal {}

    record TooEarly(Instant allowedFrom) implements VisitRefusal {}

    /// The caller has not departed, or a colleague has replaced them.
    record NotTheWorker() implements VisitRefusal {}

    /// Unlike [OutsideArea], it has no distance, because the caller may not know the address.
    record SubstituteOutsideArea() implements VisitRefusal {}

    /// The arrival code is missing or wrong.
    record WrongCode() implements VisitRefusal {}

    /// Too many codes were wrong. Even the right one is refused for this long.
    record CodeLocked(Instant now, Instant until) implements VisitRefusal {}
}
