/// Shows the texts of a pasted menu, each with the meal that it will go to. The clerk checks or chooses those.
import { formField } from '../../shared/forms.js';
import { commonTexts, formatDay } from '../../shared/i18n.js';
import { html, icon, live, nothing, redraw } from '../../shared/render.js';
import { readMenu } from './paste.js';
import { texts } from './texts.js';
import { editCells } from './week.js';

/** @typedef {import('./week.js').Week} Week */
/** @typedef {import('./paste.js').Part} Part */

const MOST_CHARACTERS = 100_000;
const MOST_PARTS = 200;
/** Stands for all meals that get another text. */
const EVERY_MEAL = '*';

/** @type {(ReturnType<typeof readMenu> & {text: string, byColumns: boolean, keys: string[]}) | null} */
let pasted = null;
addEventListener('hashchange', () => {
  pasted = null;
});

/** @param {import('./week.js').Plan} plan */
const kindOf = ({ from }) => (from < '10:00' ? 'breakfast' : from < '15:00' ? 'lunch' : 'dinner');

/**
 * @param {Week} week
 * @param {string} text
 */
function read(week, text, byColumns = false) {
  const menu = readMenu(text, week.days, byColumns);
  const keys = menu.parts.map(({ day, meal }) => {
    const isAlone = menu.parts.filter(part => part.day === day).length === 1;
    const [cell, other] = week.cells.filter(each => each.day === day && (meal ? meal === kindOf(each.plan) : isAlone));
    return cell?.isEditable && !other ? cell.key : '';
  });
  pasted = { ...menu, text, byColumns, keys };
  redraw();
}

/**
 * Several texts can go to one meal.
 * @param {Week} week
 * @param {NonNullable<typeof pasted>} menu
 */
function use(week, { parts, keys }) {
  const textOf = (/** @type {string} */ key) =>
    parts
      .filter((_, at) => keys[at] === key || keys[at] === EVERY_MEAL)
      .map(({ text }) => text)
      .join('\n');
  editCells(
    week,
    week.cells.filter(({ key }) => keys.includes(key)).map(cell => [cell, { menu: textOf(cell.key) }]),
  );
  location.replace(`#/menu/${week.monday}`);
}

/**
 * @param {Week} week
 * @param {string[]} keys
 * @param {Part} part
 * @param {number} at
 */
const partCard = (week, keys, { heading, meal, text }, at) =>
  html`<section class="card">
    <label class="field"
      >${[heading, meal && texts.meals[meal]].filter(Boolean).join(' · ') || texts.part(at + 1)}<select
        @change=${(/** @type {Event & {target: HTMLSelectElement}} */ { target }) => {
          keys[at] = target.value;
          redraw();
        }}
      >
        <option value="" .selected=${live(!keys[at])}>${texts.leaveOut}</option>
        <option value=${EVERY_MEAL} .selected=${live(keys[at] === EVERY_MEAL)}>${texts.everyMeal}</option>
        ${week.cells
          .filter(cell => cell.isEditable)
          .map(
            ({ key, day, plan }) =>
              html`<option value=${key} .selected=${live(key === keys[at])}>${formatDay(day)} · ${plan.title}</option>`,
          )}
      </select></label
    >
    <p class="dishes ${keys[at] ? '' : 'soft'}">${text}</p>
  </section>`;

/** @param {Week} week */
export function placingPart(week) {
  const back = html`<a class="button plain" href="#/menu/${week.monday}">${commonTexts.back}</a>`;
  const menu = pasted;
  if (!menu)
    return html`<form
      class="card"
      @submit=${(/** @type {SubmitEvent} */ event) => {
        event.preventDefault();
        // Leading tabs are empty cells, so the text must not be trimmed.
        read(week, String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('menu')));
      }}
    >
      ${formField({ name: 'menu', label: texts.paste, hint: texts.pasteHint, kind: 'long', max: MOST_CHARACTERS })}
      <button class="go">${texts.read}</button>${back}
    </form>`;
  const count = menu.keys.filter(Boolean).length;
  const notes = [
    !menu.hasDays && texts.noDays,
    menu.hasOtherDates && texts.otherDates,
    menu.hasDays && count < menu.parts.length && texts.leftOut(menu.parts.length - count),
    menu.parts.length > MOST_PARTS && commonTexts.listIsCut(MOST_PARTS),
  ];
  return html`${notes.map(note => (note ? html`<p class="note">${icon('warn')}<span>${note}</span></p>` : nothing))}
    <div class="row wrap">
      <button class="go" ?disabled=${!count} @click=${() => use(week, menu)}>${texts.use(count)}</button>
      ${menu.hasDays ? nothing : html`<button @click=${() => read(week, menu.text, !menu.byColumns)}>${menu.byColumns ? texts.byRows : texts.byColumns}</button>`}${back}
    </div>
    <div class="days">${menu.parts.slice(0, MOST_PARTS).map((part, at) => partCard(week, menu.keys, part, at))}</div>`;
}
