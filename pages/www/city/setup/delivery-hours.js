/// The hours in which the city's couriers deliver: the card, and the editor.
import { ApiError, now, requestWithRetry, sendRequest } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { isRunning, runAction } from '../../shared/forms.js';
import { hoursCards } from '../../shared/hours.js';
import { redraw, html, nothing, showToast } from '../../shared/render.js';
import { polled } from '../../shared/polling.js';
import { navigate, viewLink } from '../../shared/url-state.js';
import { errorMessage, commonTexts, localDate, formatClock } from '../../shared/i18n.js';
import { loadingOrError } from '../parts.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/hours.js').Hours} Hours */
/** @typedef {{hours: Hours, tag: string, error: string}} Draft */

const DAYS = /** @type {const} */ (['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday']);
/** @type {Hours} */
const SUGGESTED = { weekly: DAYS.map(day => ({ day, opens: '09:00', closes: '20:00' })) };

/**
 * The demo does without this note: its couriers are always on shift, and it has no yike.yaml.
 * @param {boolean} needsCourier
 */
const courierNote = needsCourier =>
  html`<p class="note ${needsCourier ? '' : 'hot'}">
    <span>${needsCourier ? texts.needsCourier : texts.assumesCourier}</span>
  </p>`;

/** @type {() => import('../../shared/polling.js').Polled<{hours?: Hours, needsCourier: boolean, closeOnHolidays?: boolean, tag: string}>} */
const saved = polled(async () => {
  const response = await sendRequest('GET', '/v1/delivery-hours');
  return { ...(await response.json()), tag: response.headers.get('ETag') ?? '' };
}, 30);

/**
 * The edited hours, with the version that they started from.
 * @type {Draft | null}
 */
let draft = null;

/** @param {Hours} hours */
function week({ weekly, exceptions = [] }) {
  const specialDays = exceptions.filter(({ date }) => date >= localDate(now())).length;
  const timesOn = (/** @type {string} */ day) =>
    weekly
      .filter(each => each.day === day)
      .map(({ opens, closes }) => `${formatClock(opens)}–${formatClock(closes)}`)
      .join(commonTexts.comma);
  return html`<dl class="bill">
      ${DAYS.map(
        (day, index) =>
          html`<div>
            <dt>${commonTexts.days[index]}</dt>
            <dd>${timesOn(day) || texts.noDeliveries}</dd>
          </div>`,
      )}
    </dl>
    ${specialDays ? html`<p>${texts.specialDayCount(specialDays)}</p>` : nothing}`;
}

export function deliveryHoursCard() {
  draft = null;
  const source = saved();
  const { value } = source;
  if (!value) return loadingOrError(source);
  return html`<section class="card" aria-labelledby="delivery-hours">
    <h2 id="delivery-hours">${texts.deliveryHours}</h2>
    <p class="soft">${texts.deliveryHoursMean}</p>
    ${value.hours ? week(value.hours) : html`<p>${texts.anyTime}</p>`}
    ${city.demoUrl ? nothing : courierNote(value.needsCourier)}
    <div class="row">
      <a class="button" aria-label=${texts.editOf(texts.deliveryHours)} href=${viewLink({ edit: 'hours' })}
        >${texts.edit}</a
      >
    </div>
  </section>`;
}

const checklistLink = () => viewLink({ view: 'setup' }, {});

/**
 * @param {Draft} edited
 * @param {Hours} [hours] without them, couriers deliver at any time
 */
const save = (edited, hours) =>
  runAction('delivery hours', async () => {
    try {
      await requestWithRetry('PUT', '/v1/delivery-hours', { hours }, { match: edited.tag });
      await saved().reload();
      navigate(checklistLink());
      showToast(commonTexts.saved);
    } catch (failure) {
      edited.error = failure instanceof ApiError && failure.status === 412 ? texts.hoursStale : errorMessage(failure);
      await saved().reload();
    }
  });

export function deliveryHoursPage() {
  const source = saved();
  const { value } = source;
  if (!value) return html`<main>${loadingOrError(source)}</main>`;
  if (!draft) scrollTo(0, 0);
  const edited = (draft ??= {
    hours: value.hours ?? { ...SUGGESTED, followsHolidays: value.closeOnHolidays },
    tag: value.tag,
    error: '',
  });
  const cards = hoursCards(edited.hours, hours => {
    Object.assign(edited, { hours, error: '' });
    redraw();
  });
  const isBusy = isRunning('delivery hours');
  return html`<main class="setup">
    <section class="stack">
      <h2 class="say">${texts.deliveryHours}</h2>
      <p class="soft">${texts.deliveryHoursMean}</p>
      ${cards.week}
    </section>
    <section class="stack">
      ${cards.special}
      <div class="card">
        <p class="wrong" role="alert">${edited.error}</p>
        <div class="pair">
          <a class="button" href=${checklistLink()}>${commonTexts.leaveIt}</a>
          <button class="go" ?disabled=${isBusy} @click=${() => save(edited, edited.hours)}>${commonTexts.save}</button>
        </div>
        ${
          value.hours
            ? html`<button class="plain" ?disabled=${isBusy} @click=${() => save(edited)}>${texts.removeHours}</button>`
            : nothing
        }
      </div>
    </section>
  </main>`;
}
