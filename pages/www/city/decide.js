/// Decisions that need to know more: whose fault, how much, why.
import { ask, insist, send } from '../shared/api.js';
import { city } from '../shared/city.js';
import { askFor } from '../shared/deed.js';
import { html, nothing } from '../shared/draw.js';
import { one } from '../shared/fresh.js';
import { goodsList } from '../shared/statement/goods.js';
import { money } from '../shared/words.js';
import { words } from './words.js';

/** @typedef {() => Promise<void>} Then looks at the list again */

const FAULTS = /** @type {const} */ (['store', 'courier', 'platform', 'carrier', 'resident', 'nobody']);
/** @param {readonly (typeof FAULTS[number])[]} faults @param {string} value @returns {import('../shared/deed.js').Field} */
const faultField = (faults, value) => ({ name: 'fault', label: words.whoseFault, kind: 'choice', value, options: faults.map(fault => /** @type {const} */ ([fault, words.faults[fault]])) });
/** @param {string} label @param {string} [value] @returns {import('../shared/deed.js').Field} */
const why = (label, value = '') => ({ name: 'reason', label, kind: 'long', value, min: 3, max: 200 });

/** @param {import('../types.js').Incident} incident @param {Then} then */
export const bringBack = (incident, then) => askFor({
  title: words.bringBack, text: () => html`<p>${words.bringBackMeans}</p>`, fields: [faultField(FAULTS, 'courier')], button: words.bringBack, done: words.comesBack,
  run: ({ fault }) => insist('POST', `/v1/incidents/${incident.incidentId}/resolve`, { decision: 'bring_back', fault }).then(then),
});

/** @param {import('../types.js').Incident} incident @param {Then} then */
export const declareLost = (incident, then) => askFor({
  title: words.declareLost, text: () => html`<p>${words.declareLostMeans}</p>`, button: words.declareLost, isHot: true, done: words.isLost,
  run: () => insist('POST', `/v1/incidents/${incident.incidentId}/resolve`, { decision: 'declare_lost' }).then(then),
});

/** @param {string} orderId @param {Then} then */
export const cancelOrder = (orderId, then) => askFor({
  title: words.cancelOrder, button: words.cancelOrder, isHot: true, done: words.isCancelled,
  text: () => {
    const terms = one(`/v1/orders/${orderId}/cancellation-terms?reason=too_slow`);
    return html`<p>${terms ? words.comesBackToBuyer(money(terms.refund)) : words.reading}</p>`;
  },
  run: () => insist('POST', `/v1/orders/${orderId}/cancel`, { reason: 'too_slow', fault: 'platform' }).then(then),
});

/** @param {import('../types.js').RefundClaim} claim */
const photos = claim => html`<p class="row wrap">${(claim.photoIds ?? []).map((id, at) => {
  const photo = one(`/v1/photos/${id}`);
  return photo ? html`<a href=${photo.link} target="_blank" rel="noopener"><img class="photo" src=${photo.link} alt=${words.photo(at + 1)}></a>` : nothing;
})}</p>`;

/** The order with only the lines that the claim names, or with all if it names none. @param {import('../types.js').Order} order @param {import('../types.js').RefundClaim} claim */
const claimed = (order, { lines = [] }) => ({ ...order, lines: order.lines.filter(({ line }) => !lines.length || lines.includes(line)) });

/** @param {import('../types.js').RefundClaim} claim @param {boolean} isGranted @param {Then} then */
export function answerClaim(claim, isGranted, then) {
  const order = () => one(`/v1/orders/${claim.orderId}`);
  const paid = claim.amount ?? order()?.total;
  /** @param {import('../types.js').RefundDecision} decision */
  const decide = decision => insist('POST', `/v1/refund-claims/${claim.claimId}/decision`, decision).then(then);
  const text = () => html`<p>${words.refundReasons[claim.reason]}${claim.note ? html`<small>${claim.note}</small>` : nothing}</p>${order() ? html`<p class="soft">${words.orderWas(order().storeName ?? '', money(order().total))}</p>${goodsList(claimed(order(), claim))}` : nothing}${photos(claim)}`;
  if (isGranted) {
    askFor({
      title: words.grantRefund, text, button: words.grant, done: words.granted,
      fields: [{ name: 'amount', label: words.howMuch, kind: 'money', value: paid?.amount || undefined, currency: paid?.currency, min: 1, isOptional: true, hint: words.allIfEmpty }, faultField(FAULTS, 'store')],
      run: ({ amount, fault }) => decide({ decision: 'granted', fault: /** @type {any} */ (fault), ...(amount && { amount: { amount: Number(amount), currency: paid?.currency ?? city.currency } }) }),
    });
  } else {
    askFor({ title: words.refuseRefund, text, button: words.refuse, done: words.refused, fields: [{ name: 'answer', label: words.whatBuyerHears, kind: 'long', max: 500 }], run: ({ answer }) => decide({ decision: 'declined', answer }) });
  }
}

/** @param {import('../types.js').WeighIn} weighIn @param {boolean} isReleased @param {Then} then */
export const answerWeighIn = (weighIn, isReleased, then) => askFor({
  title: isReleased ? words.releaseWeighIn : words.refuseWeighIn, button: isReleased ? words.release : words.refuse, done: isReleased ? words.released : words.refused,
  text: () => html`<p>${words.weighed(words.things[weighIn.material], weighIn.weightGrams / 1000, money(weighIn.credited))}<small>${weighIn.reasons.map(each => words.holdReasons[each]).join(words.comma)}</small></p>`,
  fields: [why(words.why, isReleased ? words.lookedAt : '')],
  run: ({ reason }) => insist('POST', `/v1/weigh-ins/${weighIn.weighInId}/review`, { decision: isReleased ? 'release' : 'refuse', reason }).then(then),
});

/** @param {import('../types.js').DeadLetters} group @param {Then} then */
export const answerDeadLetters = (group, then) => askFor({
  title: words.discard, text: () => html`<p>${words.discardMeans(group.ids.length)}</p><pre tabindex="0">${group.error}</pre>`, fields: [why(words.why)], button: words.discard, isHot: true, done: words.discarded,
  run: async ({ reason }) => {
    for (const id of group.ids) await insist('POST', `/v1/services/${group.service}/dead-letters/${id}/discard`, { reason });
    await then();
  },
});

/** @param {import('../types.js').HeldLicence[]} held */
const licenceText = held => held.map(each => `${words.licences[each.licence]} ${each.number}${each.validUntil ? ` (${each.validUntil})` : ''}`).join(words.comma) || words.none;

/**
 * Before and after beside each other; what is decided is what was looked at.
 * @param {string} storeId @param {Then} then
 */
export async function answerStore(storeId, then) {
  const answer = await send('GET', `/v1/stores/${storeId}`);
  const tag = answer.headers.get('ETag') ?? '';
  /** @type {import('../types.js').Store} */
  const store = await answer.json();
  const { proposed } = store;
  if (!proposed) return then();
  /** @param {string} decision @param {string} [reason] */
  const decide = (decision, reason) => ask('POST', `/v1/stores/${storeId}/review`, { body: { decision, reason: reason || undefined }, match: tag }).then(then);
  return askFor({
    title: store.name, button: words.decide, done: words.decided,
    text: () => html`<dl class="bill changes">
      <div><dt>${words.address}</dt><dd>${store.confirmed && store.address !== proposed.address ? html`<s>${store.address}</s> ` : nothing}<b>${proposed.address}</b></dd></div>
      <div><dt>${words.licence}</dt><dd>${store.confirmed && licenceText(store.licences) !== licenceText(proposed.licences) ? html`<s>${licenceText(store.licences)}</s> ` : nothing}<b>${licenceText(proposed.licences)}</b></dd></div></dl>`,
    fields: [{ name: 'decision', label: words.decision, kind: 'choice', options: [['confirm', words.confirm], ['refuse', words.refuse]] }, { name: 'reason', label: words.whyIfRefused, max: 200, isOptional: true }],
    run: ({ decision, reason }) => decide(decision ?? '', decision === 'refuse' ? reason : ''),
  });
}
