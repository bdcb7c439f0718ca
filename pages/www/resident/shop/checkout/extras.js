/// The sheets for what is optional at checkout: substitutes, a note for the courier, and invoice details.
import { html } from '../../../shared/render.js';
import { nameOf } from '../../../shared/names.js';
import { commonTexts } from '../../../shared/i18n.js';
import { saveStored, loadStored } from '../../offline.js';
import { me } from '../../shared/frame.js';
import { basket, saveBasket } from '../basket.js';
import { currentAddress } from '../addresses.js';
import { orderLines } from '../groups/plan.js';
import { closeSheet, sheetWithClose } from '../sheets.js';
import { texts } from './texts.js';

/**
 * @param {(field: (name: string) => string) => void} save
 * @returns {(event: SubmitEvent & {currentTarget: HTMLFormElement}) => void}
 */
const submits = save => event => {
  event.preventDefault();
  const data = new FormData(event.currentTarget);
  save(name => String(data.get(name) ?? '').trim());
  saveBasket();
  closeSheet();
};

export function substitutesName() {
  const exact = orderLines().filter(line => line.isExact).length;
  return !exact ? texts.maySubstitute : exact === orderLines().length ? texts.noSubstitutes : texts.someExact(exact);
}

export const substitutesSheet = () =>
  sheetWithClose(
    texts.ifSoldOut,
    html`<h2>${texts.ifSoldOut}</h2>
      <p class="soft">${texts.substitutesWhy}</p>
      <ul class="list">
        ${orderLines().map(
          line =>
            html`<li>
              <label class="tick grow"
                ><input
                  type="checkbox"
                  .checked=${!line.isExact}
                  @change=${() => {
                    line.isExact = !line.isExact;
                    saveBasket();
                  }}
                /><span>${nameOf(line)}</span></label
              >
            </li>`,
        )}
      </ul>
      <button class="go big end" @click=${closeSheet}>${texts.done}</button>`,
  );

export const note = () => basket.note ?? currentAddress()?.note ?? '';

export const noteSheet = () =>
  sheetWithClose(
    texts.note,
    html`<h2>${texts.note}</h2>
      <form
        class="stack"
        @submit=${submits(field => {
          basket.note = field('note');
        })}
      >
        <label class="field"
          >${texts.noteForCourier}<input
            name="note"
            maxlength="200"
            autocomplete="off"
            placeholder=${texts.noteExample}
            value=${note()}
        /></label>
        <button class="go big">${commonTexts.save}</button>
      </form>`,
  );

const lastInvoice = () => `invoice ${me.id}`;

/** @param {(name: string) => string} field */
function saveInvoice(field) {
  basket.invoice = {
    title: field('invoiceTitle'),
    taxNumber: field('taxNumber') || undefined,
    email: field('email') || undefined,
  };
  saveStored(lastInvoice(), basket.invoice);
}

export function invoiceSheet() {
  const { title = '', taxNumber = '', email = '' } = basket.invoice ?? loadStored(lastInvoice()) ?? {};
  return sheetWithClose(
    texts.invoice,
    html`<h2>${texts.invoice}</h2>
      <p class="soft">${texts.invoiceWhy}</p>
      <form class="stack" @submit=${submits(saveInvoice)}>
        <label class="field"
          >${texts.invoiceTitle}<input
            name="invoiceTitle"
            required
            pattern=".*\\S.*"
            maxlength="100"
            autocomplete="organization"
            value=${title}
        /></label>
        <label class="field"
          >${texts.taxNumber}<input
            name="taxNumber"
            pattern="[A-Za-z0-9][A-Za-z0-9 .\\/\\-]{3,28}[A-Za-z0-9]"
            title=${texts.taxNumberFormat}
            maxlength="30"
            autocomplete="off"
            autocapitalize="characters"
            value=${taxNumber}
        /></label>
        <label class="field"
          >${texts.email}<input name="email" type="email" maxlength="200" autocomplete="email" value=${email}
        /></label>
        <div class="pair">
          <button
            type="button"
            @click=${() => {
              basket.invoice = null;
              saveBasket();
              closeSheet();
            }}
          >
            ${texts.noInvoice}</button
          ><button class="go">${commonTexts.save}</button>
        </div>
      </form>`,
  );
}
