/// Where the reason codes of the contracts become texts. `reasons.test.js` checks this table against both.

const CONSOLE = 'city/orders/record.reasons';

/**
 * The tables that must have a text for each code of a schema or an event's field. A table is `FOLDER.KEY` of the pages,
 * or `message:EVENT` for webhook-service's notifications. `-code` after it names a code that never reaches that table,
 * or for which a notification's plain text is written. `code=key` names a text that has another key.
 */
export const TABLES = {
  'booking.cancelled.reason': ['message:booking.cancelled -cancelled_by_keeper -withdrawn'],
  'booking.changed.reason': ['message:booking.changed -changed_by_keeper'],
  'booking.code_not_sent.reason': ['keeper/lock.reasons'],
  'booking.confirmed.reason': ['message:booking approved=confirmed'],
  'booking.corrected.reason': [
    'shared/booking-history.kinds -available_again',
    'message:booking.corrected -lent_early -unit_swapped -hand_out_undone',
  ],
  'booking.refused.reason': ['keeper.refusals', 'resident/changes.refusals'],
  'cell.hold_refused.reason': [CONSOLE],
  'cell.hold_released.reason': [`${CONSOLE} -collected -taken_back`],
  'delivery.unassigned.reason': [CONSOLE],
  'recycling.pickup_cancelled.reason': ['message:recycling.pickup_cancelled'],
  'recycling.pickup_not_collected.reason': [
    'message:recycling.pickup_not_collected -lapsed',
    'resident/away/pickup.reasons -missed',
  ],
  'round.closed.reason': [CONSOLE, 'resident/order/money.endReasons'],
  BinCause: ['city/recycling/bins.causes'],
  BookingCancellationReason: ['shared/booking-history.cancellationReasons'],
  'BookingRefund.reason': ['shared/booking-history.kinds'],
  'BookingRefundRequest.reason': ['shared/desk.reasons'],
  CancelReason: [CONSOLE],
  'CancellationTerms.refusal': ['shared/problems'],
  CourierDeclineReason: ['courier.declines'],
  'CrewNotice.kind': ['crew/notices.kinds'],
  DeclineReason: [CONSOLE, 'store.reasons'],
  'DeliveryStopRequest.reason': [CONSOLE],
  FailureReason: [CONSOLE, 'courier.fails', 'resident/order/money.endReasons'],
  Fault: ['city.faults', 'city/orders/record.faults'],
  HoldReason: ['city.holdReasons'],
  'ImportDoubt.reason': ['store/file.doubts'],
  AdjustmentReason: ['store/till.reasons'],
  'StockChange.reason': ['store/till.reasons'],
  IncidentDecision: [CONSOLE],
  IncidentReason: [CONSOLE, 'city.incidents'],
  'ItemFileSkippedRow.reason': ['shared/import.reasons'],
  'LockerProgress.reason': [CONSOLE],
  'NewRefusal.reason': ['keeper.refusals'],
  NoDeliveryReason: ['resident/shop.noDelivery', 'shared/address-form.noDelivery'],
  'OrderCharge.reason': ['resident/order/money.keptFor'],
  'PassOn.reason': [CONSOLE, 'store/cancel.reasons'],
  PassedOverReason: ['shared/store-choice.reasons'],
  'RecyclingPickup.reason': ['resident/away/pickup.reasons'],
  'PickupQuote.refusal': ['shared/problems'],
  'PickupRefundRequest.reason': ['city/collections/support.refundReasons', 'crew/notices.refundReasons'],
  Reason: [CONSOLE],
  RefundReason: [
    'city.refundReasons',
    'city/orders/record.refundReasons',
    'resident/receipt.reasons',
    'shared/refund.orderReasons',
  ],
  'Refusal.reason': ['keeper.refusals', 'resident/changes.refusals'],
  'RenewalTerms.refusal': ['shared/problems'],
  'TableSkippedRow.reason': ['shared/import.reasons'],
  'UnavailableCartLine.reason': [
    'resident/shop/groups -sold_out not_sold=notSold out_of_reach=outOfReach store_closed=storeClosed',
    'resident/shop sold_out=soldOut -not_sold -out_of_reach -store_closed',
  ],
  CollectionIssueReason: ['city.binIssues'],
  UnmetReason: [
    CONSOLE,
    'city/unmet.unmet',
    'resident.reasons',
    'store.counter.reasons -stores_declined -routing_timeout -store_unknown',
  ],
  UnplannedWhy: ['city.unplanned'],
  'UnsentCode.reason': ['keeper/lock.reasons'],
  WithdrawalReason: ['courier.withdraws'],
};

/** The codes that no page or notification shows, and why. */
export const NOT_SHOWN = {
  'credit.answered.reason': 'Only order-service reads it, and ends the order with `payment_refused`',
  'takeback.answered.reason': 'A take-back is ordered only through the API',
  'webhook.endpoint_disabled.reason': 'The page shows since when the endpoint fails, and its responses',
  'CollectionCause.cause': 'The console shows the fill level, the forecast and the alarm themselves',
  'Disabled.reason': 'The page shows since when the endpoint fails, and its responses',
  'OrderRepayment.cause': 'The pages choose a layout by it, and show the reason of the refund',
  'TakeBack.reason': 'A take-back is ordered only through the API',
};
