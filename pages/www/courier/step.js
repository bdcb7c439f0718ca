/// What the views of a delivery's steps share: the form's state, the keypad, and recording a step.
import { draw, html, icon, nothing, tell } from '../shared/draw.js';
import { wayTo } from '../shared/maps.js';
import { heldOf, outbox, put, undo } from '../shared/outbox.js';
import { reason, say } from '../shared/words.js';
import { trip } from './trip.js';
import { words as road } from './words.js';

/** @typedef {import('./trip.js').Step} Step */
/** @typedef {import('../shared/outbox.js').Deed} Deed */
/** @typedef {'' | 'decline' | 'withdraw' | 'fail' | 'station'} Sheet */

export const form = {
  digits: '',
  /** The sheet that is open. */
  asking: /** @type {Sheet} */ (''),
  /** The reason for a failed delivery, while its proof is asked for. */
  unproved: '',
  /** The delivery whose refused step is done again first. */
  mending: '',
  isBusy: false,
};

/** @param {Sheet} sheet */
export function ask(sheet) {
  form.asking = sheet;
  form.unproved = '';
  draw();
}
export const stopAsking = () => ask('');

/** @param {() => Promise<unknown>} work */
export async function once(work) {
  if (form.isBusy) return;
  form.isBusy = true;
  draw();
  try {
    await work();
  } catch (failure) {
    tell(reason(failure));
  } finally {
    form.isBusy = false;
    draw();
  }
}

/** @param {Step} step @param {string} name @param {string} title @param {Record<string, unknown>} [body] @param {Partial<Deed>} [more] @param {number} [wait] */
export function done(step, name, title, body = {}, more = {}, wait = 0) {
  Object.assign(form, { digits: '', asking: '', unproved: '', mending: '' });
  navigator.vibrate?.(50);
  // A step that waiting steps depend on cannot be undone.
  const undoable = heldOf(step.id).length ? 0 : wait;
  if (undoable) tell(title, () => undo(step.id, name));
  return put({ about: step.id, name, title, path: `/v1/deliveries/${step.id}/${name}`, body, isTimed: true, ...more }, undoable);
}

export const storeOf = (/** @type {string | undefined} */ id) => trip.stores[id ?? ''] ?? { name: road.store, address: '', phone: undefined };
export const addressOf = (/** @type {Step} */ step) => trip.recipients[step.id]?.details?.address ?? step.delivery?.cell?.facilityName ?? road.onTheMap;
export const titleOf = (/** @type {Step} */ step) => (step.stop.kind === 'dropoff' ? addressOf(step) : storeOf(step.stop.storeId).name);
export const numberOf = (/** @type {Step} */ step) => (step.delivery?.number ? `#${step.delivery.number}` : '');
export const way = (/** @type {Step} */ step) => wayTo(step.stop.point, titleOf(step));

/** @param {string | undefined} phone @param {string} [more] classes @param {() => void} [onCall] */
export const call = (phone, more = '', onCall) => (phone ? html`<a class="button ${more}" href="tel:${phone}" @click=${onCall}>${icon('call')}${road.phone}</a>` : nothing);

/** The steps that are not sent yet or were refused. @param {boolean} [isCalm] shown also when all are sent */
export function sent(isCalm = false) {
  const waits = outbox.deeds.filter(deed => !deed.wrong && deed.due < Date.now() - 3000).length;
  const isWrong = outbox.deeds.some(deed => deed.wrong);
  return html`<span role="status" class=${isCalm ? nothing : 'own'}>${isCalm || waits || isWrong ? html`<a class="chip ${isWrong ? 'hot' : waits ? 'dark' : ''}" href="#/waiting">${icon(isWrong ? 'warn' : waits ? 'offline' : 'check')}${isWrong ? road.refused : waits ? road.waits(waits) : road.allSent}</a>` : nothing}</span>`;
}

/** Why this step is to be done again. @param {Step} step @param {string} [code] the name of the code that the step needs */
export function refusal(step, code = '') {
  const wrong = heldOf(step.id)[0]?.wrong;
  /** @type {Record<string, string>} */
  const sentences = { ...say.problems, ...(code && { wrong_code: road.wrongCode(code), code_locked: road.lockedCode(code) }) };
  return wrong ? html`<p class="wrong" role="alert">${icon('warn')}${sentences[wrong] ?? say.problems.internal_error}</p>` : nothing;
}

/** @param {Step} step @param {string} name of the code @param {(code: string) => void} send @param {unknown} [corner] */
export function codePad(step, name, send, corner = html`<span></span>`) {
  const { digits } = form;
  const press = (/** @type {string} */ digit) => { form.digits = (form.digits + digit).slice(0, 6); draw(); if (form.digits.length === 6) send(form.digits); };
  return html`
    <p class="boxes" role="status" aria-label=${road.entered(digits.length)}>${[0, 1, 2, 3, 4, 5].map(at => html`<b class=${at === digits.length ? 'here' : ''}>${digits[at] ?? ''}</b>`)}</p>
    ${digits ? nothing : refusal(step, name)}
    <div class="pad end">${['1', '2', '3', '4', '5', '6', '7', '8', '9'].map(digit => html`<button @click=${() => press(digit)}>${digit}</button>`)}
      ${corner}<button @click=${() => press('0')}>0</button><button class="plain" aria-label=${road.erase} @click=${() => { form.digits = form.digits.slice(0, -1); draw(); }}>${icon('erase')}</button></div>`;
}
