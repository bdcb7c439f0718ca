/// The store picker for a chain or an operator, who may have hundreds of stores.
import { redraw, html, icon, live, nothing } from '../shared/render.js';
import { addressOf, nameOf } from '../shared/names.js';
import { commonTexts } from '../shared/i18n.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').StoreSummary} StoreSummary */

/** A longer list gets a search field. */
const MAX_WITHOUT_SEARCH = 8;
const MAX_SHOWN = 100;
let search = '';

/** @param {StoreSummary[]} stores */
export function storePicker(stores) {
  const found = stores
    .filter(({ name, address }) => `${name} ${address}`.toLowerCase().includes(search.trim().toLowerCase()))
    .sort((a, b) => a.name.localeCompare(b.name, commonTexts.language, { numeric: true }));
  return html`<header class="bar">
      ${icon('mark', 'mark')}
      <h1>${texts.whichStore}</h1>
    </header>
    <main>
      ${
        stores.length > MAX_WITHOUT_SEARCH
          ? html`<label class="find"
              >${icon('search')}<input
                type="search"
                aria-label=${texts.findStore}
                placeholder=${texts.findStore}
                .value=${live(search)}
                @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => {
                  search = event.target.value;
                  redraw();
                }}
            /></label>`
          : nothing
      }
      <ul class="card list">
        ${found.slice(0, MAX_SHOWN).map(
          store =>
            html`<li>
              <a class="grow" href="?store=${store.id}"
                ><b>${nameOf(store)}</b><small class="line">${addressOf(store)}</small></a
              >${icon('go')}
            </li>`,
        )}
      </ul>
    </main>`;
}
