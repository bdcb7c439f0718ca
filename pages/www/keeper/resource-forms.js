/// The state and the controls that the inventory's forms share.
import { redraw, html, modal, nothing } from '../shared/render.js';
import { errorMessage } from '../shared/i18n.js';
import { edit as saveEdit } from './resource-edit.js';

/** @typedef {'room' | 'items' | 'unit' | 'days'} Addition */

/** `adding` names the add form that is open, and `error` is the last failure of any form. */
export const editing = { adding: /** @type {'' | Addition} */ (''), error: '' };

/** @param {Addition} addition */
export function openAddForm(addition) {
  editing.adding = addition;
  editing.error = '';
  redraw();
}

export const fail = (/** @type {unknown} */ failure) => {
  editing.error = errorMessage(failure);
  redraw();
};
export function close() {
  editing.adding = '';
  editing.error = '';
  redraw();
}

/** @type {typeof saveEdit} */
export async function edit(resource, change, cancelsAtMost) {
  await saveEdit(resource, change, cancelsAtMost);
  editing.error = '';
}

/** @param {SubmitEvent} event */
export function fieldReader(event) {
  event.preventDefault();
  const form = new FormData(/** @type {HTMLFormElement} */ (event.target));
  return (/** @type {string} */ name) => String(form.get(name) ?? '').trim();
}

/**
 * @param {string} label
 * @param {string} name
 * @param {string | number | undefined} value
 * @param {Record<string, unknown>} [more]
 */
export const field = (
  label,
  name,
  value,
  { type = 'number', step = 'any', min = 0, max = nothing, isNeeded: isRequired = false } = {},
) =>
  html`<label class="field"
    >${label}<input
      name=${name}
      type=${type}
      min=${min}
      max=${max}
      step=${step}
      .value=${String(value ?? '')}
      ?required=${isRequired}
      maxlength="120"
      autocomplete="off"
  /></label>`;

export const checkbox = (/** @type {string} */ text, /** @type {string} */ name, /** @type {boolean} */ isOn) =>
  html`<label class="tick"
    ><input type="checkbox" name=${name} value="1" .checked=${isOn} /><span>${text}</span></label
  >`;

/**
 * @param {string} title
 * @param {(event: SubmitEvent) => void} submit
 * @param {unknown} fields
 * @param {string} button
 */
export const addForm = (title, submit, fields, button) =>
  modal(
    title,
    html`<form class="stack" @submit=${submit}>
      ${fields}
      <p class="wrong" role="alert">${editing.error}</p>
      <button class="go big">${button}</button>
    </form>`,
    close,
  );
