/// The state of the store's cloud printer, and the board's warnings about it and about the other alerts.
import { unreachableNote } from '../../shared/alerts/status.js';
import { requestJson } from '../../shared/api.js';
import { isRunning, runAction } from '../../shared/forms.js';
import { channelChanges } from '../../shared/notifications/own-addresses.js';
import { polled } from '../../shared/polling.js';
import { html, icon, nothing, showToast } from '../../shared/render.js';
import { cloud, setPrinter } from '../printing.js';
import { storeState } from '../store-state.js';
import { texts } from './texts.js';

/** @typedef {import('../../shared/alerts/status.js').Schemas['StorePrinter']} StorePrinter */

const POLL_SECONDS = { testing: 2, connected: 10, none: 120 };
const MAX_NUMBERS = 5;

/** @type {StorePrinter | undefined} */
let last;

async function read() {
  /** @type {StorePrinter} */
  const next = await requestJson('GET', `/v1/stores/${storeState.id}/printer`);
  if (last && (last.problem !== next.problem || last.machineCode !== next.machineCode)) channelChanges.count++;
  setPrinter({ cloudStoreId: next.machineCode ? storeState.id : '' });
  cloud.print = next.machineCode && !next.problem ? printInCloud : undefined;
  last = next;
  return next;
}

export const cloudPrinter = polled(read, () => {
  if (last?.tickets.some(({ kind, state }) => kind === 'test' && state === 'waiting')) return POLL_SECONDS.testing;
  return last?.machineCode ? POLL_SECONDS.connected : POLL_SECONDS.none;
});

/**
 * @param {string} [orderId] without one, it prints a test page
 * @returns {Promise<void>}
 */
export async function printInCloud(orderId) {
  await requestJson('POST', `/v1/stores/${storeState.id}/printer/tickets`, { body: { orderId } });
  showToast(texts.sent);
  await cloudPrinter().reload();
}

export const testButton = () =>
  html`<button ?disabled=${isRunning('test page')} @click=${() => runAction('test page', () => printInCloud())}>
    ${texts.test}
  </button>`;

/** @param {StorePrinter} printer */
export const reasonOf = ({ problem = 'unknown', problemDetail }) =>
  texts.problems[problem] + (problemDetail ? ` (${problemDetail})` : '');

/**
 * @param {StorePrinter | null} printer
 * @param {unknown} [button]
 */
export function problemNote(printer, button = nothing) {
  if (!printer?.problem) return nothing;
  const late = printer.tickets
    .filter(({ state, number }) => state === 'late' && number)
    .map(({ number }) => `#${number}`);
  const numbers = [...new Set(late.reverse())].slice(0, MAX_NUMBERS).join(' ');
  const text = numbers ? texts.notPrinted(numbers, reasonOf(printer)) : texts.lastNotPrinted(reasonOf(printer));
  return html`<p class="note hot" role="status">${icon('warn')}<span>${text}</span>${button}</p>`;
}

/** @param {boolean} isBoard other views show no warning, but also need to know which printer prints */
export function alertNotes(isBoard) {
  const printer = cloudPrinter().value;
  return isBoard ? html`${problemNote(printer, testButton())}${unreachableNote(`store:${storeState.id}`)}` : html``;
}
