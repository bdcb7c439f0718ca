/// Who sells: the store, its licences and its ratings.
import { now } from '../../../shared/api.js';
import { html, icon, nothing } from '../../../shared/draw.js';
import { nameOf } from '../../../shared/names.js';
import { longDay, say } from '../../../shared/words.js';
import { known, shown } from '../../shared/known.js';
import { listed } from '../../shared/listed.js';
import { words } from './words.js';

/** @typedef {import('../../../types.js').Seller} Seller */
/** @typedef {import('../../../types.js').Rating} Rating */

/** Today's opening hours, by the store's clock. @param {Seller} seller */
function hoursToday({ hours, timeZone }) {
  const at = new Date(now());
  const date = at.toLocaleDateString('sv', { timeZone });
  const weekday = at.toLocaleDateString('en', { timeZone, weekday: 'long' }).toLowerCase();
  const openings = hours.exceptions?.find(each => each.date === date)?.openings ?? hours.weekly.filter(({ day }) => day === weekday);
  return openings.map(({ opens, closes }) => (opens === closes.replace(/^24/, '00') ? words.allDay : `${opens}–${closes}`)).join(say.comma) || words.closedToday;
}

/** @param {string} label @param {string | undefined} value */
const particular = (label, value) => (value ? html`<dt>${label}</dt><dd>${value}</dd>` : nothing);

/** @param {Rating} rating */
const review = ({ stars, comment, ratedOn, reply }) => html`<li><div class="grow">
  <p class="title"><span class="rated" role="img" aria-label=${words.stars(stars)}>${'★'.repeat(stars)}${'☆'.repeat(5 - stars)}</span><small>${longDay(ratedOn)}</small></p>
  ${comment ? html`<p>${comment}</p>` : nothing}${reply ? html`<p class="soft">${words.reply(reply)}</p>` : nothing}</div></li>`;

/** @param {string} storeId */
function ratings(storeId) {
  const path = `/v1/ratings?storeId=${storeId}&limit=5`;
  const page = known(path);
  if (!page) return nothing;
  if (!page.count) return html`<small>${words.noRatings}</small>`;
  const average = page.averageStars.toLocaleString(say.language, { minimumFractionDigits: 1, maximumFractionDigits: 1 });
  return html`<details><summary><span class="rated" aria-hidden="true">★</span> ${words.rating(average, page.count)}</summary>
    ${listed(path, (items, more) => html`<div class="stack"><ul class="list">${items.map(review)}</ul>${more}</div>`)}</details>`;
}

/** @param {string} storeId */
export const sellerCard = storeId => shown(`/v1/sellers/${storeId}`, (/** @type {Seller} */ seller) => html`<section class="card snug seller" aria-label=${words.seller}>
  <div class="row"><span class="badge">${icon('shop')}</span><span class="grow"><b>${nameOf(seller)}</b><small>${seller.address} · ${hoursToday(seller)}</small></span></div>
  ${seller.unattended ? html`<p class="note">${words.machine}</p>` : nothing}
  <dl class="particulars">${particular(words.seller, seller.legalName ?? nameOf(seller))}${particular(words.registration, seller.registrationNumber)}
    ${seller.licences.map(({ licence, number, validUntil }) => particular(words.licences[licence], `${number ?? words.verified}${validUntil ? ` · ${words.validUntil(longDay(validUntil))}` : ''}`))}
    ${particular(words.afterSales, words.afterSalesHow)}</dl>
  ${ratings(storeId)}</section>`);
