/// A store's licences: those that are confirmed, those that wait, and the form that adds or changes one.
import { now } from '../../shared/api.js';
import { askFor, isUnderWay, once } from '../../shared/deed.js';
import { html, icon, nothing } from '../../shared/draw.js';
import { date, longDay, say } from '../../shared/words.js';
import { words } from './words.js';

/** @typedef {import('./cards.js').Editor} Editor */
/** @typedef {import('../../types.js').HeldLicence} Licence */
/** @typedef {{licence: Licence, state: keyof typeof words.states}} Row */

/** @param {Licence[]} list @param {string} kind */
const ofKind = (list, kind) => list.find(each => each.licence === kind);
/** @param {Licence} one @param {Licence} [other] */
const isSame = (one, other) => one.number === other?.number && one.validUntil === other.validUntil;

/** @param {Editor['store']} store @returns {Row[]} */
export function rowsOf({ licences, proposed }) {
  /** @param {Licence} licence @returns {Row['state']} */
  const stateOf = licence => {
    if (proposed?.state === 'waiting' && !ofKind(proposed.licences, licence.licence)) return 'removing';
    return licence.validUntil && licence.validUntil < date(now()) ? 'expired' : 'confirmed';
  };
  const changed = proposed ? proposed.licences.filter(each => !isSame(each, ofKind(licences, each.licence))).map(licence => ({ licence, state: proposed.state })) : [];
  return [...licences.map(licence => ({ licence, state: stateOf(licence) })), ...changed];
}

/** Replaces or removes the licence of one kind. Other waiting changes stay; refused ones are not sent again. @param {Editor} editor @param {string} kind @param {Licence} [next] */
function save({ store, edit, propose }, kind, next) {
  const current = store.proposed?.state === 'waiting' ? store.proposed.licences : store.licences;
  const licences = [...current.filter(each => each.licence !== kind), ...(next ? [next] : [])];
  return propose ? propose(licences) : edit({ licences });
}

/** @param {Editor} editor @param {Licence} [known] */
const askForLicence = (editor, known) => askFor({
  title: known ? words.kinds[known.licence] : words.addLicence, button: editor.propose ? words.submit : say.save, done: editor.propose ? words.submitted : say.saved,
  fields: [
    ...(known ? [] : [/** @type {import('../../shared/deed.js').Field} */ ({ name: 'kind', label: words.kind, kind: 'choice', options: Object.entries(words.kinds) })]),
    { name: 'number', label: words.number, value: known?.number, max: 64 },
    { name: 'validUntil', label: words.validUntil, hint: words.noEnd, kind: 'date', value: known?.validUntil, isOptional: true },
  ],
  run: ({ kind, number = '', validUntil }) => {
    const licence = known?.licence ?? /** @type {Licence['licence']} */ (kind);
    return save(editor, licence, { licence, number, validUntil: validUntil || undefined });
  },
});

/** @param {Editor} editor @param {Licence} licence */
const askToRemove = (editor, { licence }) => askFor({
  title: words.removeLicence(words.kinds[licence]), text: () => html`<p>${words.removeMeans}</p>`, button: words.remove, isHot: true, done: editor.propose ? words.submitted : say.saved,
  run: () => save(editor, licence),
});

/** @param {Row} row */
export const licencePart = ({ licence, state }) => html`<span class="grow"><b>${words.kinds[licence.licence]}</b> <span class="chip ${state === 'confirmed' ? '' : 'hot'}">${words.states[state]}</span>
  <small class="line">${licence.number}${licence.validUntil ? ` · ${words.until(longDay(licence.validUntil))}` : ''}</small></span>`;

/** @param {Editor} editor @param {Row} row */
function row(editor, { licence, state }) {
  const kind = words.kinds[licence.licence];
  const isHeld = state === 'confirmed' || state === 'expired';
  /** @param {string} action @param {() => unknown} run */
  const button = (action, run) => html`<button class="plain" aria-label=${words.actionOn(action, kind)} ?disabled=${isUnderWay('licence')} @click=${run}>${action}</button>`;
  const withdraw = () => once('licence', () => save(editor, licence.licence, ofKind(editor.store.licences, licence.licence)), say.saved);
  return html`<li class="wrap">${licencePart({ licence, state })}
    ${editor.isLocked ? nothing : html`<span class="row">${button(words.edit, () => askForLicence(editor, licence))}
      ${isHeld ? button(words.remove, () => askToRemove(editor, licence)) : editor.propose ? button(words.withdraw, withdraw) : nothing}</span>`}</li>`;
}

/** @param {Editor} editor */
export function licencesCard(editor) {
  const { store, propose } = editor;
  const rows = rowsOf(store);
  const refusal = store.proposed?.reason;
  return html`<section class="card" aria-labelledby="licences"><h3 id="licences">${words.licences}</h3>
    ${refusal ? html`<p class="note hot">${icon('warn')}<span>${words.refusedBecause(refusal)}</span>${propose && store.confirmed ? html`<button @click=${() => once('licence', () => propose(store.licences))}>${words.dismiss}</button>` : nothing}</p>` : nothing}
    ${rows.length ? html`<ul class="list">${rows.map(each => row(editor, each))}</ul>` : html`<p class="soft">${words.noLicences}</p>`}
    <button ?disabled=${editor.isLocked} @click=${() => askForLicence(editor)}>${icon('plus')}${words.addLicence}</button></section>`;
}
