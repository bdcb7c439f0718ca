/// Members' cards in the size of a bank card. They do not name the programme, because clerks see them.
import { link } from '../../shared/address.js';
import { city } from '../../shared/city.js';
import { html, icon } from '../../shared/draw.js';
import { inFours } from '../../shared/subsidy.js';
import { say } from '../../shared/words.js';
import { modulesOf } from './barcode.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Programme} Programme */
/** @typedef {import('../../types.js').ProgrammeMember} Member */

/** White modules on each side, which a scanner needs. */
const QUIET = 10;

/** @param {string} card */
function barcode(card) {
  const modules = modulesOf(card);
  const path = [...modules.matchAll(/1+/g)].map(({ index = 0, 0: bar }) => `M${QUIET + index} 0h${bar.length}v30h-${bar.length}z`).join('');
  return html`<svg viewBox="0 0 ${modules.length + 2 * QUIET} 30" aria-hidden="true"><path d=${path}></path></svg>`;
}

/** @param {Programme} programme @param {Member} member */
export const printedCard = ({ period }, { name, reference, card = '' }) => html`<div class="member-card">
  <p>${[city.name, words.cardTitles[period], reference].filter(Boolean).join(' · ')}</p><b>${name}</b>${barcode(card)}<p class="number">${inFours(card)}</p></div>`;

/** @param {Programme} programme @param {Member[]} members */
export const cardsPart = (programme, members) => html`
  <div class="row"><a class="button" href=${link({ print: '' })}>${icon('back')}${say.back}</a><button class="go grow" @click=${() => globalThis.print()}>${words.print}</button></div>
  <div class="member-cards">${members.map(member => printedCard(programme, member))}</div>`;
