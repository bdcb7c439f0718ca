/// The store's group buys: their list, the form for a new one (`#/rounds/new`), and each one's sheet (`#/rounds/ID`).
import { html, icon, nothing } from '../../shared/draw.js';
import { keepFresh } from '../../shared/fresh.js';
import { closingChip, placeText, progress, windowText } from '../../shared/rounds/round.js';
import { loadingNote } from '../../shared/statement/parts.js';
import { begin, formPage } from './form.js';
import { roundList } from './list.js';
import { sheetPage } from './sheet.js';
import { words } from './words.js';

await new Promise(loaded => {
  const href = new URL('rounds.css', import.meta.url).pathname;
  document.head.append(Object.assign(document.createElement('link'), { rel: 'stylesheet', href, onload: loaded, onerror: loaded }));
});
keepFresh();

/** @param {import('../../types.js').Round} round */
const card = round => html`<a class="card round" href="#/rounds/${round.roundId}"><div class="title"><h2>${round.title}</h2>${closingChip(round)}</div>
  <p class="soft">${windowText(round)} · ${placeText(round)}</p>${progress(round)}</a>`;

function listPage() {
  const { source, items, more } = roundList();
  return html`<main class="narrow"><button class="go" @click=${() => begin()}>${icon('plus')}${words.open}</button>
    ${loadingNote(source)}${source.value && !items.length ? html`<p class="card soft">${words.none}</p>` : nothing}${items.map(card)}${more}</main>`;
}

/** @param {string} id */
export const roundsPage = id => (id === 'new' ? formPage() : id ? sheetPage(id) : listPage());
