/// What a carrier knows about their deliveries. The courier app fills it, and so does a store that delivers itself.
import { requestJson } from '../shared/api.js';
import { blockedActions, outbox } from '../shared/outbox.js';

/** @typedef {import('../types.js').Courier} Courier */
/** @typedef {import('../types.js').CourierOffer} CourierOffer */
/** @typedef {import('../types.js').Delivery} Delivery */
/** @typedef {import('../types.js').DeliveryRecipient} DeliveryRecipient */
/** @typedef {import('../types.js').TripStop} TripStop */
/** @typedef {import('../types.js').Money} Money */
/** @typedef {{name: string, address: string, phone?: string}} Place */

export const trip = {
  id: '',
  /** @type {Courier | null} */
  courier: null,
  /**
   * The copy that the page started with, which may be out of date.
   * @type {Courier | null}
   */
  storedCourier: null,
  isChangingShift: false,
  /**
   * The response to this page's change of the shift, which needs no notice.
   * @type {Courier | null}
   */
  ownShift: null,
  /** @type {CourierOffer | null} */
  offer: null,
  /**
   * The best place to wait for an offer.
   * @type {import('../types.js').WaitingPlace | null}
   */
  waitAt: null,
  /**
   * The deliveries that the courier can take without an offer.
   * @type {import('../types.js').OpenDelivery[]}
   */
  open: [],
  /** @type {TripStop[]} */
  stops: [],
  /** @type {Record<string, Delivery>} */
  deliveries: {},
  /**
   * The deliveries that have just ended, whose payment may still be corrected.
   * @type {Delivery[]}
   */
  handedOver: [],
  /**
   * Shows a corrected delivery. Each app that carries bags sets it.
   * @type {(delivery: Delivery) => Promise<unknown> | void}
   */
  onCorrected: () => {},
  /** Called when the server has ended or changed a delivery of the trip. */
  onChanged: () => {},
  /**
   * The order numbers of the latest deliveries, because a courier cannot read one that was cancelled or reassigned.
   * @type {Record<string, number | undefined>}
   */
  numbers: {},
  /** @type {Record<string, DeliveryRecipient>} by delivery ID */
  recipients: {},
  /** @type {Record<string, Place>} */
  stores: {},
  /** @type {Money | null} */
  earned: null,
  /** The number of today's paid deliveries. */
  paidCount: 0,
  /**
   * What the latest deliveries were accepted for: the offered pay, and the expected arrival at the store in ms.
   * @type {Record<string, {pay?: Money, atStoreBy?: number}>}
   */
  terms: {},
  /**
   * Shows an order's recorded pay, and returns false if its closing screen is not open.
   * @type {(orderId: string, pay: Money) => boolean}
   */
  showPay: () => false,
  /**
   * The hand-over that the server accepted last. On a slow line, that can precede the closing screen's code.
   * @type {{action: import('../shared/outbox.js').QueuedAction, delivery: Delivery, sentAt: number} | null}
   */
  lastHandOver: null,
  /** False while the page has only its stored copy of the trip. */
  hasLoaded: false,
  /** True from the tap on Accept until the trip with that delivery has loaded. */
  isAccepting: false,
};

/** The longest delay until a corrected address is shown. */
const RECIPIENT_REFRESH_MS = 15_000;

export const STATE_AFTER_ACTION = /** @type {Record<string, string>} */ ({
  'arrive-at-pickup': 'at_pickup',
  'pick-up': 'picked_up',
  'arrive-at-dropoff': 'at_dropoff',
  'hand-over': 'delivered',
  fail: 'returning',
  return: 'returned',
  withdraw: 'pending',
});

/**
 * Returns a delivery's state including its unsent actions. A rejected action does not count.
 * @param {string} id
 */
export function stateOf(id) {
  const lastAction = blockedActions(id).length ? null : outbox.actions.filter(action => action.about === id).pop();
  return (lastAction && STATE_AFTER_ACTION[lastAction.name]) ?? trip.deliveries[id]?.state ?? 'assigned';
}

/** @typedef {{stop: TripStop, id: string, delivery: Delivery | undefined, state: string}} Step */

/**
 * When each recipient was last loaded; Infinity once it cannot change.
 * @type {Map<string, number>}
 */
const recipientLoadedAt = new Map();

/**
 * The buyer may correct the address until the bag is picked up.
 * @param {string} id
 */
export async function loadRecipient(id) {
  const state = trip.deliveries[id]?.state;
  const isFinal = state === 'picked_up' || state === 'at_dropoff';
  const before = recipientLoadedAt.get(id) ?? 0;
  // A returning bag needs its recipient only if it can still be handed over.
  if (state === 'returning' && (trip.recipients[id] || !trip.deliveries[id]?.resumable)) return;
  if (trip.recipients[id] && (before === Infinity || (!isFinal && Date.now() - before < RECIPIENT_REFRESH_MS))) return;
  /** @type {DeliveryRecipient} */
  const recipient = await requestJson('GET', `/v1/deliveries/${id}/recipient`);
  // Missing details mean that order-service was unavailable, so the stored ones stay.
  if (recipient.details || !trip.recipients[id]) trip.recipients[id] = recipient;
  if (recipient.details) recipientLoadedAt.set(id, isFinal ? Infinity : Date.now());
}
