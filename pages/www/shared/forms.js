/// User actions that run once however often they are tapped, form fields, and form dialogs.
import { redraw, html, icon, nothing, modal, showToast } from './render.js';
import { currencySign, errorMessage, commonTexts, toMajor } from './i18n.js';

/** @typedef {import('./render.js').Template} Template */
/**
 * @typedef {{
 *   name: string,
 *   label: string,
 *   kind?: 'text' | 'long' | 'number' | 'money' | 'tel' | 'date' | 'time' | 'choice' | 'tick' | 'password',
 *   value?: string | number | boolean,
 *   options?: readonly (readonly [string, string])[],
 *   isOptional?: boolean,
 *   isFolded?: boolean,
 *   min?: number,
 *   max?: number,
 *   step?: number,
 *   hint?: string,
 *   currency?: string,
 * }} Field
 * @typedef {Record<string, string>} FormValues trimmed; '' for an empty field, 'yes' for a checked box, E.164 for
 *   'tel', minor units for 'money'
 * @typedef {{
 *   title: string,
 *   text?: () => Template,
 *   fields?: Field[],
 *   button: string,
 *   isDestructive?: boolean,
 *   run: (values: FormValues) => Promise<unknown>,
 *   successText?: string,
 * }} FormDialog
 */

const runningActions = new Set();
/** @param {string} key */
export const isRunning = key => runningActions.has(key);

/**
 * Runs an action, and shows a toast if it fails.
 * @param {string} key identifies the action; it does not start again while it runs
 * @param {() => Promise<unknown>} work
 * @param {string} [successText] the toast after success
 */
export async function runAction(key, work, successText) {
  if (runningActions.has(key)) return;
  runningActions.add(key);
  redraw();
  try {
    await work();
    if (successText) showToast(successText);
  } catch (failure) {
    showToast(errorMessage(failure));
  }
  runningActions.delete(key);
  redraw();
}

/** @param {Field} field */
export function formField(field) {
  const { name, label, kind = 'text', value = '', isOptional, hint } = field;
  const caption = html`${label}${kind === 'money' ? ` (${currencySign(field.currency)})` : ''}${
    hint ? html`<small>${hint}</small>` : nothing
  }`;
  if (kind === 'tick')
    return html`<label class="tick"
      ><input type="checkbox" name=${name} value="yes" ?checked=${Boolean(value)} /><span class="grow"
        >${caption}</span
      ></label
    >`;
  if (kind === 'choice') {
    return html`<label class="field"
      >${caption}<select name=${name} ?required=${!isOptional}>
        ${(field.options ?? []).map(
          ([key, text]) => html`<option value=${key} ?selected=${key === value}>${text}</option>`,
        )}
      </select></label
    >`;
  }
  if (kind === 'long')
    return html`<label class="field"
      >${caption}<textarea
        name=${name}
        rows="3"
        ?required=${!isOptional}
        minlength=${field.min ?? nothing}
        maxlength=${field.max ?? nothing}
        .value=${String(value)}
      ></textarea>
    </label>`;
  if (kind === 'money')
    return html`<label class="field"
      >${caption}<input
        name=${name}
        inputmode="decimal"
        value=${value === '' ? '' : toMajor(Number(value), field.currency)}
        ?required=${!isOptional}
        autocomplete="off"
    /></label>`;
  const isNumber = kind === 'number';
  return html`<label class="field"
    >${caption}<input
      name=${name}
      type=${kind}
      value=${String(value)}
      ?required=${!isOptional}
      autocomplete=${kind === 'password' ? 'new-password' : 'off'}
      spellcheck="false"
      min=${isNumber ? (field.min ?? nothing) : nothing}
      max=${isNumber ? (field.max ?? nothing) : nothing}
      step=${isNumber ? (field.step ?? nothing) : nothing}
      minlength=${isNumber ? nothing : (field.min ?? nothing)}
      maxlength=${isNumber ? nothing : (field.max ?? nothing)}
  /></label>`;
}

/**
 * Folds fields away. They unfold if one is invalid, because the browser cannot point to a hidden field.
 * @param {string} title
 * @param {unknown} fields
 */
export const folded = (title, fields) =>
  html`<details @invalid=${{ capture: true, handleEvent: unfold }}>
    <summary>${title}</summary>
    <div class="stack">${fields}</div>
  </details>`;

/** @param {Event & {currentTarget: HTMLDetailsElement}} event */
function unfold({ currentTarget }) {
  currentTarget.open = true;
}

/**
 * Renders a form's fields, with those that have `isFolded` under "More settings".
 * @param {Field[]} fields
 * @param {(fields: Field[]) => unknown} [render]
 */
export function formFields(fields, render = some => some.map(formField)) {
  const rare = fields.filter(field => field.isFolded);
  return html`${render(fields.filter(field => !field.isFolded))}${rare.length ? folded(commonTexts.moreSettings, render(rare)) : nothing}`;
}

/**
 * @param {SubmitEvent} event
 * @returns {FormValues}
 */
export function formValuesOf(event) {
  event.preventDefault();
  return Object.fromEntries(
    Array.from(new FormData(/** @type {HTMLFormElement} */ (event.target)), ([name, value]) => [
      name,
      String(value).trim(),
    ]),
  );
}

/**
 * Converts phone numbers and amounts, or throws a UserError.
 * @param {Field[]} fields
 * @param {FormValues} values
 */
export const parseFormValues = async (fields, values) =>
  fields.some(({ kind }) => kind === 'tel' || kind === 'money')
    ? import('./form-values.js').then(({ convertFormValues }) => convertFormValues(fields, values))
    : values;

/** @type {FormDialog | null} */
let currentDialog = null;
let error = '';

// The browser's back button closes the dialog.
addEventListener('popstate', () => {
  currentDialog = null;
});

/** @param {FormDialog} dialog */
export function openFormDialog(dialog) {
  currentDialog = dialog;
  error = '';
  redraw();
}

function close() {
  currentDialog = null;
  redraw();
}

/** @param {SubmitEvent} event */
function submitDialog(event) {
  const values = formValuesOf(event);
  const dialog = /** @type {FormDialog} */ (currentDialog);
  runAction('question', async () => {
    error = '';
    try {
      await dialog.run(await parseFormValues(dialog.fields ?? [], values));
      if (currentDialog === dialog) currentDialog = null;
      if (dialog.successText) showToast(dialog.successText);
    } catch (failure) {
      error = errorMessage(failure);
    }
  });
}

/** Renders the open form dialog. Include it at the end of every page that opens one. */
export const dialogView = () =>
  currentDialog
    ? modal(
        currentDialog.title,
        html` ${currentDialog.text?.() ?? nothing}
          <form class="stack" @submit=${submitDialog}>
            ${formFields(currentDialog.fields ?? [])}
            <p class="wrong" role="alert">${error ? html`${icon('warn')}${error}` : nothing}</p>
            <button class="big ${currentDialog.isDestructive ? 'hot' : 'go'}" ?disabled=${isRunning('question')}>
              ${isRunning('question') ? commonTexts.sending : currentDialog.button}
            </button>
          </form>`,
        close,
      )
    : nothing;
