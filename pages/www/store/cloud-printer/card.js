/// The part of the printer's card on which a store connects, tests and removes its cloud printer.
import { ApiError, requestJson } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { openFormDialog } from '../../shared/forms.js';
import { commonTexts, errorMessage, formatDay, formatTime, language, localDate, UserError } from '../../shared/i18n.js';
import { languageName } from '../../shared/languages.js';
import { html, nothing } from '../../shared/render.js';
import { storeState } from '../store-state.js';
import { cloudPrinter, printInCloud, problemNote, reasonOf, testButton } from './status.js';
import { texts } from './texts.js';

/** @typedef {import('./status.js').StorePrinter} StorePrinter */

const CONNECT_TIMEOUT_MS = 60_000;

/**
 * Removes the spaces and full-width digits with which people copy a label.
 * @param {string} [typed]
 */
const compact = (typed = '') => typed.normalize('NFKC').replace(/\s/g, '');

/**
 * @param {StorePrinter} before
 * @param {import('../../shared/forms.js').FormValues} values
 */
async function save(before, values) {
  const machineCode = compact(values.machineCode);
  const key = compact(values.key) || undefined;
  const isNew = machineCode !== before.machineCode;
  if (!/^[A-Za-z0-9]+$/.test(machineCode)) throw new UserError(texts.badNumber);
  if (isNew && !key) throw new UserError(texts.keyNeeded);
  // `requestWithRetry` would keep the key in the browser's storage.
  await requestJson('PUT', `/v1/stores/${storeState.id}/printer`, {
    body: { machineCode, key, paperWidth: Number(values.paperWidth), language: values.language },
    timeoutMs: CONNECT_TIMEOUT_MS,
  }).catch(failure => {
    throw failure instanceof ApiError && failure.code === 'printer_refused' && failure.detail
      ? new UserError(`${errorMessage(failure)} (${failure.detail})`)
      : failure;
  });
  await (isNew ? printInCloud() : cloudPrinter().reload());
}

/** @param {StorePrinter} printer */
function edit(printer) {
  const isConnected = Boolean(printer.machineCode);
  openFormDialog({
    title: isConnected ? texts.change : texts.connect,
    text: () => html`<p>${texts.whereToLook}</p>`,
    button: commonTexts.save,
    fields: [
      { name: 'machineCode', label: texts.machineCode, value: printer.machineCode, max: 32 },
      { name: 'key', label: texts.key, max: 64, isOptional: isConnected, hint: isConnected ? texts.keyHint : '' },
      {
        name: 'paperWidth',
        label: texts.paper,
        kind: 'choice',
        value: String(printer.paperWidth ?? 58),
        options: ['58', '80'].map(width => [width, `${width} mm`]),
      },
      {
        name: 'language',
        label: texts.language,
        kind: 'choice',
        isFolded: true,
        value: printer.language ?? language,
        options: city.languages.map(code => [code, languageName(code)]),
      },
    ],
    run: values => save(printer, values),
  });
}

const remove = () =>
  openFormDialog({
    title: texts.remove,
    text: () => html`<p>${texts.removeMeans}</p>`,
    button: texts.remove,
    isDestructive: true,
    async run() {
      await requestJson('DELETE', `/v1/stores/${storeState.id}/printer`);
      await cloudPrinter().reload();
    },
  });

/** @type {(printer: StorePrinter, state: StorePrinter['tickets'][number]['state']) => unknown} */
const testProgress = (printer, state) =>
  state === 'waiting' || state === 'printed'
    ? html`<small class="line">${texts.testPage[state]}</small>`
    : html`<small class="line hot">${texts.testPage[state]} · ${reasonOf(printer)}</small>`;

/** @param {StorePrinter} printer */
function connectedPart(printer) {
  const { machineCode, paperWidth, lastPrintedAt: at } = printer;
  const [latest] = printer.tickets;
  return html`<p>
      <b>${texts.title} ${machineCode} · ${paperWidth}&nbsp;mm</b>
      <small class="line"
        >${at ? texts.lastPrinted(`${formatDay(localDate(at))} ${formatTime(at)}`) : texts.neverPrinted}</small
      >
      ${latest?.kind === 'test' && !printer.problem ? testProgress(printer, latest.state) : nothing}
    </p>
    ${problemNote(printer)}
    <div class="row wrap">
      ${testButton()}
      <button class="plain" @click=${() => edit(printer)}>${texts.change}</button>
      <button class="plain" @click=${remove}>${texts.remove}</button>
    </div>`;
}

/** Renders nothing in a city without an account for printers. The page must render `dialogView`. */
export function cloudPrinterPart() {
  const printer = cloudPrinter().value;
  if (!printer?.available) return nothing;
  return printer.machineCode
    ? connectedPart(printer)
    : html`<p><b>${texts.title}</b><small class="line">${texts.about}</small></p>
        <button @click=${() => edit(printer)}>${texts.connect}</button>`;
}
