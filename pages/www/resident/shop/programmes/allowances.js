/// A resident's programmes, and which of them the cart is ordered under.
import { now } from '../../../shared/api.js';
import { draw, html, icon, live, nothing } from '../../../shared/draw.js';
import { lessSubsidy } from '../../../shared/subsidy.js';
import { date, dayName, money } from '../../../shared/words.js';
import { recall } from '../../offline.js';
import { me } from '../../shared/frame.js';
import { known } from '../../shared/known.js';
import { basket, scope } from '../basket.js';
import { words } from './words.js';

/** @typedef {import('../../../types.js').Allowance} Allowance */

export const allowancesPath = () => (me.isAgent ? `/v1/allowances?residentId=${me.id}` : '/v1/allowances');
/** @returns {Allowance[]} */
const allowances = () => known(allowancesPath())?.items ?? [];

/** What is left, and when there is more. @param {Allowance} allowance */
export const summary = ({ subsidy, subsidyLeft, periodStart, renewsOn }) => [
  subsidy.amount ? words.left(money(subsidyLeft), money(subsidy)) : words.limited,
  periodStart > date(now()) ? words.startsOn(dayName(periodStart)) : renewsOn && words.moreOn(dayName(renewsOn))].filter(Boolean).join(' · ');

/** The name under which the resident's choice of store is kept. @param {Allowance} allowance */
export const storeKey = ({ programmeId }) => `store of ${programmeId}`;

/** @param {Allowance} allowance @returns {string | undefined} */
const storeOf = allowance => [recall(storeKey(allowance)), ...basket.lines.map(line => line.storeId)].find(id => allowance.storeIds.includes(id));

/** @param {Allowance} allowance */
const coveredLines = ({ goods }) => basket.lines.filter(line => !line.grams && goods.some(({ sku }) => sku === line.sku)).length;

/** The programme that covers the most of the cart. A round names its own. */
const closest = () => (scope.roundId ? [] : allowances()).filter(each => coveredLines(each) && storeOf(each)).sort((one, other) => coveredLines(other) - coveredLines(one))[0];

let isDeclined = false;

/** The fields of a quote and an order that name the cart's programme. @returns {{programmeId?: string, onlyStoreId?: string}} */
export function programmeFields() {
  const allowance = closest();
  return allowance && !isDeclined && coveredLines(allowance) === basket.lines.length ? { programmeId: allowance.programmeId, onlyStoreId: storeOf(allowance) } : {};
}

/** At checkout. */
export function programmeChoice() {
  const allowance = closest();
  if (!allowance) return nothing;
  if (coveredLines(allowance) < basket.lines.length) return html`<p class="note">${icon('card')}<span>${words.onlyItsGoods(allowance.name ?? '')}</span></p>`;
  return html`<label class="tick"><input type="checkbox" .checked=${live(!isDeclined)} @change=${() => { isDeclined = !isDeclined; draw(); }}><span class="grow"><b>${words.use(allowance.name ?? '')}</b><small>${summary(allowance)}</small></span></label>`;
}

/** The row of a bill that replaces the subtotal. @param {import('../../../types.js').Quote} quote */
export const subsidyRow = ({ goodsTotal, subsidy }) => (subsidy?.amount ? html`<div class="wrap"><dt>${words.lessSubsidy}</dt><dd>${lessSubsidy(goodsTotal, subsidy)}</dd></div>` : undefined);

/** On the home page. */
export const programmeLinks = () => (allowances().length ? html`<ul class="card list" aria-label=${words.title}>${allowances().map(allowance => html`
  <li><a class="grow row" href="/resident/shop/#/programmes"><span class="badge">${icon('pot')}</span><span class="grow"><b>${allowance.name}</b><small>${summary(allowance)}</small></span>${icon('go', 'faint')}</a></li>`)}</ul>` : nothing);
