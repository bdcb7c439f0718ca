/// Taking back: in which condition, what is missing, a photo, and the deposit.
import { toMajor, toMinor } from '../shared/amounts.js';
import { draw, html, icon, nothing, tell } from '../shared/draw.js';
import { camera, keepPhoto } from '../shared/photo.js';
import { money, reason, say } from '../shared/words.js';
import { whoOf } from './day.js';
import { depositOf, isUnderWay, once, report, settle, takeBack } from './deeds.js';
import { bookingOf, house, isOfTools, toDay, whatOf } from './house.js';
import { time } from './times.js';
import { words } from './words.js';

/** @typedef {import('../types.js').Booking} Booking */
/** @typedef {'good' | 'worn' | 'damaged'} Condition */

const CONDITIONS = /** @type {const} */ (['good', 'worn', 'damaged']);

/** What the keeper has said of the things of one booking. */
const fresh = () => ({
  id: '',
  /** @type {Map<string, Condition | 'later'>} by unit; `later`: it has not come back yet */
  conditions: new Map(),
  missing: '',
  note: '',
  /** @type {Blob | null} */
  photo: null,
  photoId: '',
  keeps: '',
  /** Done already, when a later step was refused. */
  isBack: false,
  damageId: '',
  wrong: '',
});
let said = fresh();

/** Of the deposit, in minor units; undefined if the text is not an amount. @param {string} [currency] */
const kept = currency => toMinor(said.keeps.trim() || '0', currency);

/** @param {Booking} booking */
const outOf = booking => booking.lines.flatMap(line => line.units.filter(unit => unit.out));

/** @param {Booking} booking */
async function finish(booking) {
  const deposit = depositOf(booking);
  const units = outOf(booking).filter(unit => said.conditions.get(unit.unitId) !== 'later');
  const isLast = units.length === outOf(booking).length;
  const missingParts = said.missing.split(/[,，、;；\n]/).map(part => part.trim()).filter(Boolean);
  if (!said.isBack) {
    await takeBack(booking, units.map(({ unitId }) => ({ unitId, condition: /** @type {Condition} */ (said.conditions.get(unitId) ?? 'good'), ...(missingParts.length && { missingParts }), ...(said.note && { note: said.note }) })));
    said.isBack = true;
  }
  const keep = kept(deposit?.currency) ?? 0;
  const text = [missingParts.length ? words.missing(missingParts.join(', ')) : '', said.note].filter(Boolean).join('. ');
  if (said.photo && !said.photoId) said.photoId = await keepPhoto(said.photo);
  if (!said.damageId && (text || said.photoId || keep)) {
    const broken = units.find(({ unitId }) => said.conditions.get(unitId) === 'damaged') ?? units[0];
    said.damageId = await report(booking, { description: text || words.seePhoto, ...(broken && { unitId: broken.unitId }), ...(said.photoId && { photoIds: [said.photoId] }) });
  }
  if (deposit && isLast) await settle(booking, { amount: keep, currency: deposit.currency }, keep ? said.damageId : undefined);
  tell(isOfTools(booking) ? words.isBack(whatOf(booking)) : words.isFree(whatOf(booking)));
  said = fresh();
  toDay();
}

/** @param {import('../types.js').Booking['lines'][number]['units'][number]} unit @param {boolean} isOne */
function unitCard({ unitId }, isOne) {
  const unit = house.units.get(unitId);
  const condition = said.conditions.get(unitId) ?? 'good';
  const choices = isOne ? CONDITIONS : /** @type {const} */ ([...CONDITIONS, 'later']);
  return html`<fieldset class="row wrap"><legend>${unit?.code}</legend>${choices.map(each => html`
    <label class="pick"><input type="radio" name=${unitId} .checked=${condition === each} @change=${() => { said.conditions.set(unitId, each); draw(); }}><span>${words.conditions[each]}</span></label>`)}</fieldset>`;
}

/** @param {string} label @param {'missing' | 'note' | 'keeps'} name @param {string} [placeholder] */
const field = (label, name, placeholder = '') => html`<label class="field">${label}<input .value=${said[name]} placeholder=${placeholder} maxlength="300" autocomplete="off" inputmode=${name === 'keeps' ? 'decimal' : 'text'} @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => { said[name] = event.target.value; draw(); }}></label>`;

/** @param {string} id */
export function backPage(id) {
  const booking = bookingOf(id);
  if (!booking) return html`<main class="narrow"><div class="card"><p class="ghost"></p><p class="ghost"></p></div></main>`;
  if (said.id !== id) said = { ...fresh(), id };
  const units = outOf(booking);
  const deposit = depositOf(booking);
  const isBusy = isUnderWay(id);
  const isTool = isOfTools(booking);
  const isEarly = booking.state === 'in_use';
  const keep = kept(deposit?.currency);
  const error = !deposit ? '' : keep === undefined ? say.inField(words.deposit, say.notAnAmount(toMajor(deposit.amount, deposit.currency))) : keep > deposit.amount ? say.problems.keep_too_large : '';
  return html`<main class="narrow">
    <section class="card"><h2>${whatOf(booking)}<small>${whoOf(booking)}${say.comma}${words.dueBack(time(booking.end))}</small></h2>
      ${units.map(unit => unitCard(unit, units.length === 1))}
      ${isEarly ? html`<p class="soft">${words.freeAtOnce}</p>` : nothing}</section>
    <section class="card" aria-labelledby="wrong"><h2 id="wrong">${words.somethingWrong}<small>${words.onlyIf}</small></h2>
      ${isTool ? field(words.whatIsMissing, 'missing', words.missingExample) : nothing}
      ${field(words.note, 'note')}
      <div class="row wrap">${camera(said.photo ? words.anotherPhoto : words.takePhoto, picture => { said.photo = picture; said.photoId = ''; draw(); })}${said.photo ? html`<span class="chip">${icon('check')}${words.hasPhoto}</span>` : nothing}</div>
      ${deposit ? html`${field(words.keepOfDeposit(money(deposit)), 'keeps', '0')}<p class="soft">${keep ? words.restGoesBack : words.allGoesBack}</p>` : nothing}
    </section>
    <p class="wrong" role="alert">${error || said.wrong}</p>
    <button class="go big end" ?disabled=${isBusy || !!error} @click=${() => once(id, () => finish(booking), failure => { said.wrong = reason(failure); draw(); })}>${isBusy ? say.sending : isTool ? words.takeBack : words.finish}</button>
  </main>`;
}
