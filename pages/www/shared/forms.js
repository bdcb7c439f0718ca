/// User actions that run once however often they are tapped, form fields, and form dialogs.
import { redraw, html, icon, nothing, modal, showToast, live } from './render.js';
import { currencySign, errorMessage, commonTexts, toMajor } from './i18n.js';

/** @typedef {import('./render.js').Template} Template */
/** @typedef {readonly (readonly [string, string])[]} Options each a value and its text */
/** @typedef {(text: string) => Promise<unknown>} FindOptions adds the service's matches to the options, and redraws */
/**
 * @typedef {{
 *   name: string,
 *   label: string,
 *   kind?: 'text' | 'long' | 'number' | 'money' | 'tel' | 'date' | 'time' | 'choice' | 'tick' | 'password',
 *   value?: string | number | boolean,
 *   options?: Options,
 *   find?: FindOptions,
 *   isOptional?: boolean,
 *   isFolded?: boolean,
 *   min?: number,
 *   max?: number,
 *   step?: number,
 *   hint?: string,
 *   currency?: string,
 *   render?: () => Template,
 * }} Field `render` draws inputs that no kind has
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

/** A choice among more options has a search. */
const MAX_PLAIN_OPTIONS = 15;

/**
 * @param {Template} field contains the `<select>`
 * @param {Options} options
 * @param {FindOptions} [find]
 */
function withSearch(field, options, find) {
  if (options.length <= MAX_PLAIN_OPTIONS && !find) return field;
  import('./choice-search.js').catch(() => {});
  return html`<div class="chooser">${field}<yike-choice-search .find=${find}></yike-choice-search></div>`;
}

/**
 * A choice that takes effect at once. In a form, use a field of the kind `choice`.
 * @param {{label: string, isLabelHidden?: boolean, options: Options, value?: string, choose: (value: string) => void}} choice
 */
export function chooser({ label, isLabelHidden, options, value = '', choose }) {
  const select = html`<select
    aria-label=${isLabelHidden ? label : nothing}
    @change=${(/** @type {Event & {target: HTMLSelectElement}} */ { target }) => choose(target.value)}
  >
    ${options.map(([key, text]) => html`<option value=${key} .selected=${live(key === value)}>${text}</option>`)}
  </select>`;
  return withSearch(isLabelHidden ? select : html`<label class="field">${label}${select}</label>`, options);
}

/** @param {Field} field */
export function formField(field) {
  if (field.render) return field.render();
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
    const { options = [], find } = field;
    const select = html`<select name=${name} ?required=${!isOptional}>
      ${options.map(([key, text]) => html`<option value=${key} ?selected=${key === value}>${text}</option>`)}
    </select>`;
    return withSearch(html`<label class="field">${caption}${select}</label>`, options, find);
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

/**
 * Returns the message of a failure, with the label of the field that the service refused.
 * @param {unknown} failure
 * @param {{name: string, label: string}[]} fields
 */
export function explainFailure(failure, fields) {
  const refused = /** @type {Partial<import('./api.js').ApiError>} */ (failure).fields?.[0]?.field;
  const label = fields.find(field => field.name === refused)?.label;
  return label ? commonTexts.inField(label, errorMessage(failure)) : errorMessage(failure);
}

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

export function closeFormDialog() {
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
      error = explainFailure(failure, dialog.fields ?? []);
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
        closeFormDialog,
      )
    : nothing;
