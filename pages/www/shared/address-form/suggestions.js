/// The search field of the address form, with its suggestions.
import { requestJson, UnavailableError, sleep } from '../api.js';
import { redraw, html, icon, live, nothing } from '../render.js';
import { language, commonTexts } from '../i18n.js';
import { city } from '../city.js';
import { sellersAt } from './coverage.js';
import { texts } from './texts.js';

/** @typedef {import('../map/map.js').Point} Point */
/** @typedef {import('../../../target/types/city-service').components['schemas']['FoundPlace']} Place */

/** The search starts after this pause in typing, in ms. */
const DEBOUNCE_MS = 250;
/** Searches are retried, because the service may still be loading the addresses. */
const ATTEMPTS = 5;
const ICONS = { estate: 'city', building: 'home', house: 'home', street: 'way', outlet: 'shop', landmark: 'pin' };

/**
 * Suggestions within about 200 m share one check of the delivery area.
 * @param {Point} point
 */
const cellOf = ({ lat, lng }) => `${Math.round(lat * 500)} ${Math.round(lng * 500)}`;

/** @param {number} metres */
const formatDistance = metres =>
  new Intl.NumberFormat(commonTexts.language, {
    style: 'unit',
    unit: metres < 1000 ? 'meter' : 'kilometer',
    maximumSignificantDigits: 2,
  }).format(metres < 1000 ? metres : metres / 1000);

/**
 * @param {string} name
 * @param {string} typed
 */
function highlight(name, typed) {
  const at = name.toLowerCase().indexOf(typed.toLowerCase());
  return at < 0
    ? name
    : html`${name.slice(0, at)}<mark>${name.slice(at, at + typed.length)}</mark>${name.slice(at + typed.length)}`;
}

export class Suggestions {
  text = '';
  /**
   * The suggested places; null before the first response.
   * @type {Place[] | null}
   */
  #places = null;
  #hasFailed = false;
  /** Counts searches, so that the response to an outdated one is dropped. */
  #searchNumber = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  /**
   * Whether each grid cell is in the delivery area; true while unknown.
   * @type {Map<string, boolean>}
   */
  #isServed = new Map();
  #options;

  /**
   * @param {{near?: () => Point | null | undefined, marksUnserved: boolean, choose: (place: Place) => void}} options
   */
  constructor(options) {
    this.#options = options;
  }

  /** @param {string} text */
  type(text) {
    this.text = text;
    this.#searchNumber++;
    clearTimeout(this.#timer);
    if (text.trim().length < 2) this.#places = null;
    else this.#timer = setTimeout(() => this.#search(), DEBOUNCE_MS);
    this.#hasFailed = false;
    redraw();
  }

  async #search() {
    const searchNumber = ++this.#searchNumber;
    const near = this.#options.near?.();
    const body = { text: this.text.trim(), language, near: near ? { lat: near.lat, lng: near.lng } : undefined };
    let found = null;
    for (let attempt = 1; !found && searchNumber === this.#searchNumber; attempt++) {
      try {
        found = await requestJson('POST', '/v1/place-searches', { body, timeoutMs: 10_000 });
      } catch (failure) {
        if (!(failure instanceof UnavailableError) || attempt === ATTEMPTS) break;
        await sleep(failure.retryAfter ?? 500);
      }
    }
    if (searchNumber !== this.#searchNumber) return;
    this.#places = found?.items ?? null;
    this.#hasFailed = !found;
    if (this.#options.marksUnserved) this.#places?.forEach(place => this.#checkArea(place.point));
    redraw();
  }

  /** @param {Point} point */
  #checkArea(point) {
    const cell = cellOf(point);
    if (this.#isServed.has(cell)) return;
    this.#isServed.set(cell, true);
    sellersAt(point).then(
      sellers => {
        this.#isServed.set(cell, sellers.length > 0);
        redraw();
      },
      () => this.#isServed.delete(cell),
    );
  }

  /**
   * Enter and the arrows move to a suggestion; they never choose one or submit the surrounding form.
   * @param {KeyboardEvent & {currentTarget: HTMLElement}} event
   */
  async #press(event) {
    const { key, target, currentTarget: root } = event;
    const isEnter = key === 'Enter' && target instanceof HTMLInputElement;
    if (event.isComposing || !(isEnter || key === 'ArrowDown' || key === 'ArrowUp')) return;
    event.preventDefault();
    if (isEnter && this.text.trim()) {
      clearTimeout(this.#timer);
      await this.#search();
    }
    const stops = /** @type {HTMLElement[]} */ ([...root.querySelectorAll('input, button')]);
    stops[stops.indexOf(/** @type {HTMLElement} */ (target)) + (key === 'ArrowUp' ? -1 : 1)]?.focus();
  }

  /**
   * Chooses a suggestion. For a street without a house number, it lists the street's numbers instead.
   * @param {Place} place
   * @param {HTMLElement} button
   */
  #choose(place, button) {
    if (!this.#needsNumber(place)) {
      this.#options.choose(place);
      return;
    }
    this.type(`${place.name} `);
    button.closest('[role=search]')?.querySelector('input')?.focus();
  }

  /** A visitor of the demo knows no street of its invented city, and gets the address at its centre. */
  async #chooseSample() {
    const body = { point: city.centre, language };
    const found = await requestJson('POST', '/v1/place-lookups', { body }).catch(() => undefined);
    this.#hasFailed = !found?.items.length;
    if (!this.#hasFailed) this.#options.choose(found.items[0]);
    redraw();
  }

  /** @param {Place} place */
  #needsNumber = place => place.kind === 'street' && !/\d/.test(this.text) && this.text !== `${place.name} `;

  /** @param {Place} place */
  #row(place) {
    const about = [
      texts.kinds[place.kind],
      place.address,
      place.nearbyStreet && texts.nearStreet(place.nearbyStreet),
      place.detail,
      this.#needsNumber(place) && texts.addNumber,
    ]
      .filter(Boolean)
      .join(' · ');
    const distance = place.distanceMetres ? html`<small>${formatDistance(place.distanceMetres)}</small>` : nothing;
    return html`<li>
      <button
        type="button"
        class="plain"
        @click=${(/** @type {Event & {target: HTMLElement}} */ event) => this.#choose(place, event.target)}
      >
        <span class="badge">${icon(ICONS[place.kind])}</span
        ><span class="grow"><b>${highlight(place.name, this.text.trim())}</b><small>${about}</small></span>
        ${
          this.#isServed.get(cellOf(place.point)) === false
            ? html`<span class="chip off">${texts.notServed}</span>`
            : distance
        }
      </button>
    </li>`;
  }

  view() {
    const places = this.#places;
    const problem = this.#hasFailed ? texts.searchFailed : places?.length === 0 ? texts.nothingFound : '';
    return html`<div
      class="stack"
      role="search"
      aria-label=${texts.suggestions}
      @keydown=${(/** @type {any} */ event) => this.#press(event)}
    >
      <label class="find"
        >${icon('search')}<input
          inputmode="search"
          aria-label=${texts.search}
          placeholder=${texts.searchExample}
          maxlength="200"
          autocomplete="off"
          spellcheck="false"
          enterkeyhint="search"
          .value=${live(this.text)}
          @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => this.type(event.target.value)}
      /></label>
      <p class=${problem ? 'soft' : 'sr'} role="status">${problem || (places ? texts.found(places.length) : '')}</p>
      ${city.demoUrl && city.centre && !this.text ? html`<button type="button" @click=${() => this.#chooseSample()}>${icon('home')}${texts.sample}</button>` : nothing}
      ${
        places?.length
          ? html`<ul class="card list suggestions">
              ${places.map(place => this.#row(place))}
            </ul>`
          : nothing
      }
    </div>`;
  }
}
