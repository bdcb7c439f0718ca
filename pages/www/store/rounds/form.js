/// The form that opens a round, empty or copied from an earlier round.
import { requestWithRetry, now } from '../../shared/api.js';
import { secondNameFields } from '../../shared/second-name/field.js';
import { formValuesOf, formField, isRunning, runAction } from '../../shared/forms.js';
import { loadDraft, saveDraft } from '../../shared/draft.js';
import { redraw, html, icon, live, nothing } from '../../shared/render.js';
import { pricePerWeight, weight } from '../../shared/weights.js';
import { localTime, localDate, addDays, formatMoney, errorMessage, commonTexts } from '../../shared/i18n.js';
import { itemName, searchItems } from '../goods/search.js';

import { sellingPrice } from '../special/price.js';
import { itemOf, storeState, ensureItemsLoaded } from '../store-state.js';
import { openAtPoints, pointsPart, ticked } from './at-points.js';
import { roundList } from './list.js';
import { texts } from './texts.js';
import { instant, windowOf } from './times.js';

/** @typedef {import('../../types.js').Round} Round */
/** @typedef {{skus: string[], point?: Round['point'], points?: import('./at-points.js').Ticked, fields: Record<string, string>}} Draft */

const DAY = 86_400_000;
const WEEK = 7;
const MOST_ITEMS = 40;
const MOST_ORDERS = 1000;
const SUGGESTED = 5;

/** @returns {Draft} a new round that closes tomorrow evening, with handover the next morning */
const blank = () => ({
  skus: [],
  fields: {
    closesOn: addDays(localDate(now()), 1),
    closesAt: '20:00',
    day: addDays(localDate(now()), 2),
    from: '09:00',
    until: '11:00',
    fewest: '10',
    most: '100',
    perResident: '1',
  },
});

/**
 * Copies an earlier round to the same weekdays if they are soon enough, or else to the next possible days.
 * @param {Round} round
 * @param {Round[]} alike the rounds whose pickup points to tick
 * @returns {Draft}
 */
function sameAs(round, alike) {
  const { title, skus, point, place = '', closesAt, window, fewestOrders, mostOrders, ordersPerResident = 1 } = round;
  const soonest = Math.max(1, Math.ceil((now() - Date.parse(closesAt)) / DAY));
  const weekly = Math.ceil(soonest / WEEK) * WEEK;
  const days = Date.parse(window.end) + weekly * DAY < now() + WEEK * DAY ? weekly : soonest;
  return {
    skus,
    point: round.pickupPointId ? undefined : point,
    points: ticked(alike.flatMap(each => each.pickupPointId ?? [])),
    fields: {
      title,
      place: round.pickupPointId ? '' : place,
      secondTitle: round.secondTitle ?? '',
      secondPlace: (!round.pickupPointId && round.secondPlace) || '',
      closesOn: addDays(localDate(closesAt), days),
      closesAt: localTime(closesAt),
      day: addDays(localDate(window.start), days),
      from: localTime(window.start),
      until: localTime(window.end),
      fewest: String(fewestOrders),
      most: String(mostOrders),
      perResident: String(ordersPerResident),
    },
  };
}

const draftKey = () => `round ${storeState.id}`;
/** @returns {Draft} */
const draft = () => loadDraft(draftKey()) ?? blank();
let search = '';
let error = '';

/** @param {Round[]} rounds earlier rounds to copy, which differ only in their pickup points */
export function openRoundForm(...rounds) {
  saveDraft(draftKey(), rounds[0] ? sameAs(rounds[0], rounds) : null);
  error = '';
  location.hash = '#/rounds/new';
}

/** @param {SubmitEvent} event */
function submit(event) {
  const {
    title,
    secondTitle,
    place,
    secondPlace,
    closesOn = '',
    closesAt = '',
    day = '',
    from = '',
    until = '',
    fewest,
    most,
    perResident,
  } = formValuesOf(event);
  const { skus, point, points = {} } = draft();
  runAction('round', async () => {
    error = skus.length ? '' : texts.chooseItems;
    if (error) return;
    try {
      const terms = {
        storeId: storeState.id,
        title,
        secondTitle: secondTitle || undefined,
        skus,
        closesAt: instant(closesOn, closesAt),
        window: windowOf(day, from, until),
        fewestOrders: Number(fewest),
        mostOrders: Number(most),
        ordersPerResident: Number(perResident),
      };
      let next = `day/${day}`;
      if (Object.keys(points).length) error = await openAtPoints(terms, points, tickPoints);
      else
        next = (
          await requestWithRetry('POST', '/v1/rounds', {
            ...terms,
            ...(place && { place, secondPlace: secondPlace || undefined, point }),
          })
        ).roundId;
      roundList().reload();
      if (error) return;
      saveDraft(draftKey(), null);
      location.replace(`#/rounds/${next}`);
    } catch (failure) {
      error = errorMessage(failure);
    }
  });
}

/** @param {Event & {target: HTMLInputElement}} event */
function onInput({ target: { name, value } }) {
  const before = draft();
  // Editing the place's name drops the coordinates that were copied from an earlier round.
  if (name)
    saveDraft(draftKey(), {
      ...before,
      point: name === 'place' ? undefined : before.point,
      fields: { ...before.fields, [name]: value },
    });
}

/** @param {import('./at-points.js').Ticked} points */
function tickPoints(points) {
  saveDraft(draftKey(), { ...draft(), points });
  redraw();
}

/** @param {string[]} skus */
function choose(skus) {
  saveDraft(draftKey(), { ...draft(), skus });
  search = '';
  redraw();
}

/**
 * @param {string} sku
 * @param {boolean} isChosen
 */
function itemRow(sku, isChosen) {
  const item = itemOf(sku);
  const name = item ? itemName(item) : sku;
  const { skus } = draft();
  const isWeighed = item?.unit === 'weight';
  const stock = item && !item.uncounted ? ` · ${texts.inStock((isWeighed ? weight : String)(item.available))}` : '';
  const facts = item && (isWeighed ? pricePerWeight : formatMoney)(sellingPrice(item)) + stock;
  return html`<li>
    <span class="grow"><b>${name}</b><small>${facts}</small></span>
    <button
      type="button"
      class="square ${isChosen ? 'plain' : 'go'}"
      aria-label=${(isChosen ? texts.remove : texts.add)(name)}
      @click=${() => choose(isChosen ? skus.filter(each => each !== sku) : [...skus, sku])}
    >
      ${icon(isChosen ? 'close' : 'plus')}
    </button>
  </li>`;
}

function itemsPart() {
  const { skus } = draft();
  const found = search.trim()
    ? searchItems(search)
        .filter(item => !skus.includes(item.sku))
        .slice(0, SUGGESTED)
    : [];
  return html`<fieldset class="stack">
    <legend>${texts.items}</legend>
    <ul class="list">
      ${skus.map(sku => itemRow(sku, true))}
    </ul>
    ${
      skus.length < MOST_ITEMS
        ? html`<div class="find">
            ${icon('search')}<input
              type="search"
              aria-label=${texts.search}
              placeholder=${texts.search}
              .value=${live(search)}
              @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => {
                search = event.target.value;
                redraw();
              }}
              @keydown=${(/** @type {KeyboardEvent} */ event) => {
                if (event.key === 'Enter') event.preventDefault();
              }}
            />
          </div>`
        : nothing
    }
    <ul class="list">
      ${found.map(item => itemRow(item.sku, false))}
    </ul>
    <p class="soft">${texts.stockNote}</p>
  </fieldset>`;
}

export function formPage() {
  ensureItemsLoaded();
  const { fields, points = {} } = draft();
  const field = (/** @type {import('../../shared/forms.js').Field} */ each) =>
    formField({ ...each, value: fields[each.name] ?? '' });
  const count = /** @type {const} */ ({ kind: 'number', min: 1, max: MOST_ORDERS });
  return html`<main class="narrow">
    <form class="card" @submit=${submit} @input=${onInput}>
      <h2>${texts.open}</h2>
      ${field({ name: 'title', label: texts.title, max: 80 })}${secondNameFields('secondTitle', 80).map(field)}${itemsPart()}
      <div class="pair">
        ${field({ name: 'closesOn', label: texts.closesOn, kind: 'date' })}${field({
          name: 'closesAt',
          label: texts.closesAt,
          kind: 'time',
        })}
      </div>
      <div class="pair">
        ${field({ name: 'day', label: texts.handOverOn, kind: 'date' })}${field({
          name: 'from',
          label: texts.from,
          kind: 'time',
        })}${field({ name: 'until', label: texts.until, kind: 'time' })}
      </div>
      <p class="soft">${texts.timesNote}</p>
      <div class="pair">
        ${field({ name: 'fewest', label: texts.fewest, ...count })}${field({
          name: 'most',
          label: texts.most,
          ...count,
        })}
      </div>
      ${field({ name: 'perResident', label: texts.perResident, hint: texts.perResidentHint, ...count })}
      ${pointsPart(points, tickPoints)}
      ${Object.keys(points).length ? nothing : [field({ name: 'place', label: texts.place, hint: texts.placeHint, max: 120, isOptional: true }), ...secondNameFields('secondPlace', 120).map(field)]}
      <p class="soft">${texts.cannotEdit}</p>
      <p class="wrong" role="alert">${error ? html`${icon('warn')}${error}` : nothing}</p>
      <button class="go big" ?disabled=${isRunning('round')}>
        ${isRunning('round') ? commonTexts.sending : texts.open}
      </button>
    </form>
  </main>`;
}
