/// What the views of a delivery's steps share: the form's state, the keypad, and recording a step.
import { redraw, html, icon, nothing, showToast } from '../shared/render.js';
import { connection } from '../shared/connection.js';
import { inLanguage } from '../shared/names.js';
import { directionsButton } from '../shared/directions.js';
import { blockedActions, outbox, enqueue, undoAction } from '../shared/outbox.js';
import { errorMessage, formatMoney, commonTexts } from '../shared/i18n.js';
import { trip } from './trip-state.js';
import { texts as courierTexts } from './texts.js';

/** @typedef {import('./trip-state.js').Step} Step */
/** @typedef {import('../shared/outbox.js').QueuedAction} QueuedAction */
/** @typedef {'' | 'decline' | 'withdraw' | 'fail' | 'station' | 'correct'} Sheet */

export const form = {
  digits: '',
  /** The sheet that is open. */
  openDialog: /** @type {Sheet} */ (''),
  /** The chosen reason for a failed delivery, while the app asks for proof. */
  pendingFailureReason: '',
  /** The delivery whose rejected step the courier is repeating. */
  retryingId: '',
  /** The returning delivery whose customer has come after all. */
  lateId: '',
  /** The returning delivery with which the courier has reached the store. */
  returningId: '',
  isBusy: false,
};

/** @param {Sheet} sheet */
export function openStepDialog(sheet) {
  form.openDialog = sheet;
  form.pendingFailureReason = '';
  redraw();
}
export const closeStepDialog = () => openStepDialog('');

/** @param {() => Promise<unknown>} work */
export async function runStepAction(work) {
  if (form.isBusy) return;
  form.isBusy = true;
  redraw();
  try {
    await work();
  } catch (failure) {
    showToast(errorMessage(failure));
  } finally {
    form.isBusy = false;
    redraw();
  }
}

/**
 * @param {Step} step
 * @param {string} name
 * @param {string} title
 * @param {Record<string, unknown>} [body]
 * @param {Partial<QueuedAction>} [more]
 * @param {number} [undoMs]
 */
export function recordStep(step, name, title, body = {}, more = {}, undoMs = 0) {
  Object.assign(form, { digits: '', openDialog: '', pendingFailureReason: '', retryingId: '' });
  navigator.vibrate?.(50);
  // A step cannot be undone if other queued steps depend on it.
  const undoable = blockedActions(step.id).length ? 0 : undoMs;
  // A toast would cover the recipient's name, so pages with a keypad have their own button for it.
  if (undoable && step.stop.kind === 'dropoff' && step.delivery?.cell)
    showToast(title, () => undoAction(step.id, name));
  return enqueue(
    { about: step.id, name, title, path: `/v1/deliveries/${step.id}/${name}`, body, isTimed: true, ...more },
    undoable,
  );
}

export const storeOf = (/** @type {string | undefined} */ id) =>
  trip.stores[id ?? ''] ?? { name: courierTexts.store, address: '', phone: undefined };
export const addressOf = (/** @type {Step} */ step) =>
  trip.recipients[step.id]?.details?.address ??
  (inLanguage(step.delivery?.cell?.facilityName, step.delivery?.cell?.facilitySecondName) || courierTexts.onTheMap);
export const titleOf = (/** @type {Step} */ step) =>
  step.stop.kind === 'dropoff' ? addressOf(step) : storeOf(step.stop.storeId).name;
export const numberOf = (/** @type {Step} */ step) => (step.delivery?.number ? `#${step.delivery.number}` : '');
export const directionsTo = (/** @type {Step} */ step) => directionsButton(step.stop.point, titleOf(step));

/**
 * @param {string | undefined} phone
 * @param {string} [more] additional CSS classes
 * @param {() => void} [onCall]
 */
export const callButton = (phone, more = '', onCall) =>
  phone
    ? html`<a class="button ${more}" href="tel:${phone}" @click=${onCall}>${icon('call')}${courierTexts.phone}</a>`
    : nothing;

/** @param {NonNullable<import('../types.js').Delivery['collect']>} collect */
export const collectText = ({ method, amount }) =>
  (method === 'cash' ? courierTexts.collect : courierTexts.collectByCard)(formatMoney(amount));

/** @param {NonNullable<import('../types.js').Delivery['collect']>} collect */
export const collectNote = collect => html`<p class="note hot">${icon('till')}<span>${collectText(collect)}</span></p>`;

/**
 * A badge for the steps that are unsent or were rejected.
 * @param {boolean} [showsAllSent] also shows the badge when all are sent
 * @param {Step[]} [explained] the steps whose rejection the page itself explains
 */
export function outboxStatus(showsAllSent = false, explained = []) {
  const unsentCount = outbox.actions.filter(action => !action.wrong && action.due < Date.now() - 3000).length;
  const isWaiting = unsentCount > 0 || !connection.isUp;
  const idleText = connection.isUp ? courierTexts.allSent : commonTexts.reconnecting;
  const hasRejected = outbox.actions.some(action => action.wrong && !explained.some(step => step.id === action.about));
  return html`<span role="status" class=${showsAllSent ? nothing : 'own'}
    >${
      showsAllSent || unsentCount || hasRejected
        ? html`<a class="chip ${hasRejected ? 'hot' : isWaiting ? 'dark' : ''}" href="#/waiting"
            >${icon(hasRejected ? 'warn' : isWaiting ? 'offline' : 'check')}${
              hasRejected ? courierTexts.refused : unsentCount ? courierTexts.waits(unsentCount) : idleText
            }</a
          >`
        : nothing
    }</span
  >`;
}

/**
 * Explains why the server rejected this step.
 * @param {Step} step
 * @param {string} [code] the name of the code that the step needs
 */
export function rejectionNote(step, code = '') {
  const error = blockedActions(step.id)[0]?.wrong;
  /** @type {Record<string, string>} */
  const messages = {
    ...commonTexts.problems,
    ...(code && { wrong_code: courierTexts.wrongCode(code), code_locked: courierTexts.lockedCode(code) }),
  };
  return error
    ? html`<p class="wrong" role="alert">${icon('warn')}${messages[error] ?? commonTexts.problems.internal_error}</p>`
    : nothing;
}

/**
 * Sets the digits of the keypad that was rendered last.
 * @type {(digits: string) => void}
 */
let enter = () => {};
const isPadActive = () => document.querySelector('.pad') && !document.querySelector('dialog[open]');

addEventListener('keydown', ({ key, ctrlKey, metaKey }) => {
  if (ctrlKey || metaKey || !isPadActive()) return;
  if (/^\d$/.test(key)) enter(form.digits + key);
  else if (key === 'Backspace') enter(form.digits.slice(0, -1));
});
addEventListener('paste', ({ clipboardData }) => {
  const text = clipboardData?.getData('text').normalize('NFKC') ?? '';
  // Codes are shown with a space in the middle, and may be copied with the rest of a message.
  const code = /(?:^|\D)(\d{3}[\s-]?\d{3})(?!\d)/.exec(text)?.[1] ?? (/^\d{1,5}$/.test(text) ? form.digits + text : '');
  if (code && isPadActive()) enter(code.replace(/\D/g, ''));
});

/**
 * The keypad for a six-digit code. It also takes the keyboard and the clipboard.
 * @param {Step} step
 * @param {string} name the name of the code to enter
 * @param {(code: string) => void} onComplete
 * @param {unknown} link shown between the digits and the keys. Its row keeps its height, so that no key moves
 * @param {unknown} [corner]
 */
export function codePad(step, name, onComplete, link, corner = html`<span></span>`) {
  const { digits } = form;
  enter = next => {
    form.digits = next.slice(0, 6);
    redraw();
    if (form.digits.length === 6) onComplete(form.digits);
  };
  const press = (/** @type {string} */ digit) => enter(form.digits + digit);
  return html` <p class="boxes" role="status" aria-label=${courierTexts.entered(digits.length)}>
      ${[0, 1, 2, 3, 4, 5].map(at => html`<b class=${at === digits.length ? 'here' : ''}>${digits[at] ?? ''}</b>`)}
    </p>
    ${digits ? nothing : rejectionNote(step, name)}
    <p class="before-pad">${link}</p>
    <div class="pad end">
      ${['1', '2', '3', '4', '5', '6', '7', '8', '9'].map(
        digit => html`<button @click=${() => press(digit)}>${digit}</button>`,
      )}
      ${corner}<button @click=${() => press('0')}>0</button
      ><button class="plain" aria-label=${courierTexts.erase} @click=${() => enter(form.digits.slice(0, -1))}>
        ${icon('erase')}
      </button>
    </div>`;
}
