/// A file of items: what it would change is shown before it does, and what is wrong comes back as a file to mend.
import { ask, now } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { html, icon, nothing, sheet, tell } from '../../shared/draw.js';
import { Draft } from '../../shared/import/draft.js';
import { preview, progress, rowList } from '../../shared/import/preview.js';
import { clock, date, money, wordsOf } from '../../shared/words.js';
import { readItems, shop } from '../shop.js';

/** @type {typeof import('./zh.js').default} */
const words = await wordsOf(new URL('en.js', import.meta.url));

/** @typedef {import('../../types.js').ItemImport} ItemImport */

const SHOWN = 5;

/** @type {Draft<ItemImport>} */
const draft = new Draft((isTrial, choices, upload) => {
  const query = `countedAt=${countedAt()}${choices && `&${choices}`}`;
  return isTrial ? ask('POST', `/v1/stores/${shop.id}/import-trials?${query}`, upload) : ask('POST', `/v1/stores/${shop.id}/imports?${query}`, upload);
}, words.problems);

/** Counts are of when the file was saved. @returns {string} */
const countedAt = () => new Date(Math.min(now(), (draft.file?.lastModified ?? 0) + now() - Date.now())).toISOString();

/** @param {number} amount in minor units */
const price = amount => money({ amount, currency: city.currency });

const takeIt = () => draft.commit(async done => {
  await readItems();
  tell(words.readWhole(done.accepted));
});

/** @param {File} chosen */
export function bring(chosen) {
  draft.open(chosen);
}

/** @param {'major' | 'minor'} priceUnit @param {string} [classes] */
const unitButton = (priceUnit, classes = '') => html`<button class=${classes} ?disabled=${draft.isImporting} @click=${() => draft.choose({ priceUnit })}>${priceUnit === 'major' ? words.inMajor(city.currency) : words.inMinor(city.currency)}</button>`;

/** A currency without decimals has only one unit. @param {ItemImport['priceUnit']} unit */
const unitPart = unit => (unit && city.currencyDigits ? html`<p class="soft">${unit === 'major' ? words.readAs('3.5', price(3.5 * 10 ** city.currencyDigits)) : words.readAs('350', price(350))}
  ${unitButton(unit === 'major' ? 'minor' : 'major', 'plain')}</p>` : nothing);

/** @param {ItemImport} found */
const changes = ({ changes: found, priceUnit }) => html`
  ${unitPart(priceUnit)}
  ${found?.priceMoves ? html`<p class="hot">${words.pricesMove(found.priceMoves)}</p>
    <ul class="list">${found.prices.slice(0, SHOWN).map(move => html`<li><span class="grow">${move.name}</span><span>${money(move.before)} → <b>${money(move.after)}</b></span></li>`)}</ul>` : nothing}
  ${found?.absent ? html`<p class="soft">${words.notInFile(found.absent)}</p>` : nothing}`;

/** @param {ItemImport} found */
const errors = ({ id, rejected, errors: found }) => html`
  <p class="hot">${words.linesWrong(rejected)}</p>
  ${rowList(found.map(error => ({ line: error.line, reason: error.message ?? error.code })), rejected)}
  <a class="button" href="/v1/stores/${shop.id}/imports/${id}/errors-export" download>${icon('down')}${words.toMend}</a>`;

export function fileSheet() {
  const { file, trial } = draft;
  return file ? sheet(file.name, html`
    ${trial?.accepted ? html`<p><b>${words.wouldChange(trial.accepted, trial.changes?.added ?? 0)}</b></p>` : nothing}
    ${preview(draft, { price: amount => price(Number(amount)) })}
    ${trial?.accepted ? changes(trial) : nothing}
    ${trial?.rejected ? errors(trial) : nothing}
    ${trial?.accepted ? html`<p class="soft">${words.countedThen(`${date(countedAt())} ${clock(countedAt())}`)}</p>` : nothing}
    ${progress(draft)}
    ${draft.problem === 'price_unit_unclear' ? html`<div class="pair">${unitButton('major')}${unitButton('minor')}</div>` : nothing}
    ${trial?.accepted ? html`<button class="go big" ?disabled=${draft.isImporting} @click=${takeIt}>${words.takeThem(trial.accepted)}</button>` : nothing}`,
  () => draft.open(null)) : nothing;
}
