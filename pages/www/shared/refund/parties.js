/// Names the parties in refunds and adjustments.
import { texts } from './texts.js';

/** @typedef {(party: string) => string} PartyName returns the name of a party such as `store:ID` */

/**
 * Returns the name of a role or of a kind of party, such as `store`.
 * @param {string} kind
 */
export const roleName = kind => /** @type {Record<string, string>} */ (texts.parties)[kind] ?? kind;

/**
 * Returns a party's kind, with its own name if the page can read it. Residents are never named.
 * @param {string} party
 * @param {PartyName} [partyName]
 * @param {string} [role] shown instead of the kind
 */
export function partyLabel(party, partyName, role) {
  const [kind = '', id] = party.split(':');
  return id && kind !== 'resident' && kind !== 'credit' && partyName
    ? `${partyName(party)} (${roleName(role ?? kind)})`
    : roleName(role ?? kind);
}

/**
 * Names the party of a refund's share. The payer of a voucher or subsidy has a platform's account, but did not place
 * the order.
 * @param {import('../../types.js').RefundPreview['shares'][number]} share
 * @param {{partyName?: PartyName, platformId?: string}} options
 */
export function shareLabel({ party, amount }, { partyName, platformId }) {
  const isSponsor = amount.amount < 0 && party.startsWith('platform:') && party !== `platform:${platformId}`;
  return partyLabel(party, partyName, isSponsor ? 'sponsor' : undefined);
}
