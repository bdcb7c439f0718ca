/// The goods of an order for which the store only calls a courier: their value, and what the courier must know.
import { currencySign } from '../../shared/amounts.js';
import { html, icon, live, nothing } from '../../shared/render.js';
import { form, hasLines, quoteState, refreshQuote } from '../counter-form.js';
import { texts } from './texts.js';

/** @typedef {Event & {target: HTMLInputElement}} Input */

/** @param {Partial<typeof form.unlisted>} fields */
function change(fields) {
  Object.assign(form.unlisted, fields);
  refreshQuote();
}

/** @param {'ageCheck' | 'needsNoLicence'} name */
const checkbox = name =>
  html`<label class="tick"
    ><input
      type="checkbox"
      name=${name}
      .checked=${live(form.unlisted[name])}
      @change=${(/** @type {Input} */ event) => change({ [name]: event.target.checked })}
    /><span>${texts[name]}</span></label
  >`;

/** Whether the quote was refused because the name looks like goods that need a licence. */
export const isNameQueried = () => form.isCourierOnly && quoteState.quote?.reason === 'licence_missing';

export const nameQuestion = () =>
  html`${isNameQueried() ? html`<p class="wrong" role="alert">${icon('warn')}${texts.looksRestricted}</p>` : nothing}
  ${isNameQueried() || (form.isCourierOnly && form.unlisted.needsNoLicence) ? checkbox('needsNoLicence') : nothing}`;

/** Whether the value is wrong, and not just the beginning of an amount such as `0.50`. */
const isValueWrong = () => !hasLines() && !/^(0?|\d+[.,]0?)$/.test(form.unlisted.value);

export const unlistedFields = () =>
  html`<label class="field"
      >${texts.value} (${currencySign()})<input
        name="value"
        inputmode="decimal"
        required
        autocomplete="off"
        .value=${live(form.unlisted.value)}
        @input=${(/** @type {Input} */ event) => change({ value: event.target.value })}
    /></label>
    ${isValueWrong() ? html`<p class="wrong" role="alert">${icon('warn')}${texts.badValue}</p>` : nothing}
    <label class="field"
      >${texts.what}<input
        name="goods"
        maxlength="100"
        autocomplete="off"
        placeholder=${texts.example}
        .value=${live(form.unlisted.name)}
        @input=${(/** @type {Input} */ event) => change({ name: event.target.value, needsNoLicence: false })}
    /></label>
    <p class="soft">${texts.mustBeListed}</p>
    ${checkbox('ageCheck')}`;
