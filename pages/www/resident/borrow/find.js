/// What is shared near the resident: rooms, tools and care slots.
import { now } from '../../shared/api.js';
import { draw, html, icon, live, nothing } from '../../shared/draw.js';
import { isCareSlot, isStall } from '../../shared/features.js';
import { nameOf } from '../../shared/names.js';
import { here } from '../shared/frame.js';
import { tick } from '../shared/form.js';
import { shown } from '../shared/known.js';
import { canBorrow } from '../shared/offered.js';
import { locate, place, walkMinutes } from '../shared/place.js';
import { typedSearch } from '../shared/search.js';
import { words as ours } from '../shared/words.js';
import { pictureOf } from './about.js';
import { underWay } from './mine.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').FoundResource} Found */

const KINDS = /** @type {const} */ ([['rooms', 'people'], ['tools', 'key'], ['markets', 'shop'], ['care', 'help'], ['medicine', 'plus'], ['lockers', 'lock']]);
const HOUR = 3_600_000;

const search = typedSearch((new URLSearchParams(location.search).get('q') ?? '').slice(0, 60));
/** Since when only what is free is shown; 0: everything. */
let freeFrom = 0;

const offered = () => KINDS.filter(([kind]) => canBorrow([kind]));

/** What the address names, else the first kind that the city offers. */
export const kindShown = () => here()[0] || offered()[0]?.[0] || 'rooms';

/** The tabs of the kinds that the city offers. */
export const kinds = () => html`<nav class="sorts" aria-label=${words.what}>${offered().map(([kind, picture]) => html`
  <a class="button ${kindShown() === kind ? 'state' : ''}" aria-current=${kindShown() === kind ? 'page' : nothing} href="#/${kind}">${icon(picture)}${words.kinds[kind]}</a>`)}</nav>`;

export const placeNote = () => (place.point ? nothing : html`<p class="row wrap soft"><span class="grow">${place.isHidden ? ours.noPlace : ours.whereAreYou}</span><button @click=${locate}>${icon('pin')}${ours.nearMe}</button></p>`);

/** @param {'rooms' | 'tools' | 'care'} kind */
function path(kind) {
  const near = place.point ? `&lat=${place.point.lat}&lng=${place.point.lng}&withinMetres=5000` : '';
  const free = freeFrom ? `&from=${new Date(freeFrom).toISOString()}&until=${new Date(freeFrom + HOUR).toISOString()}` : '';
  return `/v1/resources?limit=200&kind=${kind === 'tools' ? 'items' : 'room'}${kind === 'care' ? '&feature=care' : ''}${near}${free}${search.words && `&q=${encodeURIComponent(search.words)}`}`;
}

/** @param {Found} found */
const row = found => html`<li>${pictureOf(found)}<a class="grow" href="#/thing/${found.resourceId}"><b>${nameOf(found)}</b><small class="line">${found.facilityName}${found.distanceMetres === undefined ? '' : ` · ${ours.walk(walkMinutes(found.distanceMetres))}`}</small></a>${icon('go', 'faint')}</li>`;

/** @param {Found[]} found */
const results = found => html`<p class="sr" role="status">${words.found(found.length)}</p>${found.length ? html`<ul class="card list">${found.map(row)}</ul>`
  : html`<div class="card empty">${icon('search')}<p><b>${search.words ? words.nothingFound : words.nothingHere}</b></p><p class="soft">${freeFrom ? words.nothingNow : words.searchOtherwise}</p></div>`}`;

/** @returns {import('../shared/frame.js').View} */
export const nothingSharedView = () => ({
  title: words.borrow,
  back: '/resident/',
  side: html`<a class="button plain" href="#/mine">${words.mine}</a>`,
  content: html`${underWay()}<div class="card empty">${icon('pot')}<p><b>${words.nothingShared}</b></p><p class="soft">${words.nothingSharedWhy}</p></div>`,
});

/** @param {'rooms' | 'tools' | 'care'} kind @returns {import('../shared/frame.js').View} */
export const findView = kind => ({
  title: words.borrow,
  back: '/resident/',
  side: html`<a class="button plain" href="#/mine">${words.mine}</a>`,
  content: html`${underWay()}${kinds()}
    <div class="row wrap">
      <label class="find grow">${icon('search')}<input type="search" aria-label=${words.search[kind]} placeholder=${words.search[kind]} maxlength="60" .value=${live(search.typed)} @input=${search.onInput}></label>
      ${tick(words.freeNow, freeFrom > 0, isChecked => { freeFrom = isChecked ? Math.floor(now() / 60_000) * 60_000 : 0; draw(); })}
    </div>
    ${placeNote()}
    ${shown(path(kind), (/** @type {{items: Found[]}} */ { items }) => results(items.filter(each => kind === 'care' || !(isStall(each) || isCareSlot(each)))))}`,
});
