package io.yike.order.ordering.domain;

import java.util.UUID;

/// The programme that an order is under. Its subsidy is the order's discount.
///
/// @param officeId the platform that pays the subsidy
/// @param handedOver whether the member has taken the goods from the counter already
public record ProgrammeTerms(UUID programmeId, UUID officeId, boolean handedOver) {}
