/// The store's group buys: their list, the form for a new one (`#/rounds/new`), each one's sheet (`#/rounds/ID`), and
/// those of one day (`#/rounds/day/DATE`).
import { html, icon, nothing } from '../../shared/render.js';
import { startPolling } from '../../shared/polling.js';
import { closingChip, placeText, progress, windowText, titleOf } from '../../shared/rounds/round.js';
import { loadingNote } from '../../shared/statement/parts.js';
import { localDate } from '../../shared/i18n.js';
import { groupsOf } from '../coming/slots.js';
import { dayPage } from './day.js';
import { openRoundForm, formPage } from './form.js';
import { roundList } from './list.js';
import { sheetPage } from './sheet.js';
import { texts } from './texts.js';

await new Promise(loaded => {
  const href = new URL('rounds.css', import.meta.url).pathname;
  document.head.append(
    Object.assign(document.createElement('link'), { rel: 'stylesheet', href, onload: loaded, onerror: loaded }),
  );
});
startPolling();

/** @param {import('../../types.js').Round} round */
const card = round =>
  html`<a class="card round" href="#/rounds/${round.roundId}"
    ><div class="title">
      <h2>${titleOf(round)}</h2>
      ${closingChip(round)}
    </div>
    <p class="soft">${windowText(round)} · ${placeText(round)}</p>
    ${progress(round)}</a
  >`;

/**
 * The rounds that were opened alike at several pickup points share one card.
 * @param {[import('../../types.js').Round, ...import('../../types.js').Round[]]} rounds
 */
const offerCard = ([first, ...others]) =>
  others.length
    ? html`<a class="card round" href="#/rounds/day/${localDate(first.window.start)}"
        ><div class="title">
          <h2>${titleOf(first)}</h2>
          ${closingChip(first)}
        </div>
        <p class="soft">${windowText(first)}</p>
        <b
          >${texts.atPoints(
            others.length + 1,
            others.reduce((sum, round) => sum + round.orders, first.orders),
          )}</b
        ></a
      >`
    : card(first);

function listPage() {
  const { source, items, more } = roundList();
  return html`<main class="narrow">
    <button class="go" @click=${() => openRoundForm()}>${icon('plus')}${texts.open}</button>
    ${loadingNote(source)}${
      source.value && !items.length ? html`<p class="card soft">${texts.none}</p>` : nothing
    }${groupsOf(items, round => (round.pickupPointId ? round.title + round.window.start : round.roundId)).map(offerCard)}${more}
  </main>`;
}

/** @param {string[]} route */
export function roundsPage(...[id = '', view = '']) {
  if (id === 'day' && Date.parse(view)) return dayPage(view);
  return id === 'new' ? formPage() : id ? sheetPage(id, view) : listPage();
}
