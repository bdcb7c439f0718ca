/// A resident's programmes, and which of them the cart is ordered under.
import { now } from '../../../shared/api.js';
import { illustration } from '../../../shared/goods.js';
import { redraw, html, icon, live, nothing } from '../../../shared/render.js';
import { inLanguage, nameOf } from '../../../shared/names.js';
import { appliesOn, lessSubsidy } from '../../../shared/subsidy.js';
import { localDate, formatDay, formatMoney, commonTexts } from '../../../shared/i18n.js';
import { loadStored } from '../../offline.js';
import { cachedGet, loadErrorOf } from '../../shared/cache.js';
import { me } from '../../shared/frame.js';
import { basket, costOf, scope, supplyOf } from '../basket.js';
import { allowancesPath, findSizes, point, sameAsQuery, where } from '../catalogue.js';
import { texts } from './texts.js';

/** @typedef {import('../../../types.js').Allowance} Allowance */
/** @typedef {import('../basket.js').Line} Line */

/** @returns {Allowance[]} */
const allowances = () => (me.id && cachedGet(allowancesPath())?.items) || [];

/** @param {Allowance} [allowance] */
export const programmeName = allowance => inLanguage(allowance?.name, allowance?.secondName);

/**
 * Describes the remaining subsidy and when it renews.
 * @param {Allowance} allowance
 */
export const summary = ({ subsidy, subsidyLeft, periodStart, renewsOn, weekdays }) =>
  !scope.day && !basket.window && !appliesOn({ weekdays }, localDate(now()))
    ? texts.notToday
    : [
        subsidy.amount ? texts.left(formatMoney(subsidyLeft), formatMoney(subsidy)) : texts.limited,
        periodStart > (scope.day ?? localDate(now()))
          ? texts.startsOn(formatDay(periodStart))
          : renewsOn && texts.moreOn(formatDay(renewsOn)),
      ]
        .filter(Boolean)
        .join(' · ');

/**
 * The name under which the resident's choice of store is kept.
 * @param {Allowance} allowance
 */
export const storeKey = ({ programmeId }) => `store of ${programmeId}`;

/**
 * @param {Allowance} allowance
 * @returns {string | undefined}
 */
const storeOf = allowance =>
  [!scope.roundId && loadStored(storeKey(allowance)), ...basket.lines.map(line => line.storeId)].find(id =>
    allowance.storeIds.includes(id),
  );

/** @param {Line} line */
const itemName = ({ storeId, sku }) => `${storeId}:${sku}`;

/**
 * The request that finds, at the programme's store, the goods that were added from other stores.
 * @param {Allowance} allowance
 * @returns {string} empty if there are none
 */
function sameGoodsPath(allowance) {
  const others = basket.lines.filter(
    line => line.storeId && !line.isPinned && !allowance.storeIds.includes(line.storeId),
  );
  return others.length && !scope.roundId && storeOf(allowance) && point()
    ? `/v1/products?${where()}&onlyStoreId=${storeOf(allowance)}&includeKept=true${sameAsQuery(others.map(itemName))}`
    : '';
}

/**
 * The SKU under which the programme lists a line's goods, if it does.
 * @param {Line} line
 * @param {Allowance | undefined} allowance
 * @returns {string | undefined}
 */
export function programmeSku(line, allowance = chosenProgramme()) {
  if (!allowance || line.grams) return undefined;
  const isOwn = !line.storeId || allowance.storeIds.includes(line.storeId);
  const path = sameGoodsPath(allowance);
  const sku = isOwn ? line.sku : path && findSizes([itemName(line)], path)[0]?.size.sku;
  return allowance.goods.find(good => good.sku === sku)?.sku;
}

/** @param {Allowance} allowance */
const coveredLines = allowance => basket.lines.filter(line => programmeSku(line, allowance));

/** Returns the programme that covers the most cart lines. None for a machine, or a round with its own. */
const closest = () =>
  (scope.hasProgramme || scope.machineId ? [] : allowances())
    .filter(each => coveredLines(each).length && storeOf(each))
    .sort((one, other) => coveredLines(other).length - coveredLines(one).length)[0];

let isDeclined = false;

/** The programme that the next order is placed under. */
export const chosenProgramme = () =>
  isDeclined || isOffDay(closest()) || blockingLines().length ? undefined : closest();

/** @param {Allowance} [allowance] */
const isOffDay = allowance => allowance && !appliesOn(allowance, scope.day ?? localDate(basket.window?.start ?? now()));

/** The lines of a round that keep its order from the programme. A round's cart is never divided into two orders. */
function blockingLines() {
  const allowance = scope.roundId && closest();
  return allowance ? basket.lines.filter(line => !programmeSku(line, allowance)) : [];
}

/** @param {Allowance} allowance */
export const goodsAmountOf = allowance =>
  coveredLines(allowance).reduce((sum, line) => sum + (costOf(line)?.amount ?? 0), 0);

/** The part of the cart's total that the programme pays, in minor units. The quote is authoritative. */
export function cartSubsidy() {
  const allowance = chosenProgramme();
  return allowance ? Math.min(allowance.subsidyLeft.amount, goodsAmountOf(allowance)) : 0;
}

/** Whether it is still unknown how the cart splits into orders. */
export const isLoadingProgrammes = () =>
  (!scope.roundId || Boolean(me.id)) &&
  [allowancesPath(), ...allowances().map(sameGoodsPath)].some(path => path && !cachedGet(path) && !loadErrorOf(path));

/** A programme's goods are ordered first, and on their own. */
export function programmeLines() {
  const allowance = chosenProgramme();
  return allowance ? coveredLines(allowance) : [];
}

/**
 * Explains that a quote fails because the buyer declined the programme for which the store keeps these goods.
 * @param {import('../../../types.js').Quote | null} quote
 * @returns {string} empty if the quote has these goods
 */
export function programmeRuleText(quote) {
  const allowance = (isDeclined || isOffDay(closest())) && closest();
  if (!allowance) return '';
  const lacksGoods = quote?.reason?.startsWith('item_');
  const lacking = coveredLines(allowance).filter(
    line => lacksGoods || quote?.missing?.some(({ sku }) => sku === (supplyOf(line).sku ?? line.sku)),
  );
  if (lacking.length && isOffDay(allowance)) return texts.notOnThisDay(programmeName(allowance));
  return lacking.length
    ? texts.needsProgramme(lacking.map(nameOf).join(commonTexts.comma), programmeName(allowance))
    : '';
}

/**
 * The fields of a quote and an order that name the cart's programme.
 * @returns {{programmeId?: string, onlyStoreId?: string}}
 */
export function programmeFields() {
  const allowance = chosenProgramme();
  return allowance ? { programmeId: allowance.programmeId, onlyStoreId: storeOf(allowance) } : {};
}

/** The choice of a programme, at checkout. */
export function programmeChoice() {
  const allowance = closest();
  if (!allowance) return nothing;
  if (isOffDay(allowance))
    return html`<p class="note"><span>${texts.notOnThisDay(programmeName(allowance))}</span></p>`;
  const others = blockingLines().map(nameOf).join(commonTexts.comma);
  if (others) return html`<p class="note"><span>${texts.onlyWithout(programmeName(allowance), others)}</span></p>`;
  return html`<label class="tick"
    ><input
      type="checkbox"
      .checked=${live(!isDeclined)}
      @change=${() => {
        isDeclined = !isDeclined;
        redraw();
      }}
    /><span class="grow"><b>${texts.use(programmeName(allowance))}</b><small>${summary(allowance)}</small></span></label
  >`;
}

/**
 * The row of a bill that replaces the subtotal.
 * @param {import('../../../types.js').Quote} quote
 */
export const subsidyRow = ({ goodsTotal, subsidy }) =>
  subsidy?.amount
    ? html`<div class="wrap">
        <dt>${texts.lessSubsidy}</dt>
        <dd>${lessSubsidy(goodsTotal, subsidy)}</dd>
      </div>`
    : undefined;

/** Links to the resident's programmes, on the home page. */
export const programmeLinks = () =>
  allowances().length
    ? html`<ul class="card list" aria-label=${texts.title}>
        ${allowances().map(
          allowance =>
            html` <li>
              <a class="grow row" href="/resident/shop/#/programmes"
                >${allowance.period === 'day' ? illustration('lunch', 'red') : illustration('sack', 'gold')}<span
                  class="grow"
                  ><b>${programmeName(allowance)}</b><small>${summary(allowance)}</small></span
                >${icon('go', 'faint')}</a
              >
            </li>`,
        )}
      </ul>`
    : nothing;
