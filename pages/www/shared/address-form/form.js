/// The address form of all apps: search with suggestions, a map with the pin, and whether the place is served.
///
/// Create it once with `new AddressForm({ onChange })`, render `view()` inside a form, and call `confirm()` on submit.
import { distance } from '../distance.js';
import { loadDraft, saveDraft } from '../draft.js';
import { redraw, html, icon, live, nothing } from '../render.js';
import { lazyView } from '../lazy.js';
import { pin } from '../map/map-pins.js';
import { UserError } from '../i18n.js';
import { deliveryTo } from './coverage.js';
import { emptyAddress, fromSaved, fromPlace, movePin, textOf, valueOf } from './pinned-address.js';
import { Suggestions } from './suggestions.js';
import { texts } from './texts.js';

/** @typedef {import('../map/map.js').Point} Point */
/** @typedef {import('../map/map.js').Spot} Spot */
/** @typedef {import('../render.js').Template} Template */
/** @typedef {import('./pinned-address.js').Address} Address */
/** @typedef {import('./coverage.js').Coverage} Coverage */
/** @typedef {Event & {target: HTMLInputElement}} Input */
/**
 * @typedef {object} Options
 * @property {Address} [initial] opens the form on this address
 * @property {() => Point | null | undefined} [near] ranks the suggestions, and is where the map opens
 * @property {() => Point[] | undefined} [around] what an inline map shows while it has no pin
 * @property {Spot[]} [spots] further pins
 * @property {((point: Point) => Promise<Coverage>) | null} [coverage] default: delivery time and fee; null shows
 *   nothing
 * @property {boolean} [hasDetail] whether to ask for the flat or unit; default true
 * @property {boolean} [canLocate] whether the user may be at the address; default true
 * @property {boolean} [isInline] for a long form with its own address field: only the search and a map, on which a
 *   tap sets the pin
 * @property {string} [draft] name under which the form survives a reload
 * @property {(value: Address | undefined) => void} [onChange]
 */

document.head.append(
  Object.assign(document.createElement('link'), {
    rel: 'stylesheet',
    href: new URL('form.css', import.meta.url).pathname,
  }),
);

const lazyMap = lazyView(
  () => import('../map/map.js'),
  () => html`<div class="pin-map loading"></div>`,
);

/** The worst location accuracy that sets the pin, in metres. A less accurate location only centres the map. */
const MAX_ACCURACY_METRES = 100;
/** The smallest map movement that moves the pin, in metres. Smaller ones come from zooming. */
const MIN_MOVE_METRES = 3;

export class AddressForm {
  #options;
  #suggestions;
  #state = emptyAddress();
  #isOnMap = false;
  /** @type {Point[] | undefined} */
  #fit;
  /**
   * Where the map last came to rest.
   * @type {Point | undefined}
   */
  #centre;
  /**
   * The map's width when it last stopped moving.
   * @type {number | undefined}
   */
  #width;
  /** @type {Spot[] | undefined} */
  #spots;
  /**
   * The point that `#coverage` is about.
   * @type {Point | null}
   */
  #coveragePoint = null;
  /**
   * Whether the pin's place is served; undefined while loading, null after a failure.
   * @type {Coverage | null | undefined}
   */
  #coverage;
  #isLocating = false;
  #hasNoLocation = false;

  /** @param {Options} [options] */
  constructor(options = {}) {
    this.#options = options;
    this.#suggestions = new Suggestions({
      near: options.near,
      marksUnserved: options.coverage === undefined,
      choose: place => {
        this.#state = fromPlace(place, this.#state.detail);
        this.#show(place.point);
      },
    });
    const draft = options.draft && loadDraft(options.draft);
    this.#state = draft || (options.initial ? fromSaved(options.initial) : emptyAddress());
    this.#open();
  }

  /** Returns the address; undefined until it has both a pin and a text. */
  value = () => (this.isOnMap() ? valueOf(this.#state) : undefined);
  point = () => this.#state.point;
  /** The address without the flat or unit. */
  text = () => textOf(this.#state);
  /** Whether the text is that of a chosen suggestion. */
  isChosen = () => this.#state.origin === 'chosen';
  /** Whether the map is shown, rather than the search. */
  isOnMap = () => this.#isOnMap || Boolean(this.#options.isInline);

  /** Returns the pin; throws a UserError if the user has not set it. */
  confirmPoint() {
    const { point } = this.#state;
    if (!point || !this.isOnMap())
      throw new UserError(this.#isOnMap && !this.#options.isInline ? texts.movePin : texts.choosePlace);
    return point;
  }

  /** Returns the value; throws a UserError that says what is missing. */
  confirm() {
    this.confirmPoint();
    const value = this.value();
    if (!value) throw new UserError(texts.typeAddress);
    return value;
  }

  /**
   * Resets the form without calling `onChange`.
   * @param {Address} [initial]
   */
  reset(initial) {
    this.#state = initial ? fromSaved(initial) : emptyAddress();
    if (this.#options.draft) saveDraft(this.#options.draft, null);
    this.#suggestions.type('');
    this.#open();
  }

  /**
   * Fills in the search field.
   * @param {string} text
   */
  search(text) {
    this.#isOnMap = false;
    this.#suggestions.type(text);
  }

  #open() {
    const { point } = this.#state;
    this.#isOnMap = Boolean(point);
    this.#fit = point ? [point] : undefined;
    this.#updateCoverage();
  }

  /** @param {Point | null | undefined} point the point to centre the map on */
  #show(point) {
    this.#isOnMap = true;
    this.#fit = point ? [point] : undefined;
    this.#centre = undefined;
    if (this.#options.isInline) this.#suggestions.type('');
    this.#changed();
    // Moves the focus to the chosen address, because the focused button has been removed.
    if (!this.#options.isInline)
      queueMicrotask(() =>
        /** @type {HTMLElement | null} */ (document.querySelector('[data-chosen-address]'))?.focus({
          preventScroll: true,
        }),
      );
  }

  #changed() {
    const { draft, onChange } = this.#options;
    if (draft) saveDraft(draft, this.#state);
    this.#updateCoverage();
    onChange?.(this.value());
    redraw();
  }

  /** Updates the map's markers and the delivery check after the pin has moved. */
  #updateCoverage() {
    const { point } = this.#state;
    const { coverage = deliveryTo, isInline, spots } = this.#options;
    if (point === this.#coveragePoint) return;
    this.#coveragePoint = point;
    this.#spots = isInline && point ? [...(spots ?? []), { at: point, pin: 'place' }] : undefined;
    this.#coverage = undefined;
    if (point)
      coverage?.(point)
        .catch(() => null)
        .then(result => {
          if (point === this.#coveragePoint) {
            this.#coverage = result;
            redraw();
          }
        });
  }

  /** @param {Point} point */
  #move = point => movePin(this.#state, point, () => this.#changed());

  /**
   * @param {Point} centre
   * @param {boolean} isByUser
   */
  #rest(centre, isByUser) {
    const { point } = this.#state;
    const before = this.#centre;
    const width = document.querySelector('.pin-map')?.clientWidth;
    const isResized = Boolean(before) && width !== this.#width;
    this.#centre = centre;
    this.#width = width;
    // Turning the phone shifts the middle of the map, which must not move the pin.
    if (isResized && point) {
      this.#fit = [point];
      redraw();
    } else if (isByUser && !isResized && before && distance(before, centre) > MIN_MOVE_METRES) this.#move(centre);
  }

  /** @param {Point} point */
  #tap(point) {
    if (!this.#options.isInline) this.#fit = [point];
    this.#move(point);
  }

  #chooseOnMap() {
    const typed = this.#suggestions.text.trim();
    const { point } = this.#state;
    // An edited address, such as a corrected house number, loses its pin. The map opens at the old point, and the user
    // confirms by moving it.
    if (typed !== this.#state.name)
      this.#state = { ...emptyAddress(), detail: this.#state.detail, name: typed, origin: typed ? 'typed' : 'found' };
    this.#show(point ?? this.#options.near?.());
  }

  #locate() {
    const end = (/** @type {GeolocationCoordinates | null} */ position) => {
      this.#isLocating = false;
      this.#hasNoLocation = !position;
      redraw();
      if (!position) return;
      const point = { lat: position.latitude, lng: position.longitude };
      if (position.accuracy <= MAX_ACCURACY_METRES) this.#move(point);
      else
        this.#state = {
          ...this.#state,
          point: null,
          anchor: null,
          ...(this.#state.origin !== 'typed' && { name: '', street: '', origin: 'found' }),
        };
      this.#show(point);
    };
    this.#isLocating = true;
    redraw();
    if (navigator.geolocation)
      navigator.geolocation.getCurrentPosition(
        ({ coords }) => end(coords),
        () => end(null),
        { enableHighAccuracy: true, timeout: 10_000 },
      );
    else end(null);
  }

  /** @param {string} label */
  #locateButton(label) {
    return this.#options.canLocate === false
      ? nothing
      : html`<button type="button" ?disabled=${this.#isLocating} @click=${() => this.#locate()}>
          ${icon('way')}${this.#isLocating ? texts.locating : label}
        </button>`;
  }

  #map() {
    const { isInline, around, spots } = this.#options;
    const picture = {
      fit: this.#fit ?? around?.(),
      closest: isInline ? 17 : 18,
      spots: this.#spots ?? spots,
      onTap: (/** @type {Point} */ point) => this.#tap(point),
      onMove: isInline
        ? undefined
        : (/** @type {Point} */ centre, /** @type {boolean} */ isByUser) => this.#rest(centre, isByUser),
    };
    return lazyMap(
      ({ map }) =>
        html`<div class="pin-map ${this.#state.point ? '' : 'unset'}">
          ${map(texts.map, picture)}
          ${
            isInline
              ? nothing
              : html`<span class="chip dark">${texts.drag}</span>${pin('door')}${this.#locateButton(texts.locate)}`
          }
        </div>`,
    );
  }

  #note() {
    const coverage = this.#coverage;
    const note = (/** @type {string} */ text, picture = 'clock', isHot = false) =>
      html`<p class="note ${isHot ? 'hot' : ''}">${icon(picture)}<span>${text}</span></p>`;
    if (!this.#state.point) {
      if (!this.#options.isInline) return note(texts.movePin, 'pin', true);
      // A name without a pin comes from a chosen street.
      return this.#state.name ? note(texts.tapEntrance, 'pin', true) : nothing;
    }
    if (this.#options.coverage === null) return nothing;
    if (!coverage) return note(coverage === null ? texts.unknown : texts.checking);
    return note(coverage.text, coverage.isServed ? 'check' : 'warn', !coverage.isServed);
  }

  #address() {
    const state = this.#state;
    const change = html`<button
      type="button"
      class="plain"
      @click=${() => {
        this.search(state.name);
        this.#options.onChange?.(undefined);
      }}
    >
      ${texts.change}
    </button>`;
    if (state.origin === 'chosen')
      return html`<div class="row">
        <p class="grow" tabindex="-1" data-chosen-address><b>${state.name}</b><small>${state.street}</small></p>
        ${change}
      </div>`;
    return html`<div class="row">
        <label class="field grow"
          >${texts.address}<input
            maxlength="200"
            autocomplete="off"
            placeholder=${texts.searchExample}
            .value=${live(state.name)}
            @input=${(/** @type {Input} */ event) => {
              Object.assign(state, { name: event.target.value, origin: event.target.value ? 'typed' : 'found' });
              this.#changed();
            }} /></label
        >${change}
      </div>
      ${state.nearby ? html`<p class="soft">${texts.near(state.nearby)}</p>` : nothing}`;
  }

  /**
   * Renders the address form. The caller supplies the surrounding `<form>`.
   * @param {Template} [fields] shown below the address, such as the recipient
   * @returns {Template}
   */
  view(fields = nothing) {
    const noLocation = this.#hasNoLocation ? html`<p class="soft" role="alert">${texts.noLocation}</p>` : nothing;
    const note = this.#note();
    const status = html`<div role="status" class=${note === nothing ? 'sr' : ''}>${note}</div>`;
    if (this.#options.isInline)
      return html`<div class="stack">
        <p class="soft">${texts.tap}</p>
        ${this.#suggestions.view()}${this.#map()}${status}
      </div>`;
    if (!this.#isOnMap) {
      return html`<div class="stack">
        ${this.#suggestions.view()}${this.#locateButton(texts.useLocation)}${noLocation}
        <button type="button" class="plain" @click=${() => this.#chooseOnMap()}>${texts.onMap}</button>
      </div>`;
    }
    return html`<div class="stack">
      ${this.#map()}${noLocation}
      <div class="card">
        ${this.#address()}${status}
        ${
          this.#options.hasDetail === false
            ? nothing
            : html`<label class="field"
                >${texts.detail}<input
                  name="detail"
                  maxlength="80"
                  autocomplete="address-line2"
                  placeholder=${texts.detailExample}
                  .value=${live(this.#state.detail)}
                  @input=${(/** @type {Input} */ event) => {
                    this.#state.detail = event.target.value;
                    this.#changed();
                  }}
              /></label>`
        }${fields}
      </div>
    </div>`;
  }
}
