/// A canteen's week (`#/menu/MONDAY`): its dishes and portions, what is ordered, and the poster for the wall.
import { now } from '../../shared/api.js';
import { dialogView, folded, isRunning, runAction } from '../../shared/forms.js';
import { addDays, formatClock, formatDate, formatDay, localDate } from '../../shared/i18n.js';
import { inLanguage, nameOf } from '../../shared/names.js';
import { startPolling } from '../../shared/polling.js';
import { html, icon, nothing, repeat, showToast } from '../../shared/render.js';
import { stateText, titleOf } from '../../shared/rounds/round.js';
import { qrCode, shortLink } from '../../shared/short-link/link.js';
import { loadingNote } from '../../shared/statement/parts.js';
import { loadStyles } from '../../shared/styles.js';
import { missingNote } from '../regulars/notes.js';
import { ensureItemsLoaded, storeState } from '../store-state.js';
import { placingPart } from './placing.js';
import { plansPart, portionsInput, setText } from './plans.js';
import { publish, publishing, unpublished } from './publish.js';
import { texts } from './texts.js';
import { editCells, mealsAround, mondayOf, portionsOf, weekOf } from './week.js';

/** @typedef {import('./week.js').Week} Week */
/** @typedef {import('./week.js').Cell} Cell */

await Promise.all(['../rounds/rounds.css', 'menu.css'].map(name => loadStyles(new URL(name, import.meta.url))));
startPolling();

/** @param {import('../../types.js').Round} meal */
const mealLink = meal =>
  html`<a class="button" href="#/rounds/${meal.roundId}"
    ><span class="grow"
      >${[inLanguage(meal.place, meal.secondPlace), texts.orders(meal.orders), stateText(meal)]
        .filter(Boolean)
        .join(' · ')}</span
    >${icon('go')}</a
  >`;

/**
 * @param {Week} week
 * @param {Cell} cell
 */
function cellPart(week, cell) {
  const { plan, meals, obstacle, menu, portions } = cell;
  if (!cell.isEditable)
    return html`<p><b>${titleOf(plan)}</b></p>
      ${
        meals.length
          ? html`<p class="dishes">${menu}</p>
              ${meals.map(mealLink)}`
          : html`<p class="soft">${obstacle && texts.obstacles[obstacle]}</p>`
      }`;
  const error = publishing.errors.get(cell.key);
  const state = unpublished(week).includes(cell)
    ? texts.draft
    : meals.length
      ? texts.published
      : cell.wasCancelled
        ? texts.cancelled
        : '';
  return html`<label class="field"
      ><span
        ><span class="sr">${formatDay(cell.day)} </span>${titleOf(plan)}
        ${state ? html`<span class="chip ${state === texts.published ? '' : 'hot'}">${state}</span>` : nothing}</span
      ><textarea
        rows=${Math.min(10, Math.max(3, menu.split('\n').length))}
        maxlength="1000"
        placeholder=${texts.dishes}
        .value=${menu}
        @input=${(/** @type {Event & {target: HTMLTextAreaElement}} */ { target }) => editCells(week, [[cell, { menu: target.value }]])}
      ></textarea>
    </label>
    ${error ? html`<p class="wrong" role="alert">${icon('warn')}${error}</p>` : nothing}
    ${folded(
      texts.portions,
      cell.skus.map(
        sku =>
          html`<div class="row portions">
            <span class="grow">${setText(sku)}</span>${portionsInput(sku, portions[sku], value =>
              editCells(week, [[cell, { portions: { ...cell.edit.portions, [sku]: value } }]]),
            )}
          </div>`,
      ),
    )}
    ${meals.map(mealLink)}`;
}

/** @param {Week} week */
function copyLastWeek(week) {
  const cells = week.cells.filter(cell => cell.isEditable && !cell.meals.length && !cell.menu);
  /** @type {[Cell, import('./week.js').Edit][]} */
  const edits = cells.flatMap(cell =>
    cell.lastWeek ? [[cell, { menu: cell.lastWeek.menu, portions: portionsOf(cell.lastWeek) }]] : [],
  );
  editCells(week, edits);
  showToast(texts.copied(edits.length));
}

/** @param {Week} week */
const rangeOf = ({ monday }) => `${formatDate(monday)} – ${formatDate(addDays(monday, 6))}`;

/** @param {Week} week */
function poster(week) {
  const served = week.cells.filter(cell => cell.meals.length);
  const plans = week.plans.filter(plan => served.some(cell => cell.plan === plan));
  const name = nameOf(storeState.profile ?? {});
  const row = (/** @type {string} */ day) =>
    html`<tr>
      <th scope="row">${formatDay(day)}</th>
      ${plans.map(
        plan =>
          html`<td>
            <span class="dishes"
              >${served.find(cell => cell.day === day && cell.plan === plan)?.meals[0]?.menu ?? '–'}</span
            >
          </td>`,
      )}
    </tr>`;
  return html`<div class="menu-poster">
    <div class="row">
      <h2 class="grow">${name}<small>${texts.posterOf(rangeOf(week))}</small></h2>
      <figure>
        ${qrCode(shortLink('m', storeState.id), name)}
        <figcaption>${texts.scan}</figcaption>
      </figure>
    </div>
    <table>
      <thead>
        <tr>
          <td></td>
          ${plans.map(
            ({ title, from, until, cutOff, skus }) =>
              html`<th scope="col">
                ${title} ${formatClock(from)}–${formatClock(until)}<small>${skus.map(setText).join(' · ')}</small
                ><small>${(cutOff < from ? texts.orderBy : texts.orderDayBefore)(formatClock(cutOff))}</small>
              </th>`,
          )}
        </tr>
      </thead>
      <tbody>
        ${week.days.filter(day => served.some(cell => cell.day === day)).map(row)}
      </tbody>
    </table>
  </div>`;
}

/** @param {Week} week */
function editor(week) {
  const count = unpublished(week).length;
  const isPublished = week.cells.some(cell => cell.meals.length);
  const failures = week.cells.filter(cell => publishing.errors.has(cell.key)).length;
  const send = () => runAction('menu', () => publish(week.monday));
  return html`${plansPart(week)}
    <div class="row wrap">
      <a class="button" href="#/menu/${week.monday}/paste">${texts.paste}</a>
      ${week.cells.some(cell => cell.lastWeek) ? html`<button @click=${() => copyLastWeek(week)}>${icon('copy')}${texts.copy}</button>` : nothing}
      ${isPublished ? html`<button @click=${() => globalThis.print()}>${texts.print}</button>` : nothing}
      <button class="go" ?disabled=${!count || isRunning('menu')} @click=${send}>
        ${isRunning('menu') ? texts.publishing(publishing.done, publishing.count) : texts.publish(count)}
      </button>
    </div>
    ${failures ? html`<p class="note hot">${icon('warn')}<span>${texts.failed(failures)}</span></p>` : nothing}
    ${storeState.servesOrders && !isRunning('menu') ? missingNote() : nothing}
    <div class="days">
      ${repeat(
        week.days,
        String,
        day =>
          html`<section class="card">
            <h3>${formatDay(day)}</h3>
            ${repeat(
              week.cells.filter(cell => cell.day === day),
              cell => cell.key,
              cell => cellPart(week, cell),
            )}
          </section>`,
      )}
    </div>`;
}

/** @param {string[]} route */
export function menuPage(...[day = '', view = '']) {
  ensureItemsLoaded();
  // At the weekend, the page opens on the coming week.
  const monday = mondayOf(/^\d{4}-\d\d-\d\d$/.test(day) && Date.parse(day) ? day : addDays(localDate(now()), 2));
  const source = mealsAround(monday);
  const week = weekOf(monday, source.value ?? []);
  return html`<main class="packing canteen">
      <div class="stack on-screen">
        <div class="row">
          <a class="button square" href="#/menu/${addDays(monday, -7)}" aria-label=${texts.weekBefore}
            >${icon('back')}</a
          >
          <h2>${rangeOf(week)}</h2>
          <a class="button square" href="#/menu/${addDays(monday, 7)}" aria-label=${texts.weekAfter}>${icon('go')}</a>
        </div>
        ${loadingNote(source)}${source.value ? (view ? placingPart : editor)(week) : nothing}
      </div>
      ${week.cells.some(cell => cell.meals.length) ? poster(week) : nothing}
    </main>
    ${dialogView()}`;
}
