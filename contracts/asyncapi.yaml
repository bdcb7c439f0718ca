asyncapi: 3.0.0
info:
  title: Yike events
  version: 1.0.0
  description: >-
    Events that the services exchange. They are published to one durable topic exchange, `yike.events`, with the
    CloudEvents `type` as the routing key. Delivery is at least once and in any order. Consumers deduplicate by `id` and
    order by `sequence`.
  license:
    name: Apache-2.0
    url: https://www.apache.org/licenses/LICENSE-2.0
defaultContentType: application/cloudevents+json
servers:
  broker:
    host: '{host}:{port}'
    protocol: amqp
    description: RabbitMQ or any other AMQP 0-9-1 broker.
    variables:
      host: {default: 127.0.0.1}
      port: {default: '5672'}
channels:
  OrderPlaced:
    address: order.placed.v1
    messages:
      OrderPlaced: {$ref: '#/components/messages/OrderPlaced'}
    bindings: {$ref: '#/components/channelBindings/events'}
  SandboxTold:
    address: sandbox.told.v1
    messages:
      SandboxTold: {$ref: '#/components/messages/SandboxTold'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OrderAuthorised:
    address: order.authorised.v1
    messages:
      OrderAuthorised: {$ref: '#/components/messages/OrderAuthorised'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OrderOffered:
    address: order.offered.v1
    messages:
      OrderOffered: {$ref: '#/components/messages/OrderOffered'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OrderAccepted:
    address: order.accepted.v1
    messages:
      OrderAccepted: {$ref: '#/components/messages/OrderAccepted'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OrderReady:
    address: order.ready.v1
    messages:
      OrderReady: {$ref: '#/components/messages/OrderReady'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OrderCompleted:
    address: order.completed.v1
    messages:
      OrderCompleted: {$ref: '#/components/messages/OrderCompleted'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OrderCancelled:
    address: order.cancelled.v1
    messages:
      OrderCancelled: {$ref: '#/components/messages/OrderCancelled'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OrderUnfulfilled:
    address: order.unfulfilled.v1
    messages:
      OrderUnfulfilled: {$ref: '#/components/messages/OrderUnfulfilled'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OrderReturned:
    address: order.returned.v1
    messages:
      OrderReturned: {$ref: '#/components/messages/OrderReturned'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RoundClosed:
    address: round.closed.v1
    messages:
      RoundClosed: {$ref: '#/components/messages/RoundClosed'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OrderRefunded:
    address: order.refunded.v1
    messages:
      OrderRefunded: {$ref: '#/components/messages/OrderRefunded'}
    bindings: {$ref: '#/components/channelBindings/events'}
  StoreOfferMade:
    address: store.offer_made.v1
    messages:
      StoreOfferMade: {$ref: '#/components/messages/StoreOfferMade'}
    bindings: {$ref: '#/components/channelBindings/events'}
  StoreOfferAccepted:
    address: store.offer_accepted.v1
    messages:
      StoreOfferAccepted: {$ref: '#/components/messages/StoreOfferAccepted'}
    bindings: {$ref: '#/components/channelBindings/events'}
  StoreOfferDeclined:
    address: store.offer_declined.v1
    messages:
      StoreOfferDeclined: {$ref: '#/components/messages/StoreOfferDeclined'}
    bindings: {$ref: '#/components/channelBindings/events'}
  StoreOfferExpired:
    address: store.offer_expired.v1
    messages:
      StoreOfferExpired: {$ref: '#/components/messages/StoreOfferExpired'}
    bindings: {$ref: '#/components/channelBindings/events'}
  StoreOfferReminded:
    address: store.offer_reminded.v1
    messages:
      StoreOfferReminded: {$ref: '#/components/messages/StoreOfferReminded'}
    bindings: {$ref: '#/components/channelBindings/events'}
  StoreRoutingFailed:
    address: store.routing_failed.v1
    messages:
      StoreRoutingFailed: {$ref: '#/components/messages/StoreRoutingFailed'}
    bindings: {$ref: '#/components/channelBindings/events'}
  StoreOwnerLeft:
    address: store.owner_left.v1
    messages:
      StoreOwnerLeft: {$ref: '#/components/messages/StoreOwnerLeft'}
    bindings: {$ref: '#/components/channelBindings/events'}
  StoreOfferExtended:
    address: store.offer_extended.v1
    messages:
      StoreOfferExtended: {$ref: '#/components/messages/StoreOfferExtended'}
    bindings: {$ref: '#/components/channelBindings/events'}
  StorePickupHeld:
    address: store.pickup_held.v1
    messages:
      StorePickupHeld: {$ref: '#/components/messages/StorePickupHeld'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OrderPickupMoved:
    address: order.pickup_moved.v1
    messages:
      OrderPickupMoved: {$ref: '#/components/messages/OrderPickupMoved'}
    bindings: {$ref: '#/components/channelBindings/events'}
  StoreMoved:
    address: store.moved.v1
    messages:
      StoreMoved: {$ref: '#/components/messages/StoreMoved'}
    bindings: {$ref: '#/components/channelBindings/events'}
  StoreHoursChanged:
    address: store.hours_changed.v1
    messages:
      StoreHoursChanged: {$ref: '#/components/messages/StoreHoursChanged'}
    bindings: {$ref: '#/components/channelBindings/events'}
  StoreOrderReady:
    address: store.order_ready.v1
    messages:
      StoreOrderReady: {$ref: '#/components/messages/StoreOrderReady'}
    bindings: {$ref: '#/components/channelBindings/events'}
  StoreBagRestocked:
    address: store.bag_restocked.v1
    messages:
      StoreBagRestocked: {$ref: '#/components/messages/StoreBagRestocked'}
    bindings: {$ref: '#/components/channelBindings/events'}
  StoreCounterReserved:
    address: store.counter_reserved.v1
    messages:
      StoreCounterReserved: {$ref: '#/components/messages/StoreCounterReserved'}
    bindings: {$ref: '#/components/channelBindings/events'}
  DeliveryCreated:
    address: delivery.created.v1
    messages:
      DeliveryCreated: {$ref: '#/components/messages/DeliveryCreated'}
    bindings: {$ref: '#/components/channelBindings/events'}
  DeliveryAssigned:
    address: delivery.assigned.v1
    messages:
      DeliveryAssigned: {$ref: '#/components/messages/DeliveryAssigned'}
    bindings: {$ref: '#/components/channelBindings/events'}
  DeliveryUnassigned:
    address: delivery.unassigned.v1
    messages:
      DeliveryUnassigned: {$ref: '#/components/messages/DeliveryUnassigned'}
    bindings: {$ref: '#/components/channelBindings/events'}
  DeliveryAtPickup:
    address: delivery.at_pickup.v1
    messages:
      DeliveryAtPickup: {$ref: '#/components/messages/DeliveryAtPickup'}
    bindings: {$ref: '#/components/channelBindings/events'}
  DeliveryPickedUp:
    address: delivery.picked_up.v1
    messages:
      DeliveryPickedUp: {$ref: '#/components/messages/DeliveryPickedUp'}
    bindings: {$ref: '#/components/channelBindings/events'}
  DeliveryAtDropoff:
    address: delivery.at_dropoff.v1
    messages:
      DeliveryAtDropoff: {$ref: '#/components/messages/DeliveryAtDropoff'}
    bindings: {$ref: '#/components/channelBindings/events'}
  DeliveryDelivered:
    address: delivery.delivered.v1
    messages:
      DeliveryDelivered: {$ref: '#/components/messages/DeliveryDelivered'}
    bindings: {$ref: '#/components/channelBindings/events'}
  DeliveryReturning:
    address: delivery.returning.v1
    messages:
      DeliveryReturning: {$ref: '#/components/messages/DeliveryReturning'}
    bindings: {$ref: '#/components/channelBindings/events'}
  DeliveryRetimed:
    address: delivery.retimed.v1
    messages:
      DeliveryRetimed: {$ref: '#/components/messages/DeliveryRetimed'}
    bindings: {$ref: '#/components/channelBindings/events'}
  DeliveryCorrected:
    address: delivery.corrected.v1
    messages:
      DeliveryCorrected: {$ref: '#/components/messages/DeliveryCorrected'}
    bindings: {$ref: '#/components/channelBindings/events'}
  DeliveryReturned:
    address: delivery.returned.v1
    messages:
      DeliveryReturned: {$ref: '#/components/messages/DeliveryReturned'}
    bindings: {$ref: '#/components/channelBindings/events'}
  DeliveryCancelled:
    address: delivery.cancelled.v1
    messages:
      DeliveryCancelled: {$ref: '#/components/messages/DeliveryCancelled'}
    bindings: {$ref: '#/components/channelBindings/events'}
  DeliveryCourierWanted:
    address: delivery.courier_wanted.v1
    messages:
      DeliveryCourierWanted: {$ref: '#/components/messages/DeliveryCourierWanted'}
    bindings: {$ref: '#/components/channelBindings/events'}
  DeliveryOffered:
    address: delivery.offered.v1
    messages:
      DeliveryOffered: {$ref: '#/components/messages/DeliveryOffered'}
    bindings: {$ref: '#/components/channelBindings/events'}
  DeliveryNoCourier:
    address: delivery.no_courier.v1
    messages:
      DeliveryNoCourier: {$ref: '#/components/messages/DeliveryNoCourier'}
    bindings: {$ref: '#/components/channelBindings/events'}
  DeliveryIncidentRaised:
    address: delivery.incident_raised.v1
    messages:
      DeliveryIncidentRaised: {$ref: '#/components/messages/DeliveryIncidentRaised'}
    bindings: {$ref: '#/components/channelBindings/events'}
  DeliveryIncidentResolved:
    address: delivery.incident_resolved.v1
    messages:
      DeliveryIncidentResolved: {$ref: '#/components/messages/DeliveryIncidentResolved'}
    bindings: {$ref: '#/components/channelBindings/events'}
  WebhookEndpointDisabled:
    address: webhook.endpoint_disabled.v1
    messages:
      WebhookEndpointDisabled: {$ref: '#/components/messages/WebhookEndpointDisabled'}
    bindings: {$ref: '#/components/channelBindings/events'}
  WebhookEndpointTested:
    address: webhook.endpoint_tested.v1
    messages:
      WebhookEndpointTested: {$ref: '#/components/messages/WebhookEndpointTested'}
    bindings: {$ref: '#/components/channelBindings/events'}
  PhotoReleasedByOrder:
    address: photo.released_by_order.v1
    messages:
      PhotoReleasedByOrder: {$ref: '#/components/messages/PhotoReleasedByOrder'}
    bindings: {$ref: '#/components/channelBindings/events'}
  PhotoReleasedByBooking:
    address: photo.released_by_booking.v1
    messages:
      PhotoReleasedByBooking: {$ref: '#/components/messages/PhotoReleasedByBooking'}
    bindings: {$ref: '#/components/channelBindings/events'}
  PhotoReleasedByRecycling:
    address: photo.released_by_recycling.v1
    messages:
      PhotoReleasedByRecycling: {$ref: '#/components/messages/PhotoReleasedByRecycling'}
    bindings: {$ref: '#/components/channelBindings/events'}
  ResidentErased:
    address: resident.erased.v1
    messages:
      ResidentErased: {$ref: '#/components/messages/ResidentErased'}
    bindings: {$ref: '#/components/channelBindings/events'}
  ResidentForgottenByBooking:
    address: resident.forgotten_by_booking.v1
    messages:
      ResidentForgottenByBooking: {$ref: '#/components/messages/ResidentForgottenByBooking'}
    bindings: {$ref: '#/components/channelBindings/events'}
  ResidentForgottenByRecycling:
    address: resident.forgotten_by_recycling.v1
    messages:
      ResidentForgottenByRecycling: {$ref: '#/components/messages/ResidentForgottenByRecycling'}
    bindings: {$ref: '#/components/channelBindings/events'}
  ResidentForgottenByDispatch:
    address: resident.forgotten_by_dispatch.v1
    messages:
      ResidentForgottenByDispatch: {$ref: '#/components/messages/ResidentForgottenByDispatch'}
    bindings: {$ref: '#/components/channelBindings/events'}
  ResidentForgottenByIdentity:
    address: resident.forgotten_by_identity.v1
    messages:
      ResidentForgottenByIdentity: {$ref: '#/components/messages/ResidentForgottenByIdentity'}
    bindings: {$ref: '#/components/channelBindings/events'}
  LanguageWordsChanged:
    address: language.words_changed.v1
    messages:
      LanguageWordsChanged: {$ref: '#/components/messages/LanguageWordsChanged'}
    bindings: {$ref: '#/components/channelBindings/events'}
  HolidaysChanged:
    address: holidays.changed.v1
    messages:
      HolidaysChanged: {$ref: '#/components/messages/HolidaysChanged'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OrganisationRetired:
    address: organisation.retired.v1
    messages:
      OrganisationRetired: {$ref: '#/components/messages/OrganisationRetired'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OrganisationRestored:
    address: organisation.restored.v1
    messages:
      OrganisationRestored: {$ref: '#/components/messages/OrganisationRestored'}
    bindings: {$ref: '#/components/channelBindings/events'}
  MandateEnded:
    address: mandate.ended.v1
    messages:
      MandateEnded: {$ref: '#/components/messages/MandateEnded'}
    bindings: {$ref: '#/components/channelBindings/events'}
  ResidentForgottenByWebhook:
    address: resident.forgotten_by_webhook.v1
    messages:
      ResidentForgottenByWebhook: {$ref: '#/components/messages/ResidentForgottenByWebhook'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingAlarmRaised:
    address: recycling.alarm_raised.v1
    messages:
      RecyclingAlarmRaised: {$ref: '#/components/messages/RecyclingAlarmRaised'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingAlarmCleared:
    address: recycling.alarm_cleared.v1
    messages:
      RecyclingAlarmCleared: {$ref: '#/components/messages/RecyclingAlarmCleared'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingWeighInCredited:
    address: recycling.weigh_in_credited.v1
    messages:
      RecyclingWeighInCredited: {$ref: '#/components/messages/RecyclingWeighInCredited'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingWeighInHeld:
    address: recycling.weigh_in_held.v1
    messages:
      RecyclingWeighInHeld: {$ref: '#/components/messages/RecyclingWeighInHeld'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingWeighInReviewed:
    address: recycling.weigh_in_reviewed.v1
    messages:
      RecyclingWeighInReviewed: {$ref: '#/components/messages/RecyclingWeighInReviewed'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingWeighInCorrected:
    address: recycling.weigh_in_corrected.v1
    messages:
      RecyclingWeighInCorrected: {$ref: '#/components/messages/RecyclingWeighInCorrected'}
    bindings: {$ref: '#/components/channelBindings/events'}
  CreditAsked:
    address: credit.asked.v1
    messages:
      CreditAsked: {$ref: '#/components/messages/CreditAsked'}
    bindings: {$ref: '#/components/channelBindings/events'}
  CreditAnswered:
    address: credit.answered.v1
    messages:
      CreditAnswered: {$ref: '#/components/messages/CreditAnswered'}
    bindings: {$ref: '#/components/channelBindings/events'}
  TakeBackAsked:
    address: takeback.asked.v1
    messages:
      TakeBackAsked: {$ref: '#/components/messages/TakeBackAsked'}
    bindings: {$ref: '#/components/channelBindings/events'}
  TakeBackWithdrawn:
    address: takeback.withdrawn.v1
    messages:
      TakeBackWithdrawn: {$ref: '#/components/messages/TakeBackWithdrawn'}
    bindings: {$ref: '#/components/channelBindings/events'}
  TakeBackAnswered:
    address: takeback.answered.v1
    messages:
      TakeBackAnswered: {$ref: '#/components/messages/TakeBackAnswered'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingCustodyRecorded:
    address: recycling.custody_recorded.v1
    messages:
      RecyclingCustodyRecorded: {$ref: '#/components/messages/RecyclingCustodyRecorded'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingStopFinished:
    address: recycling.stop_finished.v1
    messages:
      RecyclingStopFinished: {$ref: '#/components/messages/RecyclingStopFinished'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingRouteChanged:
    address: recycling.route_changed.v1
    messages:
      RecyclingRouteChanged: {$ref: '#/components/messages/RecyclingRouteChanged'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingPickupBooked:
    address: recycling.pickup_booked.v1
    messages:
      RecyclingPickupBooked: {$ref: '#/components/messages/RecyclingPickupBooked'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingPickupChanged:
    address: recycling.pickup_changed.v1
    messages:
      RecyclingPickupChanged: {$ref: '#/components/messages/RecyclingPickupChanged'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingPickupReminded:
    address: recycling.pickup_reminded.v1
    messages:
      RecyclingPickupReminded: {$ref: '#/components/messages/RecyclingPickupReminded'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingPickupExpired:
    address: recycling.pickup_expired.v1
    messages:
      RecyclingPickupExpired: {$ref: '#/components/messages/RecyclingPickupExpired'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingPickupCancelled:
    address: recycling.pickup_cancelled.v1
    messages:
      RecyclingPickupCancelled: {$ref: '#/components/messages/RecyclingPickupCancelled'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingPickupCollected:
    address: recycling.pickup_collected.v1
    messages:
      RecyclingPickupCollected: {$ref: '#/components/messages/RecyclingPickupCollected'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingPickupCorrected:
    address: recycling.pickup_corrected.v1
    messages:
      RecyclingPickupCorrected: {$ref: '#/components/messages/RecyclingPickupCorrected'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingPickupNotCollected:
    address: recycling.pickup_not_collected.v1
    messages:
      RecyclingPickupNotCollected: {$ref: '#/components/messages/RecyclingPickupNotCollected'}
    bindings: {$ref: '#/components/channelBindings/events'}
  CellHoldRequested:
    address: cell.hold_requested.v1
    messages:
      CellHoldRequested: {$ref: '#/components/messages/CellHoldRequested'}
    bindings: {$ref: '#/components/channelBindings/events'}
  CellReleaseRequested:
    address: cell.release_requested.v1
    messages:
      CellReleaseRequested: {$ref: '#/components/messages/CellReleaseRequested'}
    bindings: {$ref: '#/components/channelBindings/events'}
  CellHoldGranted:
    address: cell.hold_granted.v1
    messages:
      CellHoldGranted: {$ref: '#/components/messages/CellHoldGranted'}
    bindings: {$ref: '#/components/channelBindings/events'}
  CellHoldRefused:
    address: cell.hold_refused.v1
    messages:
      CellHoldRefused: {$ref: '#/components/messages/CellHoldRefused'}
    bindings: {$ref: '#/components/channelBindings/events'}
  CellOpened:
    address: cell.opened.v1
    messages:
      CellOpened: {$ref: '#/components/messages/CellOpened'}
    bindings: {$ref: '#/components/channelBindings/events'}
  CellHoldExpired:
    address: cell.hold_expired.v1
    messages:
      CellHoldExpired: {$ref: '#/components/messages/CellHoldExpired'}
    bindings: {$ref: '#/components/channelBindings/events'}
  CellHoldReleased:
    address: cell.hold_released.v1
    messages:
      CellHoldReleased: {$ref: '#/components/messages/CellHoldReleased'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OrderLockerChoiceWanted:
    address: order.locker_choice_wanted.v1
    messages:
      OrderLockerChoiceWanted: {$ref: '#/components/messages/OrderLockerChoiceWanted'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OrderChangedToPickup:
    address: order.changed_to_pickup.v1
    messages:
      OrderChangedToPickup: {$ref: '#/components/messages/OrderChangedToPickup'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OrderPassedOn:
    address: order.passed_on.v1
    messages:
      OrderPassedOn: {$ref: '#/components/messages/OrderPassedOn'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OrderPostponed:
    address: order.postponed.v1
    messages:
      OrderPostponed: {$ref: '#/components/messages/OrderPostponed'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OrderRedirected:
    address: order.redirected.v1
    messages:
      OrderRedirected: {$ref: '#/components/messages/OrderRedirected'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingDamageReported:
    address: booking.damage_reported.v1
    messages:
      BookingDamageReported: {$ref: '#/components/messages/BookingDamageReported'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingCharged:
    address: booking.charged.v1
    messages:
      BookingCharged: {$ref: '#/components/messages/BookingCharged'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingDueSoon:
    address: booking.due_soon.v1
    messages:
      BookingDueSoon: {$ref: '#/components/messages/BookingDueSoon'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingWorkerDeparted:
    address: booking.worker_departed.v1
    messages:
      BookingWorkerDeparted: {$ref: '#/components/messages/BookingWorkerDeparted'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingCorrected:
    address: booking.corrected.v1
    messages:
      BookingCorrected: {$ref: '#/components/messages/BookingCorrected'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingRefunded:
    address: booking.refunded.v1
    messages:
      BookingRefunded: {$ref: '#/components/messages/BookingRefunded'}
    bindings: {$ref: '#/components/channelBindings/events'}
  MedicineGiven:
    address: medicine.given.v1
    messages:
      MedicineGiven: {$ref: '#/components/messages/MedicineGiven'}
    bindings: {$ref: '#/components/channelBindings/events'}
  MedicineRecalled:
    address: medicine.recalled.v1
    messages:
      MedicineRecalled: {$ref: '#/components/messages/MedicineRecalled'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingHeld:
    address: booking.held.v1
    messages:
      BookingHeld: {$ref: '#/components/messages/BookingHeld'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingOffered:
    address: booking.offered.v1
    messages:
      BookingOffered: {$ref: '#/components/messages/BookingOffered'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingConfirmed:
    address: booking.confirmed.v1
    messages:
      BookingConfirmed: {$ref: '#/components/messages/BookingConfirmed'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingWaitingEnded:
    address: booking.waiting_ended.v1
    messages:
      BookingWaitingEnded: {$ref: '#/components/messages/BookingWaitingEnded'}
    bindings: {$ref: '#/components/channelBindings/events'}
  ApplicationDecided:
    address: application.decided.v1
    messages:
      ApplicationDecided: {$ref: '#/components/messages/ApplicationDecided'}
    bindings: {$ref: '#/components/channelBindings/events'}
  ClaimDeclined:
    address: claim.declined.v1
    messages:
      ClaimDeclined: {$ref: '#/components/messages/ClaimDeclined'}
    bindings: {$ref: '#/components/channelBindings/events'}
  AccountOrderAdjusted:
    address: account.order_adjusted.v1
    messages:
      AccountOrderAdjusted: {$ref: '#/components/messages/AccountOrderAdjusted'}
    bindings: {$ref: '#/components/channelBindings/events'}
  AccountBookingAdjusted:
    address: account.booking_adjusted.v1
    messages:
      AccountBookingAdjusted: {$ref: '#/components/messages/AccountBookingAdjusted'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RefundDue:
    address: refund.due.v1
    messages:
      RefundDue: {$ref: '#/components/messages/RefundDue'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingDelayed:
    address: booking.delayed.v1
    messages:
      BookingDelayed: {$ref: '#/components/messages/BookingDelayed'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingCodeNotSent:
    address: booking.code_not_sent.v1
    messages:
      BookingCodeNotSent: {$ref: '#/components/messages/BookingCodeNotSent'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingRefused:
    address: booking.refused.v1
    messages:
      BookingRefused: {$ref: '#/components/messages/BookingRefused'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingRequested:
    address: booking.requested.v1
    messages:
      BookingRequested: {$ref: '#/components/messages/BookingRequested'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingChanged:
    address: booking.changed.v1
    messages:
      BookingChanged: {$ref: '#/components/messages/BookingChanged'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingStarted:
    address: booking.started.v1
    messages:
      BookingStarted: {$ref: '#/components/messages/BookingStarted'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingCompleted:
    address: booking.completed.v1
    messages:
      BookingCompleted: {$ref: '#/components/messages/BookingCompleted'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingCancelled:
    address: booking.cancelled.v1
    messages:
      BookingCancelled: {$ref: '#/components/messages/BookingCancelled'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingExpired:
    address: booking.expired.v1
    messages:
      BookingExpired: {$ref: '#/components/messages/BookingExpired'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingNoShow:
    address: booking.no_show.v1
    messages:
      BookingNoShow: {$ref: '#/components/messages/BookingNoShow'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingOverdue:
    address: booking.overdue.v1
    messages:
      BookingOverdue: {$ref: '#/components/messages/BookingOverdue'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingReminded:
    address: booking.reminded.v1
    messages:
      BookingReminded: {$ref: '#/components/messages/BookingReminded'}
    bindings: {$ref: '#/components/channelBindings/events'}
  StoreDemandUnmet:
    address: store.demand_unmet.v1
    messages:
      StoreDemandUnmet: {$ref: '#/components/messages/StoreDemandUnmet'}
    bindings: {$ref: '#/components/channelBindings/events'}
  StoreListed:
    address: store.listed.v1
    messages:
      StoreListed: {$ref: '#/components/messages/StoreListed'}
    bindings: {$ref: '#/components/channelBindings/events'}
  FacilityListed:
    address: facility.listed.v1
    messages:
      FacilityListed: {$ref: '#/components/messages/FacilityListed'}
    bindings: {$ref: '#/components/channelBindings/events'}
  RecyclingPointListed:
    address: recycling.point_listed.v1
    messages:
      RecyclingPointListed: {$ref: '#/components/messages/RecyclingPointListed'}
    bindings: {$ref: '#/components/channelBindings/events'}
  BookingTurnedAway:
    address: booking.turned_away.v1
    messages:
      BookingTurnedAway: {$ref: '#/components/messages/BookingTurnedAway'}
    bindings: {$ref: '#/components/channelBindings/events'}
  OutletDoubted:
    address: outlet.doubted.v1
    messages:
      OutletDoubted: {$ref: '#/components/messages/OutletDoubted'}
    bindings: {$ref: '#/components/channelBindings/events'}
  ProjectChanged:
    address: project.changed.v1
    messages:
      ProjectChanged: {$ref: '#/components/messages/ProjectChanged'}
    bindings: {$ref: '#/components/channelBindings/events'}
  WishAnswered:
    address: wish.answered.v1
    messages:
      WishAnswered: {$ref: '#/components/messages/WishAnswered'}
    bindings: {$ref: '#/components/channelBindings/events'}
  CircleGraded:
    address: circle.graded.v1
    messages:
      CircleGraded: {$ref: '#/components/messages/CircleGraded'}
    bindings: {$ref: '#/components/channelBindings/events'}
  ResidentForgottenByCity:
    address: resident.forgotten_by_city.v1
    messages:
      ResidentForgottenByCity: {$ref: '#/components/messages/ResidentForgottenByCity'}
    bindings: {$ref: '#/components/channelBindings/events'}
operations:
  orderSendsOrderPlaced:
    action: send
    description: order-service publishes `order.placed.v1`.
    channel: {$ref: '#/channels/OrderPlaced'}
    tags: [{name: order-service}]
  orderSendsSandboxTold:
    action: send
    description: order-service publishes `sandbox.told.v1`.
    channel: {$ref: '#/channels/SandboxTold'}
    tags: [{name: order-service}]
  webhookReceivesSandboxTold:
    action: receive
    description: >-
      webhook-service delivers the wrapped event to the platform that placed the test order, as for a real order.
    channel: {$ref: '#/channels/SandboxTold'}
    tags: [{name: webhook-service}]
  orderSendsOrderAuthorised:
    action: send
    description: order-service publishes `order.authorised.v1`.
    channel: {$ref: '#/channels/OrderAuthorised'}
    tags: [{name: order-service}]
  orderSendsOrderOffered:
    action: send
    description: order-service publishes `order.offered.v1`.
    channel: {$ref: '#/channels/OrderOffered'}
    tags: [{name: order-service}]
  orderSendsOrderAccepted:
    action: send
    description: order-service publishes `order.accepted.v1`.
    channel: {$ref: '#/channels/OrderAccepted'}
    tags: [{name: order-service}]
  orderSendsOrderReady:
    action: send
    description: order-service publishes `order.ready.v1`.
    channel: {$ref: '#/channels/OrderReady'}
    tags: [{name: order-service}]
  orderSendsOrderCompleted:
    action: send
    description: order-service publishes `order.completed.v1`.
    channel: {$ref: '#/channels/OrderCompleted'}
    tags: [{name: order-service}]
  orderSendsOrderCancelled:
    action: send
    description: order-service publishes `order.cancelled.v1`.
    channel: {$ref: '#/channels/OrderCancelled'}
    tags: [{name: order-service}]
  orderSendsOrderUnfulfilled:
    action: send
    description: order-service publishes `order.unfulfilled.v1`.
    channel: {$ref: '#/channels/OrderUnfulfilled'}
    tags: [{name: order-service}]
  orderSendsOrderReturned:
    action: send
    description: order-service publishes `order.returned.v1`.
    channel: {$ref: '#/channels/OrderReturned'}
    tags: [{name: order-service}]
  orderSendsRoundClosed:
    action: send
    description: order-service publishes `round.closed.v1`.
    channel: {$ref: '#/channels/RoundClosed'}
    tags: [{name: order-service}]
  orderSendsOrderRefunded:
    action: send
    description: order-service publishes `order.refunded.v1`.
    channel: {$ref: '#/channels/OrderRefunded'}
    tags: [{name: order-service}]
  orderReceivesMandateEnded:
    action: receive
    description: order-service consumes `mandate.ended.v1`.
    channel: {$ref: '#/channels/MandateEnded'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesStoreOfferMade:
    action: receive
    description: order-service consumes `store.offer_made.v1`.
    channel: {$ref: '#/channels/StoreOfferMade'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesStoreOfferAccepted:
    action: receive
    description: order-service consumes `store.offer_accepted.v1`.
    channel: {$ref: '#/channels/StoreOfferAccepted'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesStoreOfferDeclined:
    action: receive
    description: order-service consumes `store.offer_declined.v1`.
    channel: {$ref: '#/channels/StoreOfferDeclined'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesStoreOfferExpired:
    action: receive
    description: order-service consumes `store.offer_expired.v1`.
    channel: {$ref: '#/channels/StoreOfferExpired'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesStoreRoutingFailed:
    action: receive
    description: order-service consumes `store.routing_failed.v1`.
    channel: {$ref: '#/channels/StoreRoutingFailed'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesStoreOrderReady:
    action: receive
    description: order-service consumes `store.order_ready.v1`.
    channel: {$ref: '#/channels/StoreOrderReady'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesStoreBagRestocked:
    action: receive
    description: order-service consumes `store.bag_restocked.v1`.
    channel: {$ref: '#/channels/StoreBagRestocked'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesStoreCounterReserved:
    action: receive
    description: order-service consumes `store.counter_reserved.v1`.
    channel: {$ref: '#/channels/StoreCounterReserved'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesDeliveryCreated:
    action: receive
    description: order-service consumes `delivery.created.v1`.
    channel: {$ref: '#/channels/DeliveryCreated'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesDeliveryAssigned:
    action: receive
    description: order-service consumes `delivery.assigned.v1`.
    channel: {$ref: '#/channels/DeliveryAssigned'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesDeliveryUnassigned:
    action: receive
    description: order-service consumes `delivery.unassigned.v1`.
    channel: {$ref: '#/channels/DeliveryUnassigned'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesDeliveryAtPickup:
    action: receive
    description: order-service consumes `delivery.at_pickup.v1`.
    channel: {$ref: '#/channels/DeliveryAtPickup'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesDeliveryPickedUp:
    action: receive
    description: order-service consumes `delivery.picked_up.v1`.
    channel: {$ref: '#/channels/DeliveryPickedUp'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesDeliveryAtDropoff:
    action: receive
    description: order-service consumes `delivery.at_dropoff.v1`.
    channel: {$ref: '#/channels/DeliveryAtDropoff'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesDeliveryDelivered:
    action: receive
    description: order-service consumes `delivery.delivered.v1`.
    channel: {$ref: '#/channels/DeliveryDelivered'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesDeliveryReturning:
    action: receive
    description: order-service consumes `delivery.returning.v1`.
    channel: {$ref: '#/channels/DeliveryReturning'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesDeliveryReturned:
    action: receive
    description: order-service consumes `delivery.returned.v1`.
    channel: {$ref: '#/channels/DeliveryReturned'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesDeliveryCancelled:
    action: receive
    description: order-service consumes `delivery.cancelled.v1`.
    channel: {$ref: '#/channels/DeliveryCancelled'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesDeliveryCourierWanted:
    action: receive
    description: order-service consumes `delivery.courier_wanted.v1`.
    channel: {$ref: '#/channels/DeliveryCourierWanted'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesDeliveryNoCourier:
    action: receive
    description: order-service consumes `delivery.no_courier.v1`.
    channel: {$ref: '#/channels/DeliveryNoCourier'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesDeliveryIncidentRaised:
    action: receive
    description: order-service consumes `delivery.incident_raised.v1`.
    channel: {$ref: '#/channels/DeliveryIncidentRaised'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesDeliveryIncidentResolved:
    action: receive
    description: order-service consumes `delivery.incident_resolved.v1`.
    channel: {$ref: '#/channels/DeliveryIncidentResolved'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  storeSendsStoreOfferMade:
    action: send
    description: store-service publishes `store.offer_made.v1`.
    channel: {$ref: '#/channels/StoreOfferMade'}
    tags: [{name: store-service}]
  storeSendsStoreOfferAccepted:
    action: send
    description: store-service publishes `store.offer_accepted.v1`.
    channel: {$ref: '#/channels/StoreOfferAccepted'}
    tags: [{name: store-service}]
  storeSendsStoreOfferDeclined:
    action: send
    description: store-service publishes `store.offer_declined.v1`.
    channel: {$ref: '#/channels/StoreOfferDeclined'}
    tags: [{name: store-service}]
  storeSendsStoreOfferExpired:
    action: send
    description: store-service publishes `store.offer_expired.v1`.
    channel: {$ref: '#/channels/StoreOfferExpired'}
    tags: [{name: store-service}]
  webhookReceivesStoreOfferReminded:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/StoreOfferReminded'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  storeSendsStoreOfferReminded:
    action: send
    description: store-service publishes `store.offer_reminded.v1`.
    channel: {$ref: '#/channels/StoreOfferReminded'}
    tags: [{name: store-service}]
  storeSendsStoreRoutingFailed:
    action: send
    description: store-service publishes `store.routing_failed.v1`.
    channel: {$ref: '#/channels/StoreRoutingFailed'}
    tags: [{name: store-service}]
  storeSendsStoreOwnerLeft:
    action: send
    description: store-service publishes `store.owner_left.v1`.
    channel: {$ref: '#/channels/StoreOwnerLeft'}
    tags: [{name: store-service}]
  webhookReceivesStoreOwnerLeft:
    action: receive
    description: webhook-service removes the store's webhook endpoints and printer.
    channel: {$ref: '#/channels/StoreOwnerLeft'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  dispatchReceivesStoreOwnerLeft:
    action: receive
    description: dispatch-service hides the former owner's deliveries from the store.
    channel: {$ref: '#/channels/StoreOwnerLeft'}
    tags: [{name: dispatch-service}]
    bindings: {$ref: '#/components/operationBindings/dispatch'}
  identityReceivesStoreOwnerLeft:
    action: receive
    description: identity-service revokes the store's open invitations.
    channel: {$ref: '#/channels/StoreOwnerLeft'}
    tags: [{name: identity-service}]
    bindings: {$ref: '#/components/operationBindings/identity'}
  orderReceivesStoreOwnerLeft:
    action: receive
    description: order-service withdraws the confirmation of the store's payment accounts, and hides earlier records.
    channel: {$ref: '#/channels/StoreOwnerLeft'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  storeSendsStoreOfferExtended:
    action: send
    description: store-service publishes `store.offer_extended.v1`.
    channel: {$ref: '#/channels/StoreOfferExtended'}
    tags: [{name: store-service}]
  orderReceivesStoreOfferExtended:
    action: receive
    description: order-service shows the buyer the new deadline.
    channel: {$ref: '#/channels/StoreOfferExtended'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  storeSendsStoreMoved:
    action: send
    description: store-service publishes `store.moved.v1`.
    channel: {$ref: '#/channels/StoreMoved'}
    tags: [{name: store-service}]
  orderReceivesStoreMoved:
    action: receive
    description: order-service lets the buyer cancel for free.
    channel: {$ref: '#/channels/StoreMoved'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  storeSendsStorePickupHeld:
    action: send
    description: store-service publishes `store.pickup_held.v1`.
    channel: {$ref: '#/channels/StorePickupHeld'}
    tags: [{name: store-service}]
  orderReceivesStorePickupHeld:
    action: receive
    description: order-service shows the buyer where to collect the order.
    channel: {$ref: '#/channels/StorePickupHeld'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderSendsOrderPickupMoved:
    action: send
    description: order-service publishes `order.pickup_moved.v1`.
    channel: {$ref: '#/channels/OrderPickupMoved'}
    tags: [{name: order-service}]
  webhookReceivesOrderPickupMoved:
    action: receive
    description: webhook-service notifies the buyer.
    channel: {$ref: '#/channels/OrderPickupMoved'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesStoreMoved:
    action: receive
    description: webhook-service notifies the buyer.
    channel: {$ref: '#/channels/StoreMoved'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  storeSendsStoreHoursChanged:
    action: send
    description: store-service publishes `store.hours_changed.v1`.
    channel: {$ref: '#/channels/StoreHoursChanged'}
    tags: [{name: store-service}]
  orderReceivesStoreHoursChanged:
    action: receive
    description: order-service consumes `store.hours_changed.v1`.
    channel: {$ref: '#/channels/StoreHoursChanged'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  storeSendsStoreOrderReady:
    action: send
    description: store-service publishes `store.order_ready.v1`.
    channel: {$ref: '#/channels/StoreOrderReady'}
    tags: [{name: store-service}]
  storeSendsStoreBagRestocked:
    action: send
    description: store-service publishes `store.bag_restocked.v1`.
    channel: {$ref: '#/channels/StoreBagRestocked'}
    tags: [{name: store-service}]
  storeSendsStoreCounterReserved:
    action: send
    description: store-service publishes `store.counter_reserved.v1`.
    channel: {$ref: '#/channels/StoreCounterReserved'}
    tags: [{name: store-service}]
  storeReceivesOrderPlaced:
    action: receive
    description: store-service consumes `order.placed.v1`.
    channel: {$ref: '#/channels/OrderPlaced'}
    tags: [{name: store-service}]
    bindings: {$ref: '#/components/operationBindings/store'}
  storeReceivesOrderAuthorised:
    action: receive
    description: store-service consumes `order.authorised.v1`.
    channel: {$ref: '#/channels/OrderAuthorised'}
    tags: [{name: store-service}]
    bindings: {$ref: '#/components/operationBindings/store'}
  storeReceivesRoundClosed:
    action: receive
    description: store-service accepts the orders of a round that goes ahead.
    channel: {$ref: '#/channels/RoundClosed'}
    tags: [{name: store-service}]
    bindings: {$ref: '#/components/operationBindings/store'}
  storeReceivesOrderCompleted:
    action: receive
    description: store-service consumes `order.completed.v1`.
    channel: {$ref: '#/channels/OrderCompleted'}
    tags: [{name: store-service}]
    bindings: {$ref: '#/components/operationBindings/store'}
  storeReceivesOrderChangedToPickup:
    action: receive
    description: store-service consumes `order.changed_to_pickup.v1`.
    channel: {$ref: '#/channels/OrderChangedToPickup'}
    tags: [{name: store-service}]
    bindings: {$ref: '#/components/operationBindings/store'}
  storeReceivesOrderPostponed:
    action: receive
    description: store-service consumes `order.postponed.v1`.
    channel: {$ref: '#/channels/OrderPostponed'}
    tags: [{name: store-service}]
    bindings: {$ref: '#/components/operationBindings/store'}
  storeReceivesOrderCancelled:
    action: receive
    description: store-service consumes `order.cancelled.v1`.
    channel: {$ref: '#/channels/OrderCancelled'}
    tags: [{name: store-service}]
    bindings: {$ref: '#/components/operationBindings/store'}
  storeReceivesOrderUnfulfilled:
    action: receive
    description: store-service consumes `order.unfulfilled.v1`.
    channel: {$ref: '#/channels/OrderUnfulfilled'}
    tags: [{name: store-service}]
    bindings: {$ref: '#/components/operationBindings/store'}
  storeReceivesOrderReturned:
    action: receive
    description: store-service consumes `order.returned.v1`.
    channel: {$ref: '#/channels/OrderReturned'}
    tags: [{name: store-service}]
    bindings: {$ref: '#/components/operationBindings/store'}
  storeReceivesDeliveryPickedUp:
    action: receive
    description: store-service consumes `delivery.picked_up.v1`.
    channel: {$ref: '#/channels/DeliveryPickedUp'}
    tags: [{name: store-service}]
    bindings: {$ref: '#/components/operationBindings/store'}
  dispatchSendsDeliveryCreated:
    action: send
    description: dispatch-service publishes `delivery.created.v1`.
    channel: {$ref: '#/channels/DeliveryCreated'}
    tags: [{name: dispatch-service}]
  dispatchSendsDeliveryAssigned:
    action: send
    description: dispatch-service publishes `delivery.assigned.v1`.
    channel: {$ref: '#/channels/DeliveryAssigned'}
    tags: [{name: dispatch-service}]
  dispatchSendsDeliveryUnassigned:
    action: send
    description: dispatch-service publishes `delivery.unassigned.v1`.
    channel: {$ref: '#/channels/DeliveryUnassigned'}
    tags: [{name: dispatch-service}]
  dispatchSendsDeliveryAtPickup:
    action: send
    description: dispatch-service publishes `delivery.at_pickup.v1`.
    channel: {$ref: '#/channels/DeliveryAtPickup'}
    tags: [{name: dispatch-service}]
  dispatchSendsDeliveryPickedUp:
    action: send
    description: dispatch-service publishes `delivery.picked_up.v1`.
    channel: {$ref: '#/channels/DeliveryPickedUp'}
    tags: [{name: dispatch-service}]
  dispatchSendsDeliveryAtDropoff:
    action: send
    description: dispatch-service publishes `delivery.at_dropoff.v1`.
    channel: {$ref: '#/channels/DeliveryAtDropoff'}
    tags: [{name: dispatch-service}]
  dispatchSendsDeliveryDelivered:
    action: send
    description: dispatch-service publishes `delivery.delivered.v1`.
    channel: {$ref: '#/channels/DeliveryDelivered'}
    tags: [{name: dispatch-service}]
  dispatchSendsDeliveryReturning:
    action: send
    description: dispatch-service publishes `delivery.returning.v1`.
    channel: {$ref: '#/channels/DeliveryReturning'}
    tags: [{name: dispatch-service}]
  dispatchSendsDeliveryRetimed:
    action: send
    description: dispatch-service publishes `delivery.retimed.v1`.
    channel: {$ref: '#/channels/DeliveryRetimed'}
    tags: [{name: dispatch-service}]
  orderReceivesDeliveryRetimed:
    action: receive
    description: order-service consumes `delivery.retimed.v1`.
    channel: {$ref: '#/channels/DeliveryRetimed'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  dispatchSendsDeliveryCorrected:
    action: send
    description: dispatch-service publishes `delivery.corrected.v1`.
    channel: {$ref: '#/channels/DeliveryCorrected'}
    tags: [{name: dispatch-service}]
  orderReceivesDeliveryCorrected:
    action: receive
    description: order-service consumes `delivery.corrected.v1`.
    channel: {$ref: '#/channels/DeliveryCorrected'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  webhookReceivesDeliveryCorrected:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/DeliveryCorrected'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  dispatchSendsDeliveryReturned:
    action: send
    description: dispatch-service publishes `delivery.returned.v1`.
    channel: {$ref: '#/channels/DeliveryReturned'}
    tags: [{name: dispatch-service}]
  dispatchSendsDeliveryCancelled:
    action: send
    description: dispatch-service publishes `delivery.cancelled.v1`.
    channel: {$ref: '#/channels/DeliveryCancelled'}
    tags: [{name: dispatch-service}]
  dispatchSendsDeliveryCourierWanted:
    action: send
    description: dispatch-service publishes `delivery.courier_wanted.v1`.
    channel: {$ref: '#/channels/DeliveryCourierWanted'}
    tags: [{name: dispatch-service}]
  dispatchSendsDeliveryOffered:
    action: send
    description: dispatch-service publishes `delivery.offered.v1`.
    channel: {$ref: '#/channels/DeliveryOffered'}
    tags: [{name: dispatch-service}]
  dispatchSendsDeliveryNoCourier:
    action: send
    description: dispatch-service publishes `delivery.no_courier.v1`.
    channel: {$ref: '#/channels/DeliveryNoCourier'}
    tags: [{name: dispatch-service}]
  dispatchSendsDeliveryIncidentRaised:
    action: send
    description: dispatch-service publishes `delivery.incident_raised.v1`.
    channel: {$ref: '#/channels/DeliveryIncidentRaised'}
    tags: [{name: dispatch-service}]
  dispatchSendsDeliveryIncidentResolved:
    action: send
    description: dispatch-service publishes `delivery.incident_resolved.v1`.
    channel: {$ref: '#/channels/DeliveryIncidentResolved'}
    tags: [{name: dispatch-service}]
  dispatchReceivesOrderAccepted:
    action: receive
    description: dispatch-service consumes `order.accepted.v1`.
    channel: {$ref: '#/channels/OrderAccepted'}
    tags: [{name: dispatch-service}]
    bindings: {$ref: '#/components/operationBindings/dispatch'}
  dispatchReceivesOrderReady:
    action: receive
    description: dispatch-service consumes `order.ready.v1`.
    channel: {$ref: '#/channels/OrderReady'}
    tags: [{name: dispatch-service}]
    bindings: {$ref: '#/components/operationBindings/dispatch'}
  dispatchReceivesOrderCancelled:
    action: receive
    description: dispatch-service consumes `order.cancelled.v1`.
    channel: {$ref: '#/channels/OrderCancelled'}
    tags: [{name: dispatch-service}]
    bindings: {$ref: '#/components/operationBindings/dispatch'}
  dispatchReceivesOrderReturned:
    action: receive
    description: dispatch-service consumes `order.returned.v1`.
    channel: {$ref: '#/channels/OrderReturned'}
    tags: [{name: dispatch-service}]
    bindings: {$ref: '#/components/operationBindings/dispatch'}
  webhookSendsWebhookEndpointDisabled:
    action: send
    description: webhook-service publishes `webhook.endpoint_disabled.v1`.
    channel: {$ref: '#/channels/WebhookEndpointDisabled'}
    tags: [{name: webhook-service}]
  webhookSendsWebhookEndpointTested:
    action: send
    description: webhook-service publishes `webhook.endpoint_tested.v1`.
    channel: {$ref: '#/channels/WebhookEndpointTested'}
    tags: [{name: webhook-service}]
  webhookReceivesOrderPlaced:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/OrderPlaced'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesOrderAuthorised:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/OrderAuthorised'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesOrderOffered:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/OrderOffered'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesOrderAccepted:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/OrderAccepted'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesOrderReady:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/OrderReady'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesOrderCompleted:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/OrderCompleted'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesOrderCancelled:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/OrderCancelled'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesOrderUnfulfilled:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/OrderUnfulfilled'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesOrderReturned:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/OrderReturned'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesRoundClosed:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/RoundClosed'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesOrderRefunded:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/OrderRefunded'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesStoreOfferMade:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/StoreOfferMade'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesStoreOfferAccepted:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/StoreOfferAccepted'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesStoreOfferDeclined:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/StoreOfferDeclined'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesStoreOfferExpired:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/StoreOfferExpired'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesStoreRoutingFailed:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/StoreRoutingFailed'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesStoreOrderReady:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/StoreOrderReady'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesStoreCounterReserved:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/StoreCounterReserved'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesDeliveryCreated:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/DeliveryCreated'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesDeliveryAssigned:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/DeliveryAssigned'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesDeliveryUnassigned:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/DeliveryUnassigned'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesDeliveryAtPickup:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/DeliveryAtPickup'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesDeliveryPickedUp:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/DeliveryPickedUp'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesDeliveryAtDropoff:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/DeliveryAtDropoff'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesDeliveryDelivered:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/DeliveryDelivered'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesDeliveryReturning:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/DeliveryReturning'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesDeliveryReturned:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/DeliveryReturned'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesDeliveryCancelled:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/DeliveryCancelled'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesDeliveryCourierWanted:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/DeliveryCourierWanted'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesDeliveryOffered:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/DeliveryOffered'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesDeliveryNoCourier:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/DeliveryNoCourier'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesDeliveryIncidentRaised:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/DeliveryIncidentRaised'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesDeliveryIncidentResolved:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/DeliveryIncidentResolved'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  orderSendsPhotoReleasedByOrder:
    action: send
    description: order-service publishes `photo.released_by_order.v1`.
    channel: {$ref: '#/channels/PhotoReleasedByOrder'}
    tags: [{name: order-service}]
  dispatchReceivesPhotoReleasedByOrder:
    action: receive
    description: dispatch-service consumes `photo.released_by_order.v1`.
    channel: {$ref: '#/channels/PhotoReleasedByOrder'}
    tags: [{name: dispatch-service}]
    bindings: {$ref: '#/components/operationBindings/dispatch'}
  bookingSendsPhotoReleasedByBooking:
    action: send
    description: booking-service publishes `photo.released_by_booking.v1`.
    channel: {$ref: '#/channels/PhotoReleasedByBooking'}
    tags: [{name: booking-service}]
  dispatchReceivesPhotoReleasedByBooking:
    action: receive
    description: dispatch-service consumes `photo.released_by_booking.v1`.
    channel: {$ref: '#/channels/PhotoReleasedByBooking'}
    tags: [{name: dispatch-service}]
    bindings: {$ref: '#/components/operationBindings/dispatch'}
  recyclingSendsPhotoReleasedByRecycling:
    action: send
    description: recycling-service publishes `photo.released_by_recycling.v1`.
    channel: {$ref: '#/channels/PhotoReleasedByRecycling'}
    tags: [{name: recycling-service}]
  dispatchReceivesPhotoReleasedByRecycling:
    action: receive
    description: dispatch-service consumes `photo.released_by_recycling.v1`.
    channel: {$ref: '#/channels/PhotoReleasedByRecycling'}
    tags: [{name: dispatch-service}]
    bindings: {$ref: '#/components/operationBindings/dispatch'}
  orderSendsResidentErased:
    action: send
    description: order-service publishes `resident.erased.v1`.
    channel: {$ref: '#/channels/ResidentErased'}
    tags: [{name: order-service}]
  bookingReceivesResidentErased:
    action: receive
    description: booking-service erases the resident's data.
    channel: {$ref: '#/channels/ResidentErased'}
    tags: [{name: booking-service}]
    bindings: {$ref: '#/components/operationBindings/booking'}
  bookingReceivesMandateEnded:
    action: receive
    description: booking-service stops showing access codes to the former holder.
    channel: {$ref: '#/channels/MandateEnded'}
    tags: [{name: booking-service}]
    bindings: {$ref: '#/components/operationBindings/booking'}
  recyclingReceivesResidentErased:
    action: receive
    description: recycling-service erases the resident's data.
    channel: {$ref: '#/channels/ResidentErased'}
    tags: [{name: recycling-service}]
    bindings: {$ref: '#/components/operationBindings/recycling'}
  bookingSendsResidentForgottenByBooking:
    action: send
    description: booking-service publishes `resident.forgotten_by_booking.v1`.
    channel: {$ref: '#/channels/ResidentForgottenByBooking'}
    tags: [{name: booking-service}]
  recyclingSendsResidentForgottenByRecycling:
    action: send
    description: recycling-service publishes `resident.forgotten_by_recycling.v1`.
    channel: {$ref: '#/channels/ResidentForgottenByRecycling'}
    tags: [{name: recycling-service}]
  dispatchReceivesResidentErased:
    action: receive
    description: dispatch-service erases the resident's data.
    channel: {$ref: '#/channels/ResidentErased'}
    tags: [{name: dispatch-service}]
    bindings: {$ref: '#/components/operationBindings/dispatch'}
  dispatchSendsResidentForgottenByDispatch:
    action: send
    description: dispatch-service publishes `resident.forgotten_by_dispatch.v1`.
    channel: {$ref: '#/channels/ResidentForgottenByDispatch'}
    tags: [{name: dispatch-service}]
  orderReceivesResidentForgottenByBooking:
    action: receive
    description: order-service consumes `resident.forgotten_by_booking.v1`.
    channel: {$ref: '#/channels/ResidentForgottenByBooking'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesResidentForgottenByDispatch:
    action: receive
    description: order-service consumes `resident.forgotten_by_dispatch.v1`.
    channel: {$ref: '#/channels/ResidentForgottenByDispatch'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderReceivesResidentForgottenByRecycling:
    action: receive
    description: order-service consumes `resident.forgotten_by_recycling.v1`.
    channel: {$ref: '#/channels/ResidentForgottenByRecycling'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  identityReceivesResidentErased:
    action: receive
    description: identity-service erases the resident's data.
    channel: {$ref: '#/channels/ResidentErased'}
    tags: [{name: identity-service}]
    bindings: {$ref: '#/components/operationBindings/identity'}
  identitySendsLanguageWordsChanged:
    action: send
    description: identity-service publishes `language.words_changed.v1`.
    channel: {$ref: '#/channels/LanguageWordsChanged'}
    tags: [{name: identity-service}]
  storeReceivesLanguageWordsChanged:
    action: receive
    description: store-service uses the words for column headings and restricted categories.
    channel: {$ref: '#/channels/LanguageWordsChanged'}
    tags: [{name: store-service}]
    bindings: {$ref: '#/components/operationBindings/store'}
  citySendsHolidaysChanged:
    action: send
    description: city-service publishes `holidays.changed.v1`.
    channel: {$ref: '#/channels/HolidaysChanged'}
    tags: [{name: city-service}]
  storeReceivesHolidaysChanged:
    action: receive
    description: store-service closes the stores and the delivery hours that follow the holidays.
    channel: {$ref: '#/channels/HolidaysChanged'}
    tags: [{name: store-service}]
    bindings: {$ref: '#/components/operationBindings/store'}
  recyclingReceivesHolidaysChanged:
    action: receive
    description: recycling-service cancels the pickup slots of the holidays.
    channel: {$ref: '#/channels/HolidaysChanged'}
    tags: [{name: recycling-service}]
    bindings: {$ref: '#/components/operationBindings/recycling'}
  bookingReceivesHolidaysChanged:
    action: receive
    description: booking-service closes the facilities that follow the holidays.
    channel: {$ref: '#/channels/HolidaysChanged'}
    tags: [{name: booking-service}]
    bindings: {$ref: '#/components/operationBindings/booking'}
  identitySendsOrganisationRetired:
    action: send
    description: identity-service publishes `organisation.retired.v1`.
    channel: {$ref: '#/channels/OrganisationRetired'}
    tags: [{name: identity-service}]
  identitySendsOrganisationRestored:
    action: send
    description: identity-service publishes `organisation.restored.v1`.
    channel: {$ref: '#/channels/OrganisationRestored'}
    tags: [{name: identity-service}]
  webhookReceivesOrganisationRetired:
    action: receive
    description: webhook-service deletes the organisation's endpoints.
    channel: {$ref: '#/channels/OrganisationRetired'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  storeReceivesOrganisationRetired:
    action: receive
    description: store-service suspends the chain's branches.
    channel: {$ref: '#/channels/OrganisationRetired'}
    tags: [{name: store-service}]
    bindings: {$ref: '#/components/operationBindings/store'}
  storeReceivesOrganisationRestored:
    action: receive
    description: store-service reinstates the branches that the retirement suspended.
    channel: {$ref: '#/channels/OrganisationRestored'}
    tags: [{name: store-service}]
    bindings: {$ref: '#/components/operationBindings/store'}
  dispatchReceivesOrganisationRetired:
    action: receive
    description: dispatch-service ends the shifts of the fleet's couriers.
    channel: {$ref: '#/channels/OrganisationRetired'}
    tags: [{name: dispatch-service}]
    bindings: {$ref: '#/components/operationBindings/dispatch'}
  dispatchReceivesOrganisationRestored:
    action: receive
    description: dispatch-service lets the fleet's couriers start shifts again.
    channel: {$ref: '#/channels/OrganisationRestored'}
    tags: [{name: dispatch-service}]
    bindings: {$ref: '#/components/operationBindings/dispatch'}
  identitySendsMandateEnded:
    action: send
    description: identity-service publishes `mandate.ended.v1`.
    channel: {$ref: '#/channels/MandateEnded'}
    tags: [{name: identity-service}]
  identitySendsResidentForgottenByIdentity:
    action: send
    description: identity-service publishes `resident.forgotten_by_identity.v1`.
    channel: {$ref: '#/channels/ResidentForgottenByIdentity'}
    tags: [{name: identity-service}]
  orderReceivesResidentForgottenByIdentity:
    action: receive
    description: order-service consumes `resident.forgotten_by_identity.v1`.
    channel: {$ref: '#/channels/ResidentForgottenByIdentity'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  webhookReceivesResidentErased:
    action: receive
    description: webhook-service erases the resident's data.
    channel: {$ref: '#/channels/ResidentErased'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookSendsResidentForgottenByWebhook:
    action: send
    description: webhook-service publishes `resident.forgotten_by_webhook.v1`.
    channel: {$ref: '#/channels/ResidentForgottenByWebhook'}
    tags: [{name: webhook-service}]
  orderReceivesResidentForgottenByWebhook:
    action: receive
    description: order-service consumes `resident.forgotten_by_webhook.v1`.
    channel: {$ref: '#/channels/ResidentForgottenByWebhook'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  recyclingSendsRecyclingAlarmRaised:
    action: send
    description: recycling-service publishes `recycling.alarm_raised.v1`.
    channel: {$ref: '#/channels/RecyclingAlarmRaised'}
    tags: [{name: recycling-service}]
  recyclingSendsRecyclingAlarmCleared:
    action: send
    description: recycling-service publishes `recycling.alarm_cleared.v1`.
    channel: {$ref: '#/channels/RecyclingAlarmCleared'}
    tags: [{name: recycling-service}]
  recyclingSendsRecyclingWeighInCredited:
    action: send
    description: recycling-service publishes `recycling.weigh_in_credited.v1`.
    channel: {$ref: '#/channels/RecyclingWeighInCredited'}
    tags: [{name: recycling-service}]
  recyclingSendsRecyclingWeighInHeld:
    action: send
    description: recycling-service publishes `recycling.weigh_in_held.v1`.
    channel: {$ref: '#/channels/RecyclingWeighInHeld'}
    tags: [{name: recycling-service}]
  recyclingSendsRecyclingWeighInReviewed:
    action: send
    description: recycling-service publishes `recycling.weigh_in_reviewed.v1`.
    channel: {$ref: '#/channels/RecyclingWeighInReviewed'}
    tags: [{name: recycling-service}]
  recyclingSendsRecyclingWeighInCorrected:
    action: send
    description: recycling-service publishes `recycling.weigh_in_corrected.v1`.
    channel: {$ref: '#/channels/RecyclingWeighInCorrected'}
    tags: [{name: recycling-service}]
  webhookReceivesRecyclingWeighInCredited:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/RecyclingWeighInCredited'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesRecyclingWeighInHeld:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/RecyclingWeighInHeld'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesRecyclingWeighInReviewed:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/RecyclingWeighInReviewed'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesRecyclingWeighInCorrected:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/RecyclingWeighInCorrected'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  orderSendsCreditAsked:
    action: send
    description: order-service publishes `credit.asked.v1`.
    channel: {$ref: '#/channels/CreditAsked'}
    tags: [{name: order-service}]
  recyclingReceivesCreditAsked:
    action: receive
    description: recycling-service consumes `credit.asked.v1`.
    channel: {$ref: '#/channels/CreditAsked'}
    tags: [{name: recycling-service}]
    bindings: {$ref: '#/components/operationBindings/recycling'}
  recyclingSendsCreditAnswered:
    action: send
    description: recycling-service publishes `credit.answered.v1`.
    channel: {$ref: '#/channels/CreditAnswered'}
    tags: [{name: recycling-service}]
  orderReceivesCreditAnswered:
    action: receive
    description: order-service consumes `credit.answered.v1`.
    channel: {$ref: '#/channels/CreditAnswered'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  orderSendsTakeBackAsked:
    action: send
    description: order-service publishes `takeback.asked.v1`.
    channel: {$ref: '#/channels/TakeBackAsked'}
    tags: [{name: order-service}]
  recyclingReceivesTakeBackAsked:
    action: receive
    description: recycling-service consumes `takeback.asked.v1`.
    channel: {$ref: '#/channels/TakeBackAsked'}
    tags: [{name: recycling-service}]
    bindings: {$ref: '#/components/operationBindings/recycling'}
  orderSendsTakeBackWithdrawn:
    action: send
    description: order-service publishes `takeback.withdrawn.v1`.
    channel: {$ref: '#/channels/TakeBackWithdrawn'}
    tags: [{name: order-service}]
  recyclingReceivesTakeBackWithdrawn:
    action: receive
    description: recycling-service consumes `takeback.withdrawn.v1`.
    channel: {$ref: '#/channels/TakeBackWithdrawn'}
    tags: [{name: recycling-service}]
    bindings: {$ref: '#/components/operationBindings/recycling'}
  recyclingSendsTakeBackAnswered:
    action: send
    description: recycling-service publishes `takeback.answered.v1`.
    channel: {$ref: '#/channels/TakeBackAnswered'}
    tags: [{name: recycling-service}]
  orderReceivesTakeBackAnswered:
    action: receive
    description: order-service consumes `takeback.answered.v1`.
    channel: {$ref: '#/channels/TakeBackAnswered'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  recyclingSendsRecyclingCustodyRecorded:
    action: send
    description: recycling-service publishes `recycling.custody_recorded.v1`.
    channel: {$ref: '#/channels/RecyclingCustodyRecorded'}
    tags: [{name: recycling-service}]
  recyclingSendsRecyclingStopFinished:
    action: send
    description: recycling-service publishes `recycling.stop_finished.v1`.
    channel: {$ref: '#/channels/RecyclingStopFinished'}
    tags: [{name: recycling-service}]
  recyclingSendsRecyclingRouteChanged:
    action: send
    description: recycling-service publishes `recycling.route_changed.v1`.
    channel: {$ref: '#/channels/RecyclingRouteChanged'}
    tags: [{name: recycling-service}]
  recyclingSendsRecyclingPickupBooked:
    action: send
    description: recycling-service publishes `recycling.pickup_booked.v1`.
    channel: {$ref: '#/channels/RecyclingPickupBooked'}
    tags: [{name: recycling-service}]
  recyclingSendsRecyclingPickupChanged:
    action: send
    description: recycling-service publishes `recycling.pickup_changed.v1`.
    channel: {$ref: '#/channels/RecyclingPickupChanged'}
    tags: [{name: recycling-service}]
  recyclingSendsRecyclingPickupReminded:
    action: send
    description: recycling-service publishes `recycling.pickup_reminded.v1`.
    channel: {$ref: '#/channels/RecyclingPickupReminded'}
    tags: [{name: recycling-service}]
  recyclingSendsRecyclingPickupExpired:
    action: send
    description: recycling-service publishes `recycling.pickup_expired.v1`.
    channel: {$ref: '#/channels/RecyclingPickupExpired'}
    tags: [{name: recycling-service}]
  recyclingSendsRecyclingPickupCancelled:
    action: send
    description: recycling-service publishes `recycling.pickup_cancelled.v1`.
    channel: {$ref: '#/channels/RecyclingPickupCancelled'}
    tags: [{name: recycling-service}]
  recyclingSendsRecyclingPickupCollected:
    action: send
    description: recycling-service publishes `recycling.pickup_collected.v1`.
    channel: {$ref: '#/channels/RecyclingPickupCollected'}
    tags: [{name: recycling-service}]
  recyclingSendsRecyclingPickupCorrected:
    action: send
    description: recycling-service publishes `recycling.pickup_corrected.v1`.
    channel: {$ref: '#/channels/RecyclingPickupCorrected'}
    tags: [{name: recycling-service}]
  recyclingSendsRecyclingPickupNotCollected:
    action: send
    description: recycling-service publishes `recycling.pickup_not_collected.v1`.
    channel: {$ref: '#/channels/RecyclingPickupNotCollected'}
    tags: [{name: recycling-service}]
  webhookReceivesRecyclingRouteChanged:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/RecyclingRouteChanged'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesRecyclingPickupBooked:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/RecyclingPickupBooked'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesRecyclingPickupChanged:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/RecyclingPickupChanged'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesRecyclingPickupReminded:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/RecyclingPickupReminded'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesRecyclingPickupExpired:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/RecyclingPickupExpired'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesRecyclingPickupCancelled:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/RecyclingPickupCancelled'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesRecyclingPickupCollected:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/RecyclingPickupCollected'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesRecyclingPickupCorrected:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/RecyclingPickupCorrected'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesRecyclingPickupNotCollected:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/RecyclingPickupNotCollected'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  orderSendsCellHoldRequested:
    action: send
    description: order-service publishes `cell.hold_requested.v1`.
    channel: {$ref: '#/channels/CellHoldRequested'}
    tags: [{name: order-service}]
  bookingReceivesCellHoldRequested:
    action: receive
    description: booking-service consumes `cell.hold_requested.v1`.
    channel: {$ref: '#/channels/CellHoldRequested'}
    tags: [{name: booking-service}]
    bindings: {$ref: '#/components/operationBindings/booking'}
  orderSendsCellReleaseRequested:
    action: send
    description: order-service publishes `cell.release_requested.v1`.
    channel: {$ref: '#/channels/CellReleaseRequested'}
    tags: [{name: order-service}]
  bookingReceivesCellReleaseRequested:
    action: receive
    description: booking-service consumes `cell.release_requested.v1`.
    channel: {$ref: '#/channels/CellReleaseRequested'}
    tags: [{name: booking-service}]
    bindings: {$ref: '#/components/operationBindings/booking'}
  bookingSendsCellHoldGranted:
    action: send
    description: booking-service publishes `cell.hold_granted.v1`.
    channel: {$ref: '#/channels/CellHoldGranted'}
    tags: [{name: booking-service}]
  orderReceivesCellHoldGranted:
    action: receive
    description: order-service consumes `cell.hold_granted.v1`.
    channel: {$ref: '#/channels/CellHoldGranted'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  webhookReceivesCellHoldGranted:
    action: receive
    description: webhook-service consumes `cell.hold_granted.v1`.
    channel: {$ref: '#/channels/CellHoldGranted'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsCellHoldRefused:
    action: send
    description: booking-service publishes `cell.hold_refused.v1`.
    channel: {$ref: '#/channels/CellHoldRefused'}
    tags: [{name: booking-service}]
  orderReceivesCellHoldRefused:
    action: receive
    description: order-service consumes `cell.hold_refused.v1`.
    channel: {$ref: '#/channels/CellHoldRefused'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  webhookReceivesCellHoldRefused:
    action: receive
    description: webhook-service consumes `cell.hold_refused.v1`.
    channel: {$ref: '#/channels/CellHoldRefused'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsCellOpened:
    action: send
    description: booking-service publishes `cell.opened.v1`.
    channel: {$ref: '#/channels/CellOpened'}
    tags: [{name: booking-service}]
  orderReceivesCellOpened:
    action: receive
    description: order-service consumes `cell.opened.v1`.
    channel: {$ref: '#/channels/CellOpened'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  dispatchReceivesCellOpened:
    action: receive
    description: dispatch-service consumes `cell.opened.v1`.
    channel: {$ref: '#/channels/CellOpened'}
    tags: [{name: dispatch-service}]
    bindings: {$ref: '#/components/operationBindings/dispatch'}
  webhookReceivesCellOpened:
    action: receive
    description: webhook-service consumes `cell.opened.v1`.
    channel: {$ref: '#/channels/CellOpened'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsCellHoldExpired:
    action: send
    description: booking-service publishes `cell.hold_expired.v1`.
    channel: {$ref: '#/channels/CellHoldExpired'}
    tags: [{name: booking-service}]
  webhookReceivesCellHoldExpired:
    action: receive
    description: webhook-service consumes `cell.hold_expired.v1`.
    channel: {$ref: '#/channels/CellHoldExpired'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsCellHoldReleased:
    action: send
    description: booking-service publishes `cell.hold_released.v1`.
    channel: {$ref: '#/channels/CellHoldReleased'}
    tags: [{name: booking-service}]
  orderReceivesCellHoldReleased:
    action: receive
    description: order-service consumes `cell.hold_released.v1`.
    channel: {$ref: '#/channels/CellHoldReleased'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  webhookReceivesCellHoldReleased:
    action: receive
    description: webhook-service consumes `cell.hold_released.v1`.
    channel: {$ref: '#/channels/CellHoldReleased'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  orderSendsOrderLockerChoiceWanted:
    action: send
    description: order-service publishes `order.locker_choice_wanted.v1`.
    channel: {$ref: '#/channels/OrderLockerChoiceWanted'}
    tags: [{name: order-service}]
  webhookReceivesOrderLockerChoiceWanted:
    action: receive
    description: webhook-service consumes `order.locker_choice_wanted.v1`.
    channel: {$ref: '#/channels/OrderLockerChoiceWanted'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesOrderChangedToPickup:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/OrderChangedToPickup'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  orderSendsOrderChangedToPickup:
    action: send
    description: order-service publishes `order.changed_to_pickup.v1`.
    channel: {$ref: '#/channels/OrderChangedToPickup'}
    tags: [{name: order-service}]
  webhookReceivesOrderPostponed:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/OrderPostponed'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  orderSendsOrderPassedOn:
    action: send
    description: order-service publishes `order.passed_on.v1`.
    channel: {$ref: '#/channels/OrderPassedOn'}
    tags: [{name: order-service}]
  storeReceivesOrderPassedOn:
    action: receive
    description: store-service consumes `order.passed_on.v1`.
    channel: {$ref: '#/channels/OrderPassedOn'}
    tags: [{name: store-service}]
    bindings: {$ref: '#/components/operationBindings/store'}
  webhookReceivesOrderPassedOn:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/OrderPassedOn'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  orderSendsOrderPostponed:
    action: send
    description: order-service publishes `order.postponed.v1`.
    channel: {$ref: '#/channels/OrderPostponed'}
    tags: [{name: order-service}]
  dispatchReceivesOrderPostponed:
    action: receive
    description: dispatch-service consumes `order.postponed.v1`.
    channel: {$ref: '#/channels/OrderPostponed'}
    tags: [{name: dispatch-service}]
    bindings: {$ref: '#/components/operationBindings/dispatch'}
  orderSendsOrderRedirected:
    action: send
    description: order-service publishes `order.redirected.v1`.
    channel: {$ref: '#/channels/OrderRedirected'}
    tags: [{name: order-service}]
  dispatchReceivesOrderRedirected:
    action: receive
    description: dispatch-service consumes `order.redirected.v1`.
    channel: {$ref: '#/channels/OrderRedirected'}
    tags: [{name: dispatch-service}]
    bindings: {$ref: '#/components/operationBindings/dispatch'}
  webhookReceivesOrderRedirected:
    action: receive
    description: webhook-service consumes `order.redirected.v1`.
    channel: {$ref: '#/channels/OrderRedirected'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingDamageReported:
    action: send
    description: booking-service publishes `booking.damage_reported.v1`.
    channel: {$ref: '#/channels/BookingDamageReported'}
    tags: [{name: booking-service}]
  webhookReceivesBookingDamageReported:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingDamageReported'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingCharged:
    action: send
    description: booking-service publishes `booking.charged.v1`.
    channel: {$ref: '#/channels/BookingCharged'}
    tags: [{name: booking-service}]
  webhookReceivesBookingCharged:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingCharged'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingDueSoon:
    action: send
    description: booking-service publishes `booking.due_soon.v1`.
    channel: {$ref: '#/channels/BookingDueSoon'}
    tags: [{name: booking-service}]
  webhookReceivesBookingDueSoon:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingDueSoon'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingWorkerDeparted:
    action: send
    description: booking-service publishes `booking.worker_departed.v1`.
    channel: {$ref: '#/channels/BookingWorkerDeparted'}
    tags: [{name: booking-service}]
  webhookReceivesBookingWorkerDeparted:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingWorkerDeparted'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingCorrected:
    action: send
    description: booking-service publishes `booking.corrected.v1`.
    channel: {$ref: '#/channels/BookingCorrected'}
    tags: [{name: booking-service}]
  webhookReceivesBookingCorrected:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingCorrected'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingRefunded:
    action: send
    description: booking-service publishes `booking.refunded.v1`.
    channel: {$ref: '#/channels/BookingRefunded'}
    tags: [{name: booking-service}]
  webhookReceivesBookingRefunded:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingRefunded'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsMedicineGiven:
    action: send
    description: booking-service publishes `medicine.given.v1`.
    channel: {$ref: '#/channels/MedicineGiven'}
    tags: [{name: booking-service}]
  webhookReceivesMedicineGiven:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/MedicineGiven'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsMedicineRecalled:
    action: send
    description: booking-service publishes `medicine.recalled.v1`.
    channel: {$ref: '#/channels/MedicineRecalled'}
    tags: [{name: booking-service}]
  webhookReceivesMedicineRecalled:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/MedicineRecalled'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingHeld:
    action: send
    description: booking-service publishes `booking.held.v1`.
    channel: {$ref: '#/channels/BookingHeld'}
    tags: [{name: booking-service}]
  webhookReceivesBookingHeld:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingHeld'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingOffered:
    action: send
    description: booking-service publishes `booking.offered.v1`.
    channel: {$ref: '#/channels/BookingOffered'}
    tags: [{name: booking-service}]
  webhookReceivesBookingOffered:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingOffered'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingConfirmed:
    action: send
    description: booking-service publishes `booking.confirmed.v1`.
    channel: {$ref: '#/channels/BookingConfirmed'}
    tags: [{name: booking-service}]
  webhookReceivesBookingConfirmed:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingConfirmed'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingRequested:
    action: send
    description: booking-service publishes `booking.requested.v1`.
    channel: {$ref: '#/channels/BookingRequested'}
    tags: [{name: booking-service}]
  webhookReceivesBookingRequested:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingRequested'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingRefused:
    action: send
    description: booking-service publishes `booking.refused.v1`.
    channel: {$ref: '#/channels/BookingRefused'}
    tags: [{name: booking-service}]
  webhookReceivesBookingRefused:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingRefused'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingWaitingEnded:
    action: send
    description: booking-service publishes `booking.waiting_ended.v1`.
    channel: {$ref: '#/channels/BookingWaitingEnded'}
    tags: [{name: booking-service}]
  webhookReceivesBookingWaitingEnded:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingWaitingEnded'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  identitySendsApplicationDecided:
    action: send
    description: identity-service publishes `application.decided.v1`.
    channel: {$ref: '#/channels/ApplicationDecided'}
    tags: [{name: identity-service}]
  orderSendsClaimDeclined:
    action: send
    description: order-service publishes `claim.declined.v1`.
    channel: {$ref: '#/channels/ClaimDeclined'}
    tags: [{name: order-service}]
  orderSendsAccountOrderAdjusted:
    action: send
    description: order-service publishes `account.order_adjusted.v1`.
    channel: {$ref: '#/channels/AccountOrderAdjusted'}
    tags: [{name: order-service}]
  bookingSendsAccountBookingAdjusted:
    action: send
    description: booking-service publishes `account.booking_adjusted.v1`.
    channel: {$ref: '#/channels/AccountBookingAdjusted'}
    tags: [{name: booking-service}]
  orderSendsRefundDue:
    action: send
    description: order-service publishes `refund.due.v1`.
    channel: {$ref: '#/channels/RefundDue'}
    tags: [{name: order-service}]
  webhookReceivesApplicationDecided:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/ApplicationDecided'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesClaimDeclined:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/ClaimDeclined'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesAccountOrderAdjusted:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/AccountOrderAdjusted'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesAccountBookingAdjusted:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/AccountBookingAdjusted'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesRefundDue:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/RefundDue'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingDelayed:
    action: send
    description: booking-service publishes `booking.delayed.v1`.
    channel: {$ref: '#/channels/BookingDelayed'}
    tags: [{name: booking-service}]
  webhookReceivesBookingDelayed:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingDelayed'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingCodeNotSent:
    action: send
    description: booking-service publishes `booking.code_not_sent.v1`.
    channel: {$ref: '#/channels/BookingCodeNotSent'}
    tags: [{name: booking-service}]
  webhookReceivesBookingCodeNotSent:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingCodeNotSent'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingChanged:
    action: send
    description: booking-service publishes `booking.changed.v1`.
    channel: {$ref: '#/channels/BookingChanged'}
    tags: [{name: booking-service}]
  webhookReceivesBookingChanged:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingChanged'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingStarted:
    action: send
    description: booking-service publishes `booking.started.v1`.
    channel: {$ref: '#/channels/BookingStarted'}
    tags: [{name: booking-service}]
  webhookReceivesBookingStarted:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingStarted'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingCompleted:
    action: send
    description: booking-service publishes `booking.completed.v1`.
    channel: {$ref: '#/channels/BookingCompleted'}
    tags: [{name: booking-service}]
  webhookReceivesBookingCompleted:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingCompleted'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingCancelled:
    action: send
    description: booking-service publishes `booking.cancelled.v1`.
    channel: {$ref: '#/channels/BookingCancelled'}
    tags: [{name: booking-service}]
  webhookReceivesBookingCancelled:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingCancelled'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingExpired:
    action: send
    description: booking-service publishes `booking.expired.v1`.
    channel: {$ref: '#/channels/BookingExpired'}
    tags: [{name: booking-service}]
  webhookReceivesBookingExpired:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingExpired'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingNoShow:
    action: send
    description: booking-service publishes `booking.no_show.v1`.
    channel: {$ref: '#/channels/BookingNoShow'}
    tags: [{name: booking-service}]
  webhookReceivesBookingNoShow:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingNoShow'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  bookingSendsBookingOverdue:
    action: send
    description: booking-service publishes `booking.overdue.v1`.
    channel: {$ref: '#/channels/BookingOverdue'}
    tags: [{name: booking-service}]
  bookingSendsBookingReminded:
    action: send
    description: booking-service publishes `booking.reminded.v1`.
    channel: {$ref: '#/channels/BookingReminded'}
    tags: [{name: booking-service}]
  webhookReceivesBookingOverdue:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingOverdue'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesBookingReminded:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/BookingReminded'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  storeSendsStoreDemandUnmet:
    action: send
    description: store-service publishes `store.demand_unmet.v1`.
    channel: {$ref: '#/channels/StoreDemandUnmet'}
    tags: [{name: store-service}]
  storeSendsStoreListed:
    action: send
    description: store-service publishes `store.listed.v1`.
    channel: {$ref: '#/channels/StoreListed'}
    tags: [{name: store-service}]
  bookingSendsFacilityListed:
    action: send
    description: booking-service publishes `facility.listed.v1`.
    channel: {$ref: '#/channels/FacilityListed'}
    tags: [{name: booking-service}]
  recyclingSendsRecyclingPointListed:
    action: send
    description: recycling-service publishes `recycling.point_listed.v1`.
    channel: {$ref: '#/channels/RecyclingPointListed'}
    tags: [{name: recycling-service}]
  bookingSendsBookingTurnedAway:
    action: send
    description: booking-service publishes `booking.turned_away.v1`.
    channel: {$ref: '#/channels/BookingTurnedAway'}
    tags: [{name: booking-service}]
  citySendsOutletDoubted:
    action: send
    description: city-service publishes `outlet.doubted.v1`.
    channel: {$ref: '#/channels/OutletDoubted'}
    tags: [{name: city-service}]
  citySendsProjectChanged:
    action: send
    description: city-service publishes `project.changed.v1`.
    channel: {$ref: '#/channels/ProjectChanged'}
    tags: [{name: city-service}]
  citySendsCircleGraded:
    action: send
    description: city-service publishes `circle.graded.v1`.
    channel: {$ref: '#/channels/CircleGraded'}
    tags: [{name: city-service}]
  citySendsWishAnswered:
    action: send
    description: city-service publishes `wish.answered.v1`.
    channel: {$ref: '#/channels/WishAnswered'}
    tags: [{name: city-service}]
  webhookReceivesOutletDoubted:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/OutletDoubted'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesProjectChanged:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/ProjectChanged'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesCircleGraded:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/CircleGraded'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  webhookReceivesWishAnswered:
    action: receive
    description: webhook-service delivers the event to the parties it concerns.
    channel: {$ref: '#/channels/WishAnswered'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  citySendsResidentForgottenByCity:
    action: send
    description: city-service publishes `resident.forgotten_by_city.v1`.
    channel: {$ref: '#/channels/ResidentForgottenByCity'}
    tags: [{name: city-service}]
  cityReceivesStoreDemandUnmet:
    action: receive
    description: city-service counts unmet demand for goods.
    channel: {$ref: '#/channels/StoreDemandUnmet'}
    tags: [{name: city-service}]
    bindings: {$ref: '#/components/operationBindings/city'}
  orderReceivesStoreListed:
    action: receive
    description: order-service cancels the rounds that the store cannot hand out any more.
    channel: {$ref: '#/channels/StoreListed'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
  dispatchReceivesStoreListed:
    action: receive
    description: dispatch-service stores the store's chain.
    channel: {$ref: '#/channels/StoreListed'}
    tags: [{name: dispatch-service}]
    bindings: {$ref: '#/components/operationBindings/dispatch'}
  webhookReceivesStoreListed:
    action: receive
    description: webhook-service stores the store's chain.
    channel: {$ref: '#/channels/StoreListed'}
    tags: [{name: webhook-service}]
    bindings: {$ref: '#/components/operationBindings/webhook'}
  cityReceivesStoreListed:
    action: receive
    description: city-service updates the outlet's listing.
    channel: {$ref: '#/channels/StoreListed'}
    tags: [{name: city-service}]
    bindings: {$ref: '#/components/operationBindings/city'}
  cityReceivesFacilityListed:
    action: receive
    description: city-service updates the outlet's listing.
    channel: {$ref: '#/channels/FacilityListed'}
    tags: [{name: city-service}]
    bindings: {$ref: '#/components/operationBindings/city'}
  cityReceivesRecyclingPointListed:
    action: receive
    description: city-service updates the outlet's listing.
    channel: {$ref: '#/channels/RecyclingPointListed'}
    tags: [{name: city-service}]
    bindings: {$ref: '#/components/operationBindings/city'}
  cityReceivesBookingTurnedAway:
    action: receive
    description: city-service counts unmet demand for bookings.
    channel: {$ref: '#/channels/BookingTurnedAway'}
    tags: [{name: city-service}]
    bindings: {$ref: '#/components/operationBindings/city'}
  cityReceivesStoreOrderReady:
    action: receive
    description: city-service records that the outlet is active.
    channel: {$ref: '#/channels/StoreOrderReady'}
    tags: [{name: city-service}]
    bindings: {$ref: '#/components/operationBindings/city'}
  cityReceivesBookingCompleted:
    action: receive
    description: city-service records that the outlet is active.
    channel: {$ref: '#/channels/BookingCompleted'}
    tags: [{name: city-service}]
    bindings: {$ref: '#/components/operationBindings/city'}
  cityReceivesRecyclingWeighInCredited:
    action: receive
    description: city-service records that the outlet is active.
    channel: {$ref: '#/channels/RecyclingWeighInCredited'}
    tags: [{name: city-service}]
    bindings: {$ref: '#/components/operationBindings/city'}
  cityReceivesResidentErased:
    action: receive
    description: city-service erases the resident's data.
    channel: {$ref: '#/channels/ResidentErased'}
    tags: [{name: city-service}]
    bindings: {$ref: '#/components/operationBindings/city'}
  orderReceivesResidentForgottenByCity:
    action: receive
    description: order-service consumes `resident.forgotten_by_city.v1`.
    channel: {$ref: '#/channels/ResidentForgottenByCity'}
    tags: [{name: order-service}]
    bindings: {$ref: '#/components/operationBindings/order'}
components:
  channelBindings:
    events:
      amqp:
        is: routingKey
        exchange: {name: yike.events, type: topic, durable: true, autoDelete: false, vhost: /}
        bindingVersion: 0.3.0
  operationBindings:
    identity:
      amqp: {ack: true, bindingVersion: 0.3.0}
    order:
      amqp: {ack: true, bindingVersion: 0.3.0}
    store:
      amqp: {ack: true, bindingVersion: 0.3.0}
    dispatch:
      amqp: {ack: true, bindingVersion: 0.3.0}
    webhook:
      amqp: {ack: true, bindingVersion: 0.3.0}
    booking:
      amqp: {ack: true, bindingVersion: 0.3.0}
    recycling:
      amqp: {ack: true, bindingVersion: 0.3.0}
    city:
      amqp: {ack: true, bindingVersion: 0.3.0}
  messages:
    OrderPlaced:
      name: order.placed.v1
      title: An order was placed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: order.placed.v1}
                data: {$ref: './events/order.placed.v1.schema.json'}
    SandboxTold:
      name: sandbox.told.v1
      title: An event occurred for a test order
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: sandbox.told.v1}
                data: {$ref: './events/sandbox.told.v1.schema.json'}
    OrderAuthorised:
      name: order.authorised.v1
      title: The payment was authorised
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: order.authorised.v1}
                data: {$ref: './events/order.authorised.v1.schema.json'}
    OrderOffered:
      name: order.offered.v1
      title: The order was offered to a store
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: order.offered.v1}
                data: {$ref: './events/order.offered.v1.schema.json'}
    OrderAccepted:
      name: order.accepted.v1
      title: The order was accepted by a store
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: order.accepted.v1}
                data: {$ref: './events/order.accepted.v1.schema.json'}
    OrderReady:
      name: order.ready.v1
      title: The order is ready
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: order.ready.v1}
                data: {$ref: './events/order.ready.v1.schema.json'}
    OrderCompleted:
      name: order.completed.v1
      title: The order was completed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: order.completed.v1}
                data: {$ref: './events/order.completed.v1.schema.json'}
    OrderCancelled:
      name: order.cancelled.v1
      title: The order was cancelled
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: order.cancelled.v1}
                data: {$ref: './events/order.cancelled.v1.schema.json'}
    OrderUnfulfilled:
      name: order.unfulfilled.v1
      title: No store could fulfil the order
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: order.unfulfilled.v1}
                data: {$ref: './events/order.unfulfilled.v1.schema.json'}
    OrderReturned:
      name: order.returned.v1
      title: The order was returned
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: order.returned.v1}
                data: {$ref: './events/order.returned.v1.schema.json'}
    RoundClosed:
      name: round.closed.v1
      title: A round was closed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: round.closed.v1}
                data: {$ref: './events/round.closed.v1.schema.json'}
    OrderRefunded:
      name: order.refunded.v1
      title: The order was refunded
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: order.refunded.v1}
                data: {$ref: './events/order.refunded.v1.schema.json'}
    StoreOfferMade:
      name: store.offer_made.v1
      title: A store was offered the order
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: store.offer_made.v1}
                data: {$ref: './events/store.offer_made.v1.schema.json'}
    StoreOfferAccepted:
      name: store.offer_accepted.v1
      title: The store accepted the offer
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: store.offer_accepted.v1}
                data: {$ref: './events/store.offer_accepted.v1.schema.json'}
    StoreOfferDeclined:
      name: store.offer_declined.v1
      title: The store declined the offer
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: store.offer_declined.v1}
                data: {$ref: './events/store.offer_declined.v1.schema.json'}
    StoreOfferExpired:
      name: store.offer_expired.v1
      title: The offer to the store expired
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: store.offer_expired.v1}
                data: {$ref: './events/store.offer_expired.v1.schema.json'}
    StoreOfferReminded:
      name: store.offer_reminded.v1
      title: The last store has not responded to its offer
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: store.offer_reminded.v1}
                data: {$ref: './events/store.offer_reminded.v1.schema.json'}
    StoreRoutingFailed:
      name: store.routing_failed.v1
      title: Routing found no store
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: store.routing_failed.v1}
                data: {$ref: './events/store.routing_failed.v1.schema.json'}
    StoreOwnerLeft:
      name: store.owner_left.v1
      title: The owner of a store has left
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: store.owner_left.v1}
                data: {$ref: './events/store.owner_left.v1.schema.json'}
    StoreOfferExtended:
      name: store.offer_extended.v1
      title: A store got more time to respond to its offer
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: store.offer_extended.v1}
                data: {$ref: './events/store.offer_extended.v1.schema.json'}
    StorePickupHeld:
      name: store.pickup_held.v1
      title: A store holds a pickup order for a later window
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: store.pickup_held.v1}
                data: {$ref: './events/store.pickup_held.v1.schema.json'}
    OrderPickupMoved:
      name: order.pickup_moved.v1
      title: A pickup order has gone to another store
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: order.pickup_moved.v1}
                data: {$ref: './events/order.pickup_moved.v1.schema.json'}
    StoreMoved:
      name: store.moved.v1
      title: The store of a pickup order has moved
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: store.moved.v1}
                data: {$ref: './events/store.moved.v1.schema.json'}
    StoreHoursChanged:
      name: store.hours_changed.v1
      title: The hours of a store with a packed order changed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: store.hours_changed.v1}
                data: {$ref: './events/store.hours_changed.v1.schema.json'}
    StoreOrderReady:
      name: store.order_ready.v1
      title: The store packed the bag
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: store.order_ready.v1}
                data: {$ref: './events/store.order_ready.v1.schema.json'}
    StoreBagRestocked:
      name: store.bag_restocked.v1
      title: The store restocked a returned bag
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: store.bag_restocked.v1}
                data: {$ref: './events/store.bag_restocked.v1.schema.json'}
    StoreCounterReserved:
      name: store.counter_reserved.v1
      title: The store reserved stock for a counter order
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: store.counter_reserved.v1}
                data: {$ref: './events/store.counter_reserved.v1.schema.json'}
    DeliveryCreated:
      name: delivery.created.v1
      title: A delivery was created
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: delivery.created.v1}
                data: {$ref: './events/delivery.created.v1.schema.json'}
    DeliveryAssigned:
      name: delivery.assigned.v1
      title: A courier was assigned to the delivery
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: delivery.assigned.v1}
                data: {$ref: './events/delivery.assigned.v1.schema.json'}
    DeliveryUnassigned:
      name: delivery.unassigned.v1
      title: The courier was unassigned from the delivery
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: delivery.unassigned.v1}
                data: {$ref: './events/delivery.unassigned.v1.schema.json'}
    DeliveryAtPickup:
      name: delivery.at_pickup.v1
      title: The courier arrived at the store
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: delivery.at_pickup.v1}
                data: {$ref: './events/delivery.at_pickup.v1.schema.json'}
    DeliveryPickedUp:
      name: delivery.picked_up.v1
      title: The courier picked up the bag
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: delivery.picked_up.v1}
                data: {$ref: './events/delivery.picked_up.v1.schema.json'}
    DeliveryAtDropoff:
      name: delivery.at_dropoff.v1
      title: The courier arrived at the destination
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: delivery.at_dropoff.v1}
                data: {$ref: './events/delivery.at_dropoff.v1.schema.json'}
    DeliveryDelivered:
      name: delivery.delivered.v1
      title: The bag was delivered
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: delivery.delivered.v1}
                data: {$ref: './events/delivery.delivered.v1.schema.json'}
    DeliveryReturning:
      name: delivery.returning.v1
      title: The courier is returning the bag
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: delivery.returning.v1}
                data: {$ref: './events/delivery.returning.v1.schema.json'}
    DeliveryRetimed:
      name: delivery.retimed.v1
      title: The arrival time of a delivery changed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: delivery.retimed.v1}
                data: {$ref: './events/delivery.retimed.v1.schema.json'}
    DeliveryCorrected:
      name: delivery.corrected.v1
      title: A step or payment of a delivery was corrected
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: delivery.corrected.v1}
                data: {$ref: './events/delivery.corrected.v1.schema.json'}
    DeliveryReturned:
      name: delivery.returned.v1
      title: The bag was returned to the store
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: delivery.returned.v1}
                data: {$ref: './events/delivery.returned.v1.schema.json'}
    DeliveryCancelled:
      name: delivery.cancelled.v1
      title: The delivery was cancelled
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: delivery.cancelled.v1}
                data: {$ref: './events/delivery.cancelled.v1.schema.json'}
    DeliveryCourierWanted:
      name: delivery.courier_wanted.v1
      title: No courier was found 10 minutes after the bag was ready
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: delivery.courier_wanted.v1}
                data: {$ref: './events/delivery.courier_wanted.v1.schema.json'}
    DeliveryOffered:
      name: delivery.offered.v1
      title: A delivery was offered to a courier
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: delivery.offered.v1}
                data: {$ref: './events/delivery.offered.v1.schema.json'}
    DeliveryNoCourier:
      name: delivery.no_courier.v1
      title: No courier was found 20 minutes after the bag was ready
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: delivery.no_courier.v1}
                data: {$ref: './events/delivery.no_courier.v1.schema.json'}
    DeliveryIncidentRaised:
      name: delivery.incident_raised.v1
      title: A courier carrying the bag stopped reporting
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: delivery.incident_raised.v1}
                data: {$ref: './events/delivery.incident_raised.v1.schema.json'}
    DeliveryIncidentResolved:
      name: delivery.incident_resolved.v1
      title: An operator resolved a delivery incident
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: delivery.incident_resolved.v1}
                data: {$ref: './events/delivery.incident_resolved.v1.schema.json'}
    WebhookEndpointDisabled:
      name: webhook.endpoint_disabled.v1
      title: A webhook endpoint was disabled
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: webhook.endpoint_disabled.v1}
                data: {$ref: './events/webhook.endpoint_disabled.v1.schema.json'}
    WebhookEndpointTested:
      name: webhook.endpoint_tested.v1
      title: A webhook endpoint test was requested
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: webhook.endpoint_tested.v1}
                data: {$ref: './events/webhook.endpoint_tested.v1.schema.json'}
    PhotoReleasedByOrder:
      name: photo.released_by_order.v1
      title: order-service no longer needs a photo
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: photo.released_by_order.v1}
                data: {$ref: './events/photo.released_by_order.v1.schema.json'}
    PhotoReleasedByBooking:
      name: photo.released_by_booking.v1
      title: booking-service no longer needs a photo
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: photo.released_by_booking.v1}
                data: {$ref: './events/photo.released_by_booking.v1.schema.json'}
    PhotoReleasedByRecycling:
      name: photo.released_by_recycling.v1
      title: recycling-service no longer needs a photo
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: photo.released_by_recycling.v1}
                data: {$ref: './events/photo.released_by_recycling.v1.schema.json'}
    ResidentErased:
      name: resident.erased.v1
      title: A resident's data must be erased
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: resident.erased.v1}
                data: {$ref: './events/resident.erased.v1.schema.json'}
    ResidentForgottenByDispatch:
      name: resident.forgotten_by_dispatch.v1
      title: dispatch-service erased a resident's data
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: resident.forgotten_by_dispatch.v1}
                data: {$ref: './events/resident.forgotten_by_dispatch.v1.schema.json'}
    ResidentForgottenByIdentity:
      name: resident.forgotten_by_identity.v1
      title: identity-service erased a resident's data
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: resident.forgotten_by_identity.v1}
                data: {$ref: './events/resident.forgotten_by_identity.v1.schema.json'}
    ResidentForgottenByBooking:
      name: resident.forgotten_by_booking.v1
      title: booking-service erased a resident's data
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: resident.forgotten_by_booking.v1}
                data: {$ref: './events/resident.forgotten_by_booking.v1.schema.json'}
    ResidentForgottenByRecycling:
      name: resident.forgotten_by_recycling.v1
      title: recycling-service erased a resident's data
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: resident.forgotten_by_recycling.v1}
                data: {$ref: './events/resident.forgotten_by_recycling.v1.schema.json'}
    LanguageWordsChanged:
      name: language.words_changed.v1
      title: The word lists of the language files changed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: language.words_changed.v1}
                data: {$ref: './events/language.words_changed.v1.schema.json'}
    HolidaysChanged:
      name: holidays.changed.v1
      title: The city's holidays changed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: holidays.changed.v1}
                data: {$ref: './events/holidays.changed.v1.schema.json'}
    OrganisationRetired:
      name: organisation.retired.v1
      title: A platform, chain or fleet was retired
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: organisation.retired.v1}
                data: {$ref: './events/organisation.retired.v1.schema.json'}
    OrganisationRestored:
      name: organisation.restored.v1
      title: A platform, chain or fleet was restored
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: organisation.restored.v1}
                data: {$ref: './events/organisation.restored.v1.schema.json'}
    MandateEnded:
      name: mandate.ended.v1
      title: A mandate to act for a resident ended
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: mandate.ended.v1}
                data: {$ref: './events/mandate.ended.v1.schema.json'}
    ResidentForgottenByWebhook:
      name: resident.forgotten_by_webhook.v1
      title: webhook-service erased a resident's data
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: resident.forgotten_by_webhook.v1}
                data: {$ref: './events/resident.forgotten_by_webhook.v1.schema.json'}
    RecyclingAlarmRaised:
      name: recycling.alarm_raised.v1
      title: A bin alarm was raised
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.alarm_raised.v1}
                data: {$ref: './events/recycling.alarm_raised.v1.schema.json'}
    RecyclingAlarmCleared:
      name: recycling.alarm_cleared.v1
      title: A bin alarm was cleared
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.alarm_cleared.v1}
                data: {$ref: './events/recycling.alarm_cleared.v1.schema.json'}
    RecyclingWeighInCredited:
      name: recycling.weigh_in_credited.v1
      title: A weigh-in was credited
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.weigh_in_credited.v1}
                data: {$ref: './events/recycling.weigh_in_credited.v1.schema.json'}
    RecyclingWeighInHeld:
      name: recycling.weigh_in_held.v1
      title: A weigh-in was held for review
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.weigh_in_held.v1}
                data: {$ref: './events/recycling.weigh_in_held.v1.schema.json'}
    RecyclingWeighInReviewed:
      name: recycling.weigh_in_reviewed.v1
      title: A held weigh-in was reviewed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.weigh_in_reviewed.v1}
                data: {$ref: './events/recycling.weigh_in_reviewed.v1.schema.json'}
    RecyclingWeighInCorrected:
      name: recycling.weigh_in_corrected.v1
      title: A weigh-in was corrected
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.weigh_in_corrected.v1}
                data: {$ref: './events/recycling.weigh_in_corrected.v1.schema.json'}
    RecyclingCustodyRecorded:
      name: recycling.custody_recorded.v1
      title: A waste handover was recorded
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.custody_recorded.v1}
                data: {$ref: './events/recycling.custody_recorded.v1.schema.json'}
    CreditAsked:
      name: credit.asked.v1
      title: A credit payment step was requested
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: credit.asked.v1}
                data: {$ref: './events/credit.asked.v1.schema.json'}
    CreditAnswered:
      name: credit.answered.v1
      title: A credit payment step finished
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: credit.answered.v1}
                data: {$ref: './events/credit.answered.v1.schema.json'}
    TakeBackAsked:
      name: takeback.asked.v1
      title: An appliance take-back was requested
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: takeback.asked.v1}
                data: {$ref: './events/takeback.asked.v1.schema.json'}
    TakeBackWithdrawn:
      name: takeback.withdrawn.v1
      title: An appliance take-back was withdrawn
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: takeback.withdrawn.v1}
                data: {$ref: './events/takeback.withdrawn.v1.schema.json'}
    TakeBackAnswered:
      name: takeback.answered.v1
      title: An appliance take-back was processed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: takeback.answered.v1}
                data: {$ref: './events/takeback.answered.v1.schema.json'}
    RecyclingStopFinished:
      name: recycling.stop_finished.v1
      title: A crew finished a stop
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.stop_finished.v1}
                data: {$ref: './events/recycling.stop_finished.v1.schema.json'}
    RecyclingRouteChanged:
      name: recycling.route_changed.v1
      title: A crew's route changed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.route_changed.v1}
                data: {$ref: './events/recycling.route_changed.v1.schema.json'}
    RecyclingPickupBooked:
      name: recycling.pickup_booked.v1
      title: A pickup was booked
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.pickup_booked.v1}
                data: {$ref: './events/recycling.pickup_booked.v1.schema.json'}
    RecyclingPickupChanged:
      name: recycling.pickup_changed.v1
      title: A booked pickup was changed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.pickup_changed.v1}
                data: {$ref: './events/recycling.pickup_changed.v1.schema.json'}
    RecyclingPickupReminded:
      name: recycling.pickup_reminded.v1
      title: A pickup is due soon
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.pickup_reminded.v1}
                data: {$ref: './events/recycling.pickup_reminded.v1.schema.json'}
    RecyclingPickupExpired:
      name: recycling.pickup_expired.v1
      title: A pickup hold expired
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.pickup_expired.v1}
                data: {$ref: './events/recycling.pickup_expired.v1.schema.json'}
    RecyclingPickupCancelled:
      name: recycling.pickup_cancelled.v1
      title: A pickup was cancelled
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.pickup_cancelled.v1}
                data: {$ref: './events/recycling.pickup_cancelled.v1.schema.json'}
    RecyclingPickupCollected:
      name: recycling.pickup_collected.v1
      title: A pickup was collected
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.pickup_collected.v1}
                data: {$ref: './events/recycling.pickup_collected.v1.schema.json'}
    RecyclingPickupCorrected:
      name: recycling.pickup_corrected.v1
      title: A pickup was corrected or refunded
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.pickup_corrected.v1}
                data: {$ref: './events/recycling.pickup_corrected.v1.schema.json'}
    RecyclingPickupNotCollected:
      name: recycling.pickup_not_collected.v1
      title: A pickup was not collected
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.pickup_not_collected.v1}
                data: {$ref: './events/recycling.pickup_not_collected.v1.schema.json'}
    CellHoldRequested:
      name: cell.hold_requested.v1
      title: A locker cell was requested for a bag
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: cell.hold_requested.v1}
                data: {$ref: './events/cell.hold_requested.v1.schema.json'}
    CellReleaseRequested:
      name: cell.release_requested.v1
      title: A locker cell is no longer needed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: cell.release_requested.v1}
                data: {$ref: './events/cell.release_requested.v1.schema.json'}
    CellHoldGranted:
      name: cell.hold_granted.v1
      title: A locker cell was reserved
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: cell.hold_granted.v1}
                data: {$ref: './events/cell.hold_granted.v1.schema.json'}
    CellHoldRefused:
      name: cell.hold_refused.v1
      title: No locker cell could be reserved
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: cell.hold_refused.v1}
                data: {$ref: './events/cell.hold_refused.v1.schema.json'}
    CellOpened:
      name: cell.opened.v1
      title: A locker cell was opened
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: cell.opened.v1}
                data: {$ref: './events/cell.opened.v1.schema.json'}
    CellHoldExpired:
      name: cell.hold_expired.v1
      title: A locker cell's contents were not collected in time
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: cell.hold_expired.v1}
                data: {$ref: './events/cell.hold_expired.v1.schema.json'}
    CellHoldReleased:
      name: cell.hold_released.v1
      title: A locker cell was released
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: cell.hold_released.v1}
                data: {$ref: './events/cell.hold_released.v1.schema.json'}
    OrderLockerChoiceWanted:
      name: order.locker_choice_wanted.v1
      title: The order needs another locker
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: order.locker_choice_wanted.v1}
                data: {$ref: './events/order.locker_choice_wanted.v1.schema.json'}
    OrderChangedToPickup:
      name: order.changed_to_pickup.v1
      title: The order was changed to a pickup
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: order.changed_to_pickup.v1}
                data: {$ref: './events/order.changed_to_pickup.v1.schema.json'}
    OrderPassedOn:
      name: order.passed_on.v1
      title: The store passed an order on
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: order.passed_on.v1}
                data: {$ref: './events/order.passed_on.v1.schema.json'}
    OrderPostponed:
      name: order.postponed.v1
      title: The order was postponed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: order.postponed.v1}
                data: {$ref: './events/order.postponed.v1.schema.json'}
    OrderRedirected:
      name: order.redirected.v1
      title: The order was redirected
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: order.redirected.v1}
                data: {$ref: './events/order.redirected.v1.schema.json'}
    BookingDamageReported:
      name: booking.damage_reported.v1
      title: Damage or loss was reported
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.damage_reported.v1}
                data: {$ref: './events/booking.damage_reported.v1.schema.json'}
    BookingCharged:
      name: booking.charged.v1
      title: A booking was charged
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.charged.v1}
                data: {$ref: './events/booking.charged.v1.schema.json'}
    BookingDueSoon:
      name: booking.due_soon.v1
      title: A loan is due soon
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.due_soon.v1}
                data: {$ref: './events/booking.due_soon.v1.schema.json'}
    BookingWorkerDeparted:
      name: booking.worker_departed.v1
      title: A worker has left for a visit
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.worker_departed.v1}
                data: {$ref: './events/booking.worker_departed.v1.schema.json'}
    BookingCorrected:
      name: booking.corrected.v1
      title: A booking was corrected
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.corrected.v1}
                data: {$ref: './events/booking.corrected.v1.schema.json'}
    BookingRefunded:
      name: booking.refunded.v1
      title: A booking was refunded
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.refunded.v1}
                data: {$ref: './events/booking.refunded.v1.schema.json'}
    MedicineGiven:
      name: medicine.given.v1
      title: Medicine was dispensed to a resident
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: medicine.given.v1}
                data: {$ref: './events/medicine.given.v1.schema.json'}
    MedicineRecalled:
      name: medicine.recalled.v1
      title: Medicine dispensed to a resident was recalled
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: medicine.recalled.v1}
                data: {$ref: './events/medicine.recalled.v1.schema.json'}
    BookingHeld:
      name: booking.held.v1
      title: A booking was placed on hold
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.held.v1}
                data: {$ref: './events/booking.held.v1.schema.json'}
    BookingOffered:
      name: booking.offered.v1
      title: A time was offered to a resident on the waiting list
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.offered.v1}
                data: {$ref: './events/booking.offered.v1.schema.json'}
    BookingConfirmed:
      name: booking.confirmed.v1
      title: A booking was confirmed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.confirmed.v1}
                data: {$ref: './events/booking.confirmed.v1.schema.json'}
    BookingWaitingEnded:
      name: booking.waiting_ended.v1
      title: A waiting list entry ended because its time was closed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.waiting_ended.v1}
                data: {$ref: './events/booking.waiting_ended.v1.schema.json'}
    ApplicationDecided:
      name: application.decided.v1
      title: An application to join was decided
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: application.decided.v1}
                data: {$ref: './events/application.decided.v1.schema.json'}
    ClaimDeclined:
      name: claim.declined.v1
      title: A refund claim was declined
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: claim.declined.v1}
                data: {$ref: './events/claim.declined.v1.schema.json'}
    AccountOrderAdjusted:
      name: account.order_adjusted.v1
      title: A party's share of an order changed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: account.order_adjusted.v1}
                data: {$ref: './events/account.order_adjusted.v1.schema.json'}
    AccountBookingAdjusted:
      name: account.booking_adjusted.v1
      title: A facility's share of a booking changed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: account.booking_adjusted.v1}
                data: {$ref: './events/account.booking_adjusted.v1.schema.json'}
    RefundDue:
      name: refund.due.v1
      title: A cash refund is waiting to be collected
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: refund.due.v1}
                data: {$ref: './events/refund.due.v1.schema.json'}
    BookingDelayed:
      name: booking.delayed.v1
      title: A booking is delayed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.delayed.v1}
                data: {$ref: './events/booking.delayed.v1.schema.json'}
    BookingCodeNotSent:
      name: booking.code_not_sent.v1
      title: An access code did not reach a lock
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.code_not_sent.v1}
                data: {$ref: './events/booking.code_not_sent.v1.schema.json'}
    BookingRefused:
      name: booking.refused.v1
      title: A booking was refused
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.refused.v1}
                data: {$ref: './events/booking.refused.v1.schema.json'}
    BookingRequested:
      name: booking.requested.v1
      title: A booking awaits approval
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.requested.v1}
                data: {$ref: './events/booking.requested.v1.schema.json'}
    BookingChanged:
      name: booking.changed.v1
      title: A booking was rescheduled
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.changed.v1}
                data: {$ref: './events/booking.changed.v1.schema.json'}
    BookingStarted:
      name: booking.started.v1
      title: A booking started
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.started.v1}
                data: {$ref: './events/booking.started.v1.schema.json'}
    BookingCompleted:
      name: booking.completed.v1
      title: A booking was completed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.completed.v1}
                data: {$ref: './events/booking.completed.v1.schema.json'}
    BookingCancelled:
      name: booking.cancelled.v1
      title: A booking was cancelled
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.cancelled.v1}
                data: {$ref: './events/booking.cancelled.v1.schema.json'}
    BookingExpired:
      name: booking.expired.v1
      title: A booking hold expired
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.expired.v1}
                data: {$ref: './events/booking.expired.v1.schema.json'}
    BookingNoShow:
      name: booking.no_show.v1
      title: A booking was a no-show
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.no_show.v1}
                data: {$ref: './events/booking.no_show.v1.schema.json'}
    BookingOverdue:
      name: booking.overdue.v1
      title: Borrowed items are overdue
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.overdue.v1}
                data: {$ref: './events/booking.overdue.v1.schema.json'}
    BookingReminded:
      name: booking.reminded.v1
      title: A booking starts in two hours
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.reminded.v1}
                data: {$ref: './events/booking.reminded.v1.schema.json'}
    StoreDemandUnmet:
      name: store.demand_unmet.v1
      title: Demand for goods was not met
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: store.demand_unmet.v1}
                data: {$ref: './events/store.demand_unmet.v1.schema.json'}
    StoreListed:
      name: store.listed.v1
      title: A store's listing was published
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: store.listed.v1}
                data: {$ref: './events/store.listed.v1.schema.json'}
    FacilityListed:
      name: facility.listed.v1
      title: A facility's listing was published
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: facility.listed.v1}
                data: {$ref: './events/facility.listed.v1.schema.json'}
    RecyclingPointListed:
      name: recycling.point_listed.v1
      title: A recycling point's listing was published
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: recycling.point_listed.v1}
                data: {$ref: './events/recycling.point_listed.v1.schema.json'}
    BookingTurnedAway:
      name: booking.turned_away.v1
      title: Booking requests found no availability
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: booking.turned_away.v1}
                data: {$ref: './events/booking.turned_away.v1.schema.json'}
    OutletDoubted:
      name: outlet.doubted.v1
      title: An outlet may have closed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: outlet.doubted.v1}
                data: {$ref: './events/outlet.doubted.v1.schema.json'}
    ProjectChanged:
      name: project.changed.v1
      title: A city project changed state
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: project.changed.v1}
                data: {$ref: './events/project.changed.v1.schema.json'}
    WishAnswered:
      name: wish.answered.v1
      title: A resident's wish was updated
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: wish.answered.v1}
                data: {$ref: './events/wish.answered.v1.schema.json'}
    CircleGraded:
      name: circle.graded.v1
      title: A 15-minute circle's assessment changed
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: circle.graded.v1}
                data: {$ref: './events/circle.graded.v1.schema.json'}
    ResidentForgottenByCity:
      name: resident.forgotten_by_city.v1
      title: city-service erased a resident's data
      contentType: application/cloudevents+json
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          allOf:
            - {$ref: './events/cloudevent.schema.json'}
            - type: object
              properties:
                type: {const: resident.forgotten_by_city.v1}
                data: {$ref: './events/resident.forgotten_by_city.v1.schema.json'}
