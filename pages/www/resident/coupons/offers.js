/// The coupons that a resident can take, in the shop, at checkout and on a festival's page.
import { ApiError, logIn, requestWithRetry } from '../../shared/api.js';
import { offerText, titleOf } from '../../shared/coupons/terms.js';
import { texts as termsTexts } from '../../shared/coupons/texts.js';
import { errorMessage, formatDay } from '../../shared/i18n.js';
import { nameOf } from '../../shared/names.js';
import { html, nothing, redraw, repeat, showToast } from '../../shared/render.js';
import { storePage } from '../../shared/store-page.js';
import { cachedGet, refresh } from '../shared/cache.js';
import { me } from '../shared/frame.js';
import { isLoadingCoupons, myCoupons, reloadCoupons } from './mine.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Campaign} Campaign */

/** @type {Map<string, {isRunning?: boolean, failure?: unknown}>} the latest attempt to take a coupon, by campaign */
const attempts = new Map();

/** @param {Campaign} campaign */
export const couponOf = ({ campaignId }) => myCoupons().find(coupon => coupon.campaignId === campaignId);

/** @param {Campaign} campaign */
export const canTake = campaign => campaign.state === 'running' && campaign.left > 0 && !couponOf(campaign);

/**
 * Whether the resident has tried to take it here. It then stays on the screen, with the result.
 * @param {Campaign} campaign
 */
export const wasTried = ({ campaignId }) => attempts.has(campaignId);

/** @param {string[]} storeIds */
export function storesText([only, ...others]) {
  if (!only) return texts.noStore;
  if (others.length) return texts.atStores(others.length + 1);
  const seller = cachedGet(`/v1/sellers/${only}`);
  return seller ? texts.atStore(nameOf(seller)) : '';
}

/**
 * @param {Campaign} campaign
 * @returns {Promise<boolean>} whether the resident got the coupon
 */
async function take({ campaignId }) {
  attempts.set(campaignId, { isRunning: true });
  redraw();
  const failure = await requestWithRetry('POST', `/v1/campaigns/${campaignId}/coupons?${me.query.slice(1)}`).then(
    () => undefined,
    error => error,
  );
  await Promise.all([reloadCoupons(), refresh('/v1/campaigns')]);
  attempts.set(campaignId, { failure });
  if (!failure) showToast(texts.isYours);
  redraw();
  return !failure;
}

/** @param {string} text */
const greyChip = text => html`<span class="chip off">${text}</span>`;

/**
 * @param {Campaign} campaign
 * @param {{logInText?: string, onRefusal?: () => void}} [options]
 */
export function offerAction(campaign, { logInText = texts.logInToTake, onRefusal } = {}) {
  const coupon = couponOf(campaign);
  if (coupon?.state === 'available')
    return html`<a class="button plain" href="/resident/me/#/coupons/${coupon.couponId}">${texts.taken}</a>`;
  if (coupon) return greyChip(coupon.state === 'used' ? texts.states.used : texts.states.expired);
  if (campaign.state === 'upcoming') return greyChip(texts.from(formatDay(campaign.from)));
  if (!canTake(campaign)) return greyChip(campaign.state === 'paused' ? texts.paused : texts.noneLeft);
  if (!me.id) return html`<button @click=${() => logIn(true)}>${logInText}</button>`;
  return html`<button
    class="go"
    aria-label=${texts.takeIt(offerText(campaign))}
    ?disabled=${attempts.get(campaign.campaignId)?.isRunning}
    @click=${async () => (await take(campaign)) || onRefusal?.()}
  >
    ${texts.take}
  </button>`;
}

/** @param {Campaign} campaign */
function refusal({ campaignId }) {
  const failure = attempts.get(campaignId)?.failure;
  const needsPhone =
    failure instanceof ApiError &&
    failure.code === 'phone_required' &&
    !me.isAgent &&
    cachedGet('/v1/message-channels')?.sms;
  return failure
    ? html`<small class="bad" role="alert"
        >${errorMessage(failure)} ${needsPhone ? html`<a href="/resident/me/">${texts.addPhone}</a>` : nothing}</small
      >`
    : nothing;
}

/** @param {Campaign} campaign */
function offerRow(campaign) {
  const { left, validDays, until, customersOnly, storeIds } = campaign;
  const conditions = [
    canTake(campaign) && termsTexts.left(left),
    validDays ? texts.validDays(validDays) : texts.until(formatDay(until)),
    customersOnly && texts.customersOnly,
  ];
  const stores = storesText(storeIds);
  const where = storeIds[0] && storeIds.length === 1 ? html`<a href=${storePage(storeIds[0])}>${stores}</a>` : stores;
  return html`<li class="wrap">
    <span class="grow"
      ><b>${offerText(campaign)}</b><small>${titleOf(campaign)}${stores && html` · ${where}`}</small
      ><small>${conditions.filter(Boolean).join(' · ')}</small>${refusal(campaign)}</span
    >${offerAction(campaign)}
  </li>`;
}

/**
 * @param {Campaign[]} campaigns
 * @param {string} [classes]
 */
export const offerList = (campaigns, classes = 'card') =>
  campaigns.length && !isLoadingCoupons()
    ? html`<ul class="list ${classes}">
        ${repeat(campaigns, ({ campaignId }) => campaignId, offerRow)}
      </ul>`
    : nothing;
