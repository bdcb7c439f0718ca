/// A canteen's regulars (`#/regulars`), first those whose meal did not reach them. `#/regulars/ID` is the form.
import { now, requestWithRetry } from '../../shared/api.js';
import { dialogView, openFormDialog } from '../../shared/forms.js';
import { DAYS } from '../../shared/hours.js';
import { commonTexts, formatDay, localDate } from '../../shared/i18n.js';
import { lazyView } from '../../shared/lazy.js';
import { nameOf } from '../../shared/names.js';
import { formatPhone } from '../../shared/phone.js';
import { html, icon, live, nothing, redraw, repeat } from '../../shared/render.js';
import { loadingNote } from '../../shared/statement/parts.js';
import { itemName } from '../goods/search.js';
import { byName, pointList } from '../points/list.js';
import { ensureItemsLoaded, itemOf } from '../store-state.js';
import { changeRegular } from './change.js';
import { placeInMeal, regularList } from './list.js';
import { missingNote, notReceived } from './notes.js';
import { texts } from './texts.js';

/** @typedef {import('./list.js').Regular} Regular */

const form = lazyView(
  () => import('./form.js'),
  () => /** @type {unknown} */ (html`<p class="ghost"></p>`),
);
let search = '';

/** @param {{start: string}} meal */
const dayOf = ({ start }) => formatDay(localDate(start));

/** @param {Regular} regular */
const comingOf = ({ meals }) =>
  meals.filter(meal => ['placed', 'offered', 'accepted', 'ready'].includes(meal.state ?? '') && !meal.notReceived);

/** @param {Regular} regular */
const askToSkip = regular =>
  openFormDialog({
    title: commonTexts.inField(regular.name, texts.skip),
    text: () => html`<p class="soft">${texts.skipMeans}</p>`,
    fields: [
      {
        name: 'orderId',
        label: texts.day,
        kind: 'choice',
        options: comingOf(regular).map(meal => [meal.orderId ?? '', dayOf(meal)]),
      },
    ],
    button: texts.skip,
    isDestructive: true,
    async run({ orderId }) {
      const roundId = regular.meals.find(meal => meal.orderId === orderId)?.roundId;
      await requestWithRetry('POST', `/v1/rounds/${roundId}/bags/${orderId}/cancel`);
      await regularList().reload();
    },
  });

/** @param {Regular} regular */
const skippedOf = ({ meals }) => meals.filter(meal => meal.open && meal.state === 'cancelled');

/** @param {Regular} regular */
const askToOrderAgain = regular =>
  openFormDialog({
    title: commonTexts.inField(regular.name, texts.orderAgain),
    fields: [
      {
        name: 'roundId',
        label: texts.day,
        kind: 'choice',
        options: skippedOf(regular).map(meal => [meal.roundId, dayOf(meal)]),
      },
    ],
    button: texts.orderAgain,
    run: ({ roundId = '' }) => placeInMeal(roundId, regular.standingOrderId).finally(regularList().reload),
  });

/** @param {Regular} regular */
const askToPause = regular =>
  openFormDialog({
    title: commonTexts.inField(regular.name, texts.pause),
    text: () => html`<p class="soft">${texts.pauseMeans}</p>`,
    fields: [
      { name: 'from', label: texts.pauseFrom, kind: 'date', value: localDate(now()) },
      { name: 'until', label: texts.pauseUntil, hint: texts.pauseUntilHint, kind: 'date', isOptional: true },
    ],
    button: texts.pause,
    run: ({ from = '', until }) => changeRegular(regular, { pause: { from, until: until || undefined } }),
  });

/** @param {Regular} regular */
const askToResume = regular =>
  openFormDialog({
    title: commonTexts.inField(regular.name, texts.resume),
    button: texts.resume,
    run: () => changeRegular(regular, { pause: undefined }),
  });

/** @param {Regular} regular */
const askToRemove = ({ standingOrderId, name }) =>
  openFormDialog({
    title: commonTexts.inField(name, texts.remove),
    text: () => html`<p>${texts.removeMeans}</p>`,
    button: texts.remove,
    isDestructive: true,
    async run() {
      await requestWithRetry('DELETE', `/v1/standing-orders/${standingOrderId}`);
      location.replace('#/regulars');
      await regularList().reload();
    },
  });

/** @param {Regular} regular */
function card(regular) {
  const { name, delivery, pickupPointId, lines, weekdays, meals } = regular;
  const missed = notReceived(regular);
  const skipped = skippedOf(regular);
  const unfilled = meals.filter(meal => meal.state === 'unfulfilled');
  const pause = (regular.pause?.until ?? '9') >= localDate(now()) ? regular.pause : undefined;
  const point = pickupPointId && pointList().value?.find(each => each.pickupPointId === pickupPointId);
  const facts = [
    weekdays.map(day => commonTexts.days[DAYS.indexOf(day)]).join(commonTexts.comma),
    regular.meal,
    ...lines.map(line => `${itemName(itemOf(line.sku) ?? { name: line.sku })} ×\u00a0${line.quantity}`),
  ];
  return html`<section class="card ${missed.length ? 'warn' : ''}">
    <h2>
      ${name}<small>${facts.filter(Boolean).join(' · ')}</small
      ><small>${delivery?.address ?? (point ? nameOf(point) : texts.atStore)}</small>
    </h2>
    ${missed.length ? html`<p class="hot"><b>${(delivery ? texts.notDelivered : texts.notCollected)(missed.map(dayOf).join(commonTexts.comma))}</b></p>` : nothing}
    ${unfilled.length ? html`<p class="hot">${texts.unfilled(unfilled.map(dayOf).join(commonTexts.comma))}</p>` : nothing}
    ${regular.memberRemoved ? html`<p class="hot">${texts.reasons.member_removed}</p>` : nothing}
    ${pause ? html`<p>${texts.paused(formatDay(pause.from), pause.until ? formatDay(pause.until) : '')}</p>` : nothing}
    ${skipped.length ? html`<p>${texts.skipped(skipped.map(dayOf).join(commonTexts.comma))}</p>` : nothing}
    <div class="row wrap">
      ${delivery && missed.length ? html`<a class="button go" href="tel:${delivery.phone}">${icon('call')}${formatPhone(delivery.phone)}</a>` : nothing}
      ${comingOf(regular).length ? html`<button @click=${() => askToSkip(regular)}>${texts.skip}</button>` : nothing}
      ${skipped.length ? html`<button @click=${() => askToOrderAgain(regular)}>${texts.orderAgain}</button>` : nothing}
      <button @click=${() => (pause ? askToResume : askToPause)(regular)}>${pause ? texts.resume : texts.pause}</button>
      <a class="button plain" href="#/regulars/${regular.standingOrderId}">${texts.edit}</a>
    </div>
  </section>`;
}

/** @param {Regular[]} regulars */
function listPart(regulars) {
  const shown = regulars
    .filter(({ name }) => name.toLowerCase().includes(search.trim().toLowerCase()))
    .sort((one, other) => byName(one.name, other.name));
  const cards = (/** @type {boolean} */ isMissed) =>
    repeat(
      shown.filter(regular => notReceived(regular).length > 0 === isMissed),
      regular => regular.standingOrderId,
      card,
    );
  return html`${cards(true)}${missingNote()}
    <a class="button go" href="#/regulars/new">${icon('plus')}${texts.add}</a>
    ${
      regulars.length
        ? html`<div class="find">
            ${icon('search')}<input
              type="search"
              aria-label=${texts.search}
              placeholder=${texts.search}
              .value=${live(search)}
              @input=${(/** @type {Event & {target: HTMLInputElement}} */ { target }) => {
                search = target.value;
                redraw();
              }}
            />
          </div>`
        : html`<p class="card soft">${texts.none}</p>`
    }${cards(false)}`;
}

/** @param {string[]} route */
export function regularsPage(...[id = '']) {
  ensureItemsLoaded();
  const source = regularList();
  const regular = source.value?.find(each => each.standingOrderId === id);
  const content = regular
    ? html`${form(module => module.formPart(regular))}<button class="plain" @click=${() => askToRemove(regular)}>
          ${texts.remove}
        </button>`
    : id === 'new'
      ? form(module => module.formPart())
      : source.value
        ? listPart(source.value)
        : nothing;
  return html`<main class="narrow">${loadingNote(source)}${content}</main>
    ${dialogView()}`;
}
