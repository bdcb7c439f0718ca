/// The operator's list of item categories that require a licence.
import { ask, Refused, send } from '../../shared/api.js';
import { answersOf, isUnderWay, once } from '../../shared/deed.js';
import { html, tell } from '../../shared/draw.js';
import { fresh } from '../../shared/fresh.js';
import { reason, say } from '../../shared/words.js';
import { words as terms } from '../../store/terms/words.js';
import { waiting } from '../parts.js';
import { words } from './words.js';

/** @typedef {{groups: {licence: string, categories: string[]}[], exceptions: string[]}} List */

const KINDS = Object.entries(terms.kinds);

/** Not refreshed once it is shown, which would overwrite what is being typed. @type {() => import('../../shared/fresh.js').Fresh<{list: List, tag: string}>} */
const known = fresh(async () => {
  const answer = await send('GET', '/v1/restricted-categories');
  return { list: await answer.json(), tag: answer.headers.get('ETag') ?? '' };
}, () => (known().value ? Infinity : 5));
let wrong = '';

const linesOf = (text = '') => text.split('\n').map(line => line.trim()).filter(Boolean);

/** Quotes the line that the service refused. @param {unknown} failure @param {List} list */
function explain(failure, list) {
  const [, group, index] = /^(?:groups\[(\d+)]\.categories|exceptions)\[(\d+)]/.exec(failure instanceof Refused ? failure.fields[0]?.field ?? '' : '') ?? [];
  const line = (group ? list.groups[Number(group)]?.categories : list.exceptions)?.[Number(index)];
  return line ? words.badLine(KINDS[Number(group)]?.[1] ?? words.exceptions, line) : reason(failure);
}

/** @param {SubmitEvent} event @param {string} match */
function save(event, match) {
  const answers = answersOf(event);
  const list = { groups: KINDS.map(([licence]) => ({ licence, categories: linesOf(answers[licence]) })), exceptions: linesOf(answers.exceptions) };
  once('categories', async () => {
    wrong = '';
    try {
      await ask('PUT', '/v1/restricted-categories', { body: list, match });
      await known().look();
      tell(say.saved);
    } catch (failure) {
      wrong = explain(failure, list);
      if (failure instanceof Refused && failure.status === 412) await known().look();
    }
  });
}

/** @param {string} name @param {import('../../shared/draw.js').Part} label @param {string[]} lines */
const box = (name, label, lines) => html`<label class="field">${label}<textarea name=${name} rows="6" spellcheck="false" .value=${lines.join('\n')}></textarea></label>`;

/** @param {import('../../shared/draw.js').Part} picks the register's other kinds */
export function categoriesPage(picks) {
  const source = known();
  if (!source.value) return html`<main>${picks}${waiting(source)}</main>`;
  const { list, tag } = source.value;
  return html`<main>${picks}<form class="card" @submit=${(/** @type {SubmitEvent} */ event) => save(event, tag)}>
    <h2>${words.title}</h2><p>${words.intro}</p><p class="soft">${words.syntax}</p>
    ${[KINDS.slice(0, 3), KINDS.slice(3)].map(kinds => html`<div class="pair">${kinds.map(([kind, label]) => box(kind, label, list.groups.find(group => group.licence === kind)?.categories ?? []))}</div>`)}
    ${box('exceptions', html`${words.exceptions}<small>${words.exceptionsMean}</small>`, list.exceptions)}
    <p class="wrong" role="alert">${wrong}</p>
    <button class="go" ?disabled=${isUnderWay('categories')}>${say.save}</button></form></main>`;
}
