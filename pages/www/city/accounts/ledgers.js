/// The three ledgers, and which of them has a party's account.
import { urlState, viewLink } from '../../shared/url-state.js';

/**
 * @typedef {object} Ledger
 * @property {'orders' | 'sharing' | 'recycling'} name
 * @property {string} service
 * @property {string} kind the kind of its parties; empty for the ledger of orders, which has all other kinds
 * @property {string} accounts an API path
 * @property {string} transfers an API path
 */

/** @type {Ledger} */
export const ORDERS = {
  name: 'orders',
  service: 'order-service',
  kind: '',
  accounts: '/v1/accounts',
  transfers: '/v1/transfers',
};
/** @type {Ledger} */
const RECYCLING = {
  name: 'recycling',
  service: 'recycling-service',
  kind: 'crew',
  accounts: '/v1/recycling-accounts',
  transfers: '/v1/recycling-transfers',
};
/** @type {Ledger[]} */
export const LEDGERS = [
  ORDERS,
  {
    name: 'sharing',
    service: 'booking-service',
    kind: 'facility',
    accounts: '/v1/facility-accounts',
    transfers: '/v1/facility-transfers',
  },
  RECYCLING,
];

/** @param {string} party such as `store:ID`, or an internal account */
export const kindOf = party => party.split(':')[0] ?? '';

/** @param {string} party */
export const isInternal = party => !party.includes(':');

/**
 * Returns the ledger of the party in the URL. An internal account such as `provider` exists in every ledger, so the
 * parameter `kind` decides.
 * @param {string} party
 */
export const ledgerOf = party =>
  LEDGERS.find(({ kind }) => kind === (isInternal(party) ? urlState().kind : kindOf(party))) ?? ORDERS;

/**
 * @param {string} party
 * @param {Ledger} ledger
 */
export function statementLink(party, ledger) {
  const { view, section } = urlState();
  return viewLink({ view, section, party, kind: isInternal(party) ? ledger.kind : '' }, {});
}

/** The party of the fleet that uses these views; empty for an operator. */
export const viewer = { fleet: '' };

/**
 * Whether the viewer may record a transfer for the party. A fleet may do so only for its couriers.
 * @param {string} party
 */
export const maySettle = party =>
  viewer.fleet ? kindOf(party) === 'courier' : !['city', 'refunds_due', 'treasury'].includes(party);
