/// The views under Me: the resident's coupons, and one coupon with its code for the counter.
import { now, requestJson } from '../../shared/api.js';
import { barcode } from '../../shared/barcode.js';
import { storePage } from '../../shared/store-page.js';
import { festivalPage } from '../../shared/coupons/festival.js';
import { kindOf, offerText, titleOf } from '../../shared/coupons/terms.js';
import { texts as termsTexts } from '../../shared/coupons/texts.js';
import { formatDay, formatTime, localDate } from '../../shared/i18n.js';
import { html, icon, nothing, redraw } from '../../shared/render.js';
import { inFours } from '../../shared/subsidy.js';
import { errorNote, withData } from '../shared/cache.js';
import { agentScript } from '../shared/frame.js';
import { availableCoupons, couponsPath, myCoupons } from './mine.js';
import { storesText } from './offers.js';
import { storesSection } from './stores.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Coupon} Coupon */

/**
 * The code of the coupon that is open.
 * @type {{couponId: string, issued?: import('../../types.js').IssuedCouponCode, failure?: unknown} | null}
 */
let request = null;

addEventListener('hashchange', () => {
  request = null;
});

/** @param {Coupon} coupon */
function requestCode({ couponId }) {
  /** @type {NonNullable<typeof request>} */
  const current = (request = { couponId });
  requestJson('POST', `/v1/coupons/${couponId}/code`)
    .then(
      issued => {
        current.issued = issued;
        setTimeout(redraw, Math.max(0, Date.parse(issued.expiresAt) - now()) + 1000);
      },
      failure => {
        current.failure = failure;
      },
    )
    .then(redraw);
  redraw();
}

/** @param {Coupon} coupon */
function codePart(coupon) {
  if (request?.couponId !== coupon.couponId) requestCode(coupon);
  const { issued, failure } = request ?? {};
  if (failure) return errorNote(failure, () => requestCode(coupon));
  if (!issued) return html`<p class="ghost"></p>`;
  if (Date.parse(issued.expiresAt) <= now())
    return html`<p role="status">${texts.codeExpired}</p>
      <button class="go" @click=${() => requestCode(coupon)}>${texts.newCode}</button>`;
  return html`<h3>${texts.code}<small>${texts.showCode}</small></h3>
    ${barcode(issued.code)}
    <p class="say"><b>${inFours(issued.code)}</b><small>${texts.codeUntil(formatTime(issued.expiresAt))}</small></p>
    ${agentScript(voice => voice.codeScript(texts.code, issued.code))}`;
}

/**
 * A coupon expires at midnight, so its last day is the day before.
 * @param {Coupon} coupon
 */
const stateText = ({ state, expiresAt }) =>
  state === 'available'
    ? texts.until(formatDay(localDate(Date.parse(expiresAt) - 1)))
    : texts.states[state === 'used' ? 'used' : 'expired'];

/** @param {Coupon} coupon */
function couponPart(coupon) {
  const { state, orderId, festivalId, voucher, storeIds } = coupon;
  const isAvailable = state === 'available';
  return html`<section class="card ${isAvailable ? 'code' : ''}">
      <h2>${offerText(coupon)}<small>${titleOf(coupon)}</small></h2>
      <p role="status"><span class="chip ${isAvailable ? '' : 'off'}">${stateText(coupon)}</span></p>
      ${isAvailable ? codePart(coupon) : nothing}
      ${isAvailable && voucher ? html`<small>${termsTexts.ageRestricted}</small>` : nothing}
    </section>
    ${isAvailable ? html`<a class="button go" href=${storeIds[0] && storeIds.length === 1 ? storePage(storeIds[0]) : '/resident/shop/'}>${texts.orderOnline}</a>` : nothing}
    ${orderId ? html`<a class="button" href="/resident/order/?id=${orderId}">${texts.seeOrder}</a>` : nothing}
    ${festivalId ? html`<a class="button" href=${festivalPage({ facilityId: festivalId })}>${texts.seeFestival}</a>` : nothing}
    ${isAvailable ? storesSection(texts.stores, storeIds) : nothing}`;
}

/** @param {Coupon[]} coupons */
const couponList = coupons =>
  html`<ul class="card list">
    ${coupons.map(
      coupon =>
        html`<li>
          <a class="grow row" href="#/coupons/${coupon.couponId}"
            ><span class="grow"
              ><b>${offerText(coupon)}</b><small>${titleOf(coupon)}</small
              ><small
                >${[stateText(coupon), coupon.state === 'available' && storesText(coupon.storeIds)]
                  .filter(Boolean)
                  .join(' · ')}</small
              ></span
            >${icon('go', 'faint')}</a
          >
        </li>`,
    )}
  </ul>`;

function listPart() {
  const available = availableCoupons();
  const past = myCoupons().filter(coupon => !available.includes(coupon));
  return html`${available.length ? couponList(available) : html`<p class="card soft">${texts.none}</p>`}
  ${
    past.length
      ? html`<h2>${texts.past}</h2>
          ${couponList(past)}`
      : nothing
  }`;
}

/**
 * @param {string} couponId empty for the list
 * @returns {import('../shared/frame.js').View}
 */
export function couponsView(couponId) {
  const coupon = myCoupons().find(each => each.couponId === couponId);
  return coupon
    ? { title: kindOf(coupon), back: '#/coupons', content: couponPart(coupon) }
    : { title: texts.coupons, back: '#/', content: withData(couponsPath(), listPart) };
}
