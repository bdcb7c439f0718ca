/// The rooms, tools, care slots and services at home near the resident, with links to markets, medicine and lockers.
import { logIn, now } from '../../shared/api.js';
import { redraw, html, icon, live, nothing } from '../../shared/render.js';
import { isCareSlot, isHomeService, isStall } from '../../shared/features.js';
import { illustration } from '../../shared/goods.js';
import { nameOf } from '../../shared/names.js';
import { sign } from '../../shared/signs.js';
import { addDays, localDate, startOfDay } from '../../shared/i18n.js';
import { errorNote, refresh } from '../shared/cache.js';
import { canBorrow } from '../shared/offered.js';
import { me } from '../shared/frame.js';
import { locate, userPlace } from '../shared/place.js';
import { typedSearch } from '../shared/search.js';
import { texts as residentTexts } from '../shared/texts.js';
import {
  availabilityLine,
  facilityNameOf,
  findResources,
  isFreeNow,
  pictureOf,
  priceText,
  walkTo,
} from './listing/listing.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').FoundResource} Found */
/** @typedef {'rooms' | 'tools' | 'care' | 'visits'} Kind */
/** @typedef {import('../../shared/render.js').Template} Template */

const OTHER_SERVICES = /** @type {const} */ ([
  ['markets', 'stall', 'pine'],
  ['care', 'chair', 'rose'],
  ['visits', 'ladder', 'sky'],
  ['medicine', 'medicine', 'navy'],
  ['lockers', 'locker', 'sky'],
]);
const FILTERS = /** @type {const} */ (['any', 'now', 'tonight', 'date']);
/** How many of each kind the overview shows. */
const PREVIEW = { rooms: 2, tools: 6, care: 2, visits: 2 };
const EVENING_MS = 18 * 3_600_000;

const search = typedSearch((new URLSearchParams(location.search).get('q') ?? '').slice(0, 60));
/** @type {typeof FILTERS[number]} */
let filter = 'any';
let filterDate = '';

const today = () => localDate(now());
/** The day that the filter asks for; empty if it asks for none. */
const wantedDay = () => (filter === 'tonight' ? today() : filter === 'date' ? filterDate || addDays(today(), 1) : '');

/** @returns {[number, number] | undefined} */
const wantedRange = () =>
  wantedDay()
    ? [startOfDay(wantedDay()) + (filter === 'tonight' ? EVENING_MS : 0), startOfDay(addDays(wantedDay(), 1))]
    : undefined;

/**
 * @param {Found} found
 * @returns {Kind | 'markets'}
 */
function kindOf(found) {
  if (found.kind === 'room') return isCareSlot(found) ? 'care' : 'rooms';
  return isStall(found) ? 'markets' : isHomeService(found) ? 'visits' : 'tools';
}

/** @param {Found} found */
const linkTo = found => `#/thing/${found.resourceId}${wantedDay() && `/${wantedDay()}`}`;

export const myBookingsLink = () => html`<a class="button plain" href="#/mine">${texts.mine}</a>`;

export const placeNote = () =>
  userPlace.point
    ? nothing
    : html`<p class="row wrap soft">
        <span class="grow">${userPlace.isUnavailable ? residentTexts.noPlace : residentTexts.whereAreYou}</span
        ><button @click=${locate}>${icon('pin')}${residentTexts.nearMe}</button>
      </p>`;

/** @param {Kind} [only] */
const controls = only =>
  html`<label class="find round"
      >${icon('search')}<input
        type="search"
        aria-label=${only === 'visits' ? texts.searchVisits : texts.search}
        placeholder=${only === 'visits' ? texts.searchVisits : texts.searchExamples}
        maxlength="60"
        .value=${live(search.typed)}
        @input=${search.onInput}
    /></label>
    <fieldset class="filters">
      <legend class="sr">${texts.when}</legend>
      ${FILTERS.map(
        each =>
          html`<label class="pick"
            ><input
              type="radio"
              name="when"
              .checked=${filter === each}
              @change=${() => {
                filter = each;
                redraw();
              }}
            /><span>${each === 'date' ? sign('calendar') : nothing}${texts.filters[each]}</span></label
          >`,
      )}${
        filter === 'date'
          ? html`<input
              type="date"
              aria-label=${texts.whichDay}
              min=${today()}
              .value=${wantedDay()}
              @change=${(/** @type {Event & {target: HTMLInputElement}} */ { target }) => {
                if (/^2\d{3}-/.test(target.value)) filterDate = target.value;
                redraw();
              }}
            />`
          : nothing
      }
    </fieldset>`;

/** @param {Found[]} rooms */
const roomTiles = rooms =>
  html`<ul class="tiles">
    ${rooms.map(
      room =>
        html`<li>
          <a class="card" href=${linkTo(room)}
            >${pictureOf(room, 'scene')}<span class="grow"
              ><b>${nameOf(room)}</b>${availabilityLine(room)}<small
                >${priceText(room)} · ${walkTo(room) || facilityNameOf(room)}</small
              ></span
            ></a
          >
        </li>`,
    )}
  </ul>`;

/** @param {Found[]} tools */
const toolsByFacility = tools =>
  tools
    .filter((tool, at) => tools.findIndex(other => other.facilityId === tool.facilityId) === at)
    .map(
      first =>
        html`<h3 class="soft">${[facilityNameOf(first), walkTo(first)].filter(Boolean).join(' · ')}</h3>
          <ul class="things">
            ${tools
              .filter(tool => tool.facilityId === first.facilityId)
              .map(
                tool =>
                  html`<li>
                    <a class="quiet" href=${linkTo(tool)}
                      >${pictureOf(tool)}<b>${nameOf(tool)}</b>${availabilityLine(tool)}<small
                        >${priceText(tool)}</small
                      ></a
                    >
                  </li>`,
              )}
          </ul>`,
    );

/**
 * @param {Kind} kind
 * @param {Found[]} found
 * @param {boolean} isPreview
 */
function section(kind, found, isPreview) {
  const shown = isPreview ? found.slice(0, PREVIEW[kind]) : found;
  return html`<section class=${kind === 'tools' ? 'card snug' : 'stack'}>
    <div class="title">
      <h2>${texts.kinds[kind]}</h2>
      ${
        shown.length < found.length
          ? html`<a href="#/${kind}">${texts.seeAll(found.length)}<span class="sr"> ${texts.kinds[kind]}</span></a>`
          : nothing
      }
    </div>
    ${kind === 'tools' ? toolsByFacility(shown) : roomTiles(shown)}
  </section>`;
}

/**
 * @param {string} iconName
 * @param {string} title
 * @param {Template} hint
 */
const emptyCard = (iconName, title, hint) =>
  html`<div class="card empty">
    ${icon(iconName)}
    <p><b>${title}</b></p>
    <p class="soft">${hint}</p>
  </div>`;

/**
 * @param {Found[]} items
 * @param {Kind} [only] default: an overview
 */
function results(items, only) {
  /** @type {Kind[]} */
  const kinds = only ? [only] : search.query ? ['rooms', 'tools', 'visits', 'care'] : ['rooms', 'tools'];
  const found = items.filter(
    each => kinds.some(kind => kind === kindOf(each)) && (filter !== 'now' || isFreeNow(each)),
  );
  const hint = filter !== 'any' ? texts.nothingThen : search.query ? texts.searchOtherwise : '';
  return html`<p class="sr" role="status">${texts.found(found.length)}</p>
    ${kinds.map(kind => {
      const ofKind = found.filter(each => kindOf(each) === kind);
      return ofKind.length ? section(kind, ofKind, !only) : nothing;
    })}${found.length ? nothing : emptyCard('search', hint ? texts.nothingFound : texts.nothingHere, hint)}${
      (only === 'care' || only === 'visits') && !me.id
        ? html`<button @click=${() => logIn(true)}>${texts.logInForGroups}</button>`
        : nothing
    }${placeNote()}`;
}

function otherServices() {
  // Services at home have their own tile. They are listed here only so that an old link never opens an empty page.
  const offered = OTHER_SERVICES.filter(
    ([kind]) => canBorrow([kind]) && (kind !== 'visits' || !canBorrow(['rooms', 'tools'])),
  );
  return offered.length
    ? html`<section class="card snug" aria-labelledby="also">
        <h2 id="also">${texts.alsoNear}</h2>
        <ul class="others">
          ${offered.map(
            ([kind, shape, colour]) =>
              html`<li><a class="quiet" href="#/${kind}">${illustration(shape, colour)}${texts.kinds[kind]}</a></li>`,
          )}
        </ul>
      </section>`
    : nothing;
}

const placeholder = () =>
  html`<div class="card late">
    <p class="ghost"></p>
    <p class="ghost"></p>
  </div>`;

/** @param {Kind} [only] */
function content(only) {
  const { items, failure } = findResources(search.query, wantedRange());
  if (canBorrow() === undefined) return placeholder();
  if (!canBorrow()) return emptyCard('pot', texts.nothingShared, texts.nothingSharedWhy);
  if (!only && !search.query && !canBorrow(['rooms', 'tools'])) return otherServices();
  return html`${controls(only)}${
    items ? results(items, only) : failure ? errorNote(failure, () => refresh('/v1/resources')) : placeholder()
  }${!only && (items || failure) ? otherServices() : nothing}`;
}

/**
 * @param {Kind} [only] default: an overview of all kinds
 * @returns {import('../shared/frame.js').View}
 */
export const findView = only => ({
  title: texts.borrow,
  subtitle: userPlace.address && texts.near(userPlace.address),
  back: only ? '#/' : '/resident/',
  side: myBookingsLink(),
  layout: 'snug',
  content: content(only),
});
