/// Stores, couriers on shift and recycling points: on a map, as a table, and as a CSV file.
import { navigate, viewLink, urlState } from '../shared/url-state.js';
import { toCsv, download } from '../shared/csv.js';
import { html, icon, live, nothing, repeat } from '../shared/render.js';
import { now } from '../shared/api.js';
import { pin } from '../shared/map/map-pins.js';
import { map } from '../shared/map/map.js';
import { formatTime, localDate, commonTexts } from '../shared/i18n.js';
import { topDown } from '../shared/top-down.js';
import { LAYERS } from './layers.js';
import { freshnessNote, memoized } from './parts.js';
import { texts } from './texts.js';

/** @typedef {import('./layers.js').Place} Place */
/** @typedef {import('./layers.js').Layer} Layer */

const LAYER_NAMES = /** @type {Layer[]} */ (Object.keys(LAYERS));
const LAYER_ICONS = { stores: 'shop', couriers: 'scooter', points: 'again' };
const PINS = /** @type {const} */ ({ stores: 'store', couriers: 'courier', points: 'bin' });
/** The colour of each layer. The orange accent colour is reserved for places that need attention. */
const COLOURS = /** @type {const} */ ({ stores: 'go', couriers: 'ink', points: 'soft' });
const CAPABILITIES = /** @type {const} */ (['breakfast', 'fresh', 'medicine', 'parcels', 'printing', 'repairs']);
/** The table shows this many rows; the CSV file has all. */
const ROWS = 300;
const MAX_BESIDE_MAP = 30;

/** @returns {Layer[]} */
const shownLayers = () => {
  const { show } = urlState();
  return show === undefined ? LAYER_NAMES : LAYER_NAMES.filter(name => show.split('.').includes(name));
};

/** @param {Layer} name */
function toggle(name) {
  const shown = shownLayers();
  const next = LAYER_NAMES.filter(each => (each === name) !== shown.includes(each));
  navigate(
    viewLink({ show: next.length === LAYER_NAMES.length ? undefined : next.join('.') || '-', of: undefined }),
    true,
  );
}

const chosenPlaces = memoized(
  (
    /** @type {Place[][]} */ lists,
    /** @type {string} */ search,
    /** @type {string} */ capability,
    /** @type {string} */ state,
  ) =>
    lists
      .flat()
      .filter(
        place =>
          (!search || `${place.name} ${place.address}`.toLowerCase().includes(search.toLowerCase())) &&
          (!capability || place.layer !== 'stores' || place.what.some(each => each === capability)) &&
          (!state || (state === 'open' ? !place.isInactive : place.needsAttention)),
      )
      .sort(
        (a, b) =>
          Number(b.needsAttention) - Number(a.needsAttention) ||
          Number(a.isInactive) - Number(b.isInactive) ||
          a.name.localeCompare(b.name, commonTexts.language, { numeric: true }),
      ),
);

/**
 * @param {Place} place
 * @returns {import('../shared/map/map.js').Colour}
 */
const colourOf = place => (place.needsAttention ? 'now' : place.isInactive ? 'edge' : COLOURS[place.layer]);

const spotsOf = memoized((/** @type {Place[]} */ places, /** @type {string} */ chosenKey) =>
  places.flatMap(place =>
    place.at
      ? [
          {
            at: place.at,
            name: `${place.name}, ${place.state}`,
            colour: colourOf(place),
            pin: PINS[place.layer],
            radius: place.key === chosenKey ? undefined : place.needsAttention ? 15 : 12,
            onTap: () => {
              isTapped = true;
              navigate(viewLink({ of: place.key }));
            },
          },
        ]
      : [],
  ),
);

/**
 * The points that the map was last fitted to, and the filter and selected place at that time.
 * @type {{filter: string, of: string, points: import('../shared/map/map.js').Point[]}}
 */
let fitted = { filter: '', of: '', points: [] };
let isTapped = false;

/**
 * Returns the points that the map must show. They change after a search or a choice from the list, but not after a tap
 * on the map or a courier's move.
 * @param {Place[]} places
 * @param {Place} [chosen]
 */
function fit(places, chosen) {
  const { search = '', what: capability = '', state = '' } = urlState();
  const fixedPlaces = places.filter(place => place.layer !== 'couriers');
  const filter = [search, capability, state, fixedPlaces.length > 0].join(' ');
  const chosenKey = chosen?.key ?? '';
  const isMoved = filter !== fitted.filter || (chosenKey !== '' && chosenKey !== fitted.of && !isTapped);
  fitted = {
    filter,
    of: chosenKey,
    points: !isMoved
      ? fitted.points
      : chosen?.at
        ? around(chosen.at)
        : (fixedPlaces.length ? fixedPlaces : places).flatMap(place => place.at ?? []),
  };
  isTapped = false;
  return fitted.points;
}

/** @param {import('../shared/map/map.js').Point} at */
const around = ({ lat, lng }) => [
  { lat: lat - 0.004, lng: lng - 0.004 },
  { lat: lat + 0.004, lng: lng + 0.004 },
];

/** @param {Place[]} places */
function downloadCsv(places) {
  download(
    `yike-${localDate(now())}.csv`,
    toCsv([
      [
        texts.kind,
        texts.name,
        texts.address,
        texts.state,
        texts.offers,
        texts.latitude,
        texts.longitude,
        texts.stateAt,
      ],
      ...places.map(place => [
        texts.layers[place.layer],
        place.name,
        place.address,
        place.state,
        place.what.map(capability => texts.things[capability]).join(' '),
        place.at?.lat,
        place.at?.lng,
        new Date(place.stateAt ?? LAYERS[place.layer]().source.at).toISOString(),
      ]),
    ]),
  );
}

/** @param {Layer} name */
function layerPick(name) {
  const { places, source } = LAYERS[name]();
  const attentionCount = places.filter(place => place.needsAttention).length;
  return html`<label class="pick line"
    ><input type="checkbox" .checked=${live(shownLayers().includes(name))} @change=${() => toggle(name)} />
    <span
      >${icon(LAYER_ICONS[name])}<b class="grow"
        >${texts.layers[name]}<small
          >${
            source.value
              ? texts.layerSays[name](places.filter(place => !place.isInactive).length, attentionCount)
              : source.error
                ? texts.notAnswering
                : texts.reading
          }</small
        ></b
      >${source.value ? places.length : '…'}</span
    ></label
  >`;
}

/** @param {Event & {target: HTMLSelectElement | HTMLInputElement}} event */
const set = event => navigate(viewLink({ [event.target.name]: event.target.value }), true);

const controls = (/** @type {Place[]} */ places) =>
  html`<section class="stack" aria-label=${texts.whatToSee}>
    <fieldset class="stack layers">
      <legend class="sr">${texts.whatToSee}</legend>
      ${LAYER_NAMES.map(layerPick)}
    </fieldset>
    <label class="find"
      >${icon('search')}<input
        type="search"
        name="search"
        aria-label=${texts.findPlace}
        placeholder=${texts.nameOrStreet}
        .value=${live(urlState().search ?? '')}
        @input=${set}
    /></label>
    <div class="pair">
      <label class="field"
        >${texts.offers}<select name="what" @change=${set}>
          <option value="" ?selected=${!urlState().what}>${texts.anything}</option>
          ${CAPABILITIES.map(
            each => html`<option value=${each} ?selected=${urlState().what === each}>${texts.things[each]}</option>`,
          )}
        </select></label
      >
      <label class="field"
        >${texts.state}<select name="state" @change=${set}>
          ${
            /** @type {const} */ (['', 'open', 'hot']).map(
              each =>
                html`<option value=${each} ?selected=${(urlState().state ?? '') === each}>
                  ${texts.placeStates[each]}
                </option>`,
            )
          }
        </select></label
      >
    </div>
    <div class="pair">
      <a class="button" href=${viewLink({ as: urlState().as ? '' : 'table', of: '' })}
        >${icon(urlState().as ? 'pin' : 'shelf')}${urlState().as ? texts.asMap : texts.asTable}</a
      >
      <button ?disabled=${!places.length} @click=${() => downloadCsv(places)}>CSV</button>
    </div>
    ${freshnessNote(shownLayers().map(name => ({ name: texts.layers[name], source: LAYERS[name]().source })))}
  </section>`;

/**
 * @param {string} colour
 * @param {string} text
 */
const legendDot = (colour, text) =>
  html`<span
    ><svg viewBox="0 0 10 10" aria-hidden="true"><circle class=${colour} cx="5" cy="5" r="5"></circle></svg
    >${text}</span
  >`;
const legend = html`<figcaption class="legend">
  ${LAYER_NAMES.map(
    name => html`<span>${pin(PINS[name], COLOURS[name])}${texts.layers[name]}</span>`,
  )}${legendDot('of-edge', texts.notNow)}${legendDot('of-now', texts.placeStates.hot)}
</figcaption>`;

/** @param {Place} place */
const row = place =>
  html`<tr class=${place.isInactive ? 'over' : ''}>
    <td>
      ${icon(LAYER_ICONS[place.layer])}<a href=${viewLink({ as: '', of: place.key })}>${place.name}</a>${
        place.address ? html`<small>${place.address}</small>` : nothing
      }
    </td>
    <td class=${place.needsAttention ? 'bad' : ''}>${place.state}</td>
    <td class="wideonly">${place.what.map(capability => texts.things[capability]).join(texts.comma)}</td>
    <td class="wideonly">${formatTime(place.stateAt ?? LAYERS[place.layer]().source.at)}</td>
  </tr>`;

/** @param {Place[]} places */
const table = places =>
  html`<section class="stack rows" aria-labelledby="rows">
    <h2 id="rows">${texts.places(places.length)}</h2>
    <div class="card scroll" role="region" tabindex="0" aria-labelledby="rows">
      <table>
        <thead>
          <tr>
            <th>${texts.name}</th>
            <th>${texts.state}</th>
            <th class="wideonly">${texts.offers}</th>
            <th class="wideonly">${texts.stateAt}</th>
          </tr>
        </thead>
        <tbody>
          ${repeat(places.slice(0, ROWS), place => place.key, row)}
        </tbody>
      </table>
    </div>
    ${places.length > ROWS ? html`<p class="soft">${texts.moreInFile(places.length - ROWS)}</p>` : nothing}
  </section>`;

const tableSection = topDown();

/**
 * Waits for all layers, because the table sorts their rows together.
 * @param {Place[]} places
 */
const loadedTable = places =>
  tableSection(() => {
    shownLayers().forEach(name => LAYERS[name]());
    return table(places);
  });

/** @param {Place} place */
const placeCard = place =>
  html`<div class="card">
    <div class="row">
      <h2 class="grow">${place.name}<small>${place.address || texts.layers[place.layer]}</small></h2>
      <a class="button plain square" href=${viewLink({ of: '' })} aria-label=${texts.close}>${icon('close')}</a>
    </div>
    <p class="row wrap">
      <span class="chip ${place.needsAttention ? 'hot' : place.isInactive ? 'off' : ''}">${place.state}</span
      ><span class="soft">${texts.stateOf(formatTime(place.stateAt ?? LAYERS[place.layer]().source.at))}</span>
    </p>
    ${
      place.what.length
        ? html`<p>${place.what.map(capability => texts.things[capability]).join(texts.comma)}</p>`
        : nothing
    }
    <a class="button" href=${viewLink({ view: place.layer, id: place.id }, {})}>${texts.lookUp}${icon('go')}</a>
  </div>`;

/** @param {Place[]} places */
const sideList = places =>
  html`<ul class="list">
      ${repeat(
        places.slice(0, MAX_BESIDE_MAP),
        place => place.key,
        place =>
          html` <li class=${place.isInactive ? 'over' : ''}>
            ${icon(LAYER_ICONS[place.layer], place.needsAttention ? 'hot' : '')}<span class="grow"
              ><a href=${viewLink({ of: place.key })}>${place.name}</a
              ><small class=${place.needsAttention ? 'bad' : 'soft'}>${place.state}</small></span
            >
          </li>`,
      )}
    </ul>
    ${
      places.length > MAX_BESIDE_MAP
        ? html`<a href=${viewLink({ as: 'table' })}>${texts.allOf(places.length)}</a>`
        : nothing
    }`;

export function placesPage() {
  const { search = '', what: capability = '', state = '', of: chosenKey = '', as } = urlState();
  const lists = shownLayers().map(name => LAYERS[name]().places);
  const places = chosenPlaces(lists, search, capability, state);
  const chosen = places.find(place => place.key === chosenKey);
  const isEmpty = !places.length && shownLayers().every(name => LAYERS[name]().source.value);
  const isNewCity = LAYERS.stores().source.value?.length === 0;
  return html`<main>
    ${controls(places)}${
      as
        ? loadedTable(places)
        : html` <figure>
              ${map(
                texts.mapOf(places.length),
                { spots: spotsOf(places, chosenKey), fit: fit(places, chosen) },
                'city',
              )}${legend}
            </figure>
            <section class="stack beside" aria-label=${texts.places(places.length)}>
              ${
                chosen
                  ? placeCard(chosen)
                  : isEmpty
                    ? html`<div class="card empty">
                        ${icon('search')}
                        <p><b>${isNewCity ? texts.noneYet : texts.nothingHere}</b></p>
                        ${
                          isNewCity
                            ? html`<a class="button go" href=${viewLink({ view: 'stores', id: 'new' }, {})}
                                >${icon('plus')}${texts.newStore}</a
                              >`
                            : nothing
                        }
                      </div>`
                    : sideList(places)
              }
            </section>`
    }
  </main>`;
}
