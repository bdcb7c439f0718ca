/// A month's orders under a programme, and their export.
import { link, view } from '../../shared/address.js';
import { ask, now } from '../../shared/api.js';
import { html, icon, nothing } from '../../shared/draw.js';
import { freshBy } from '../../shared/fresh.js';
import { clock, date, dayName, later, money, say } from '../../shared/words.js';
import { waiting } from '../parts.js';
import { storeName } from './sources.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Programme} Programme */
/** @typedef {import('../../types.js').ProgrammeUsePage} Uses */

const ROWS = 100;
const FAILED = ['cancelled', 'unfulfilled', 'returned'];
const monthName = new Intl.DateTimeFormat(say.language, { year: 'numeric', month: 'long', timeZone: 'UTC' });

/** By programme and month. @type {(key: string) => import('../../shared/fresh.js').Fresh<Uses>} */
const usesOf = freshBy(key => {
  const [id, month] = key.split(' ');
  return ask('GET', `/v1/programmes/${id}/uses?month=${month}&limit=${ROWS}`);
}, 10);

/** @param {Programme} programme @param {Uses['items'][number]} use */
function row({ goods }, { name, state, dueAt, storeId, namedBy, pieces, subsidy, memberPays }) {
  const items = Object.entries(pieces).map(([sku, count]) => `${count} × ${goods.find(good => good.sku === sku)?.name ?? sku}`);
  const facts = [`${dayName(date(dueAt))} ${clock(dueAt)}`, storeId && storeName(storeId), /** @type {Record<string, string>} */ (words.namedBy)[namedBy]];
  return html`<li><span class="grow"><b>${name ?? words.erased}</b><small>${facts.filter(Boolean).join(' · ')}</small><small>${[...items, words.memberPays(money(memberPays))].join(' · ')}</small></span>
    ${state === 'completed' ? nothing : html`<span class="chip off">${FAILED.includes(state) ? words.notHandedOver : words.open}</span>`}<b>${money(subsidy)}</b></li>`;
}

/** @param {Programme} programme */
export function usesSection(programme) {
  const month = /^20\d\d-(0[1-9]|1[0-2])$/.exec(view().month ?? '')?.[0] ?? date(now()).slice(0, 7);
  const source = usesOf(`${programme.programmeId} ${month}`);
  const uses = source.value;
  const step = (/** @type {number} */ days) => link({ month: later(`${month}-15`, days).slice(0, 7) });
  return html`<div class="row"><a class="button plain square" href=${step(-30)} aria-label=${words.monthBefore}>${icon('back')}</a>
      <h3 class="grow">${monthName.format(new Date(`${month}-15`))}<small>${uses ? words.totals(uses.completed, money(uses.subsidyPaid)) : ''}</small></h3>
      <a class="button plain square" href=${step(30)} aria-label=${words.monthAfter}>${icon('go')}</a></div>
    <div class="pair"><a class="button" href="/v1/programmes/${programme.programmeId}/uses-export?month=${month}" download>${icon('down')}${words.export}</a>
      <a class="button" href=${link({ view: 'accounts', party: `platform:${programme.platformId}` }, {})}>${words.statement}</a></div>
    ${!uses ? waiting(source) : uses.items.length ? html`<ul class="card list">${uses.items.map(use => row(programme, use))}</ul>` : html`<div class="card empty">${icon('pot')}<p><b>${words.noUses}</b></p></div>`}
    ${uses?.nextCursor ? html`<p class="soft">${words.onlyLatest(ROWS)}</p>` : nothing}`;
}
