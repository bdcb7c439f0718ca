/// One round: its progress and link, what the store can do, and the packing sheet.
import { ask, insist, now, send } from '../../shared/api.js';
import { download } from '../../shared/csv.js';
import { askFor, once, questionPart } from '../../shared/deed.js';
import { html, icon, nothing } from '../../shared/draw.js';
import { freshBy } from '../../shared/fresh.js';
import { closingChip, isOpen, placeText, progress, roundPage, shareButton, windowText } from '../../shared/rounds/round.js';
import { loadingNote } from '../../shared/statement/parts.js';
import { date, money } from '../../shared/words.js';
import { amountOf, lineName, shop, wantItems } from '../shop.js';
import { begin } from './form.js';
import { roundList } from './list.js';
import { words } from './words.js';

/** @typedef {import('../../types.js').Round} Round */
/** @typedef {import('../../types.js').RoundSheet} Sheet */

const sources = freshBy(id => /** @type {Promise<[Round, Sheet]>} */ (Promise.all([ask('GET', `/v1/rounds/${id}`), ask('GET', `/v1/rounds/${id}/sheet`)])), 5);

/** @param {Round} round */
const reload = ({ roundId }) => Promise.all([sources(roundId).look(), roundList().reload()]);

/** @param {Round} round @param {number} count */
const askAllReady = (round, count) => askFor({
  title: words.allReady, button: words.allReady, done: words.marked, text: () => html`<p>${words.allReadyMeans(count)}</p>`,
  run: () => insist('POST', `/v1/stores/${shop.id}/rounds/${round.roundId}/ready`).then(() => reload(round)),
});

/** @param {Round} round */
const askToCancel = round => askFor({
  title: words.cancelRound, button: words.cancelRound, isHot: true, text: () => html`<p>${words.cancelRoundMeans}</p>`,
  run: () => insist('POST', `/v1/rounds/${round.roundId}/cancel`).then(() => reload(round)),
});

/** Reading the text drops its byte order mark, which spreadsheets need. @param {Round} round */
const saveCsv = ({ roundId, window }) => once('sheet', async () => {
  const answer = await send('GET', `/v1/rounds/${roundId}/sheet-export`, { accept: 'text/csv, application/problem+json' });
  download(`round-${date(window.start)}.csv`, `\uFEFF${await answer.text()}`);
});

/** @param {Round} round @param {Sheet} sheet */
function actions(round, { bags }) {
  const toPack = bags.filter(bag => bag.state === 'accepted').length;
  const canCancel = round.state !== 'cancelled' && Date.parse(round.window.end) > now();
  return html`<div class="row wrap on-screen">
    ${toPack ? html`<button class="go" @click=${() => askAllReady(round, toPack)}>${icon('check')}${words.allReady}</button>` : nothing}
    ${isOpen(round) ? shareButton(round) : nothing}
    ${bags.length ? html`<button @click=${() => globalThis.print()}>${words.print}</button><button @click=${() => saveCsv(round)}>${words.download}</button>` : nothing}
    <button @click=${() => begin(round)}>${icon('again')}${words.again}</button>
    ${canCancel ? html`<button class="plain" @click=${() => askToCancel(round)}>${words.cancelRound}</button>` : nothing}</div>`;
}

/** @param {Sheet['bags'][number]} bag */
const bagRow = ({ number, state, fulfilment, lines, due }) => html`<tr><th scope="row">${number ? `#${number}` : '–'}</th>
  <td>${lines.map(line => html`<span class="line">${lineName(line)} ×&nbsp;<b>${amountOf(line)}</b></span>`)}</td>
  <td>${words.ways[fulfilment]}${due ? html`<b class="line">${words.collect(money(due))}</b>` : nothing}<small>${/** @type {Record<string, string>} */ (words.states)[state]}</small></td></tr>`;

/** @param {Sheet} sheet */
const tables = ({ totals, bags }) => (bags.length ? html`
  <section class="card totals"><h2>${words.totals}</h2><table><thead><tr><th>${words.item}</th><th class="n">${words.amount}</th></tr></thead>
    <tbody>${totals.map(line => html`<tr><td>${lineName(line)}<small>${line.sku}</small></td><td class="n"><b>${amountOf(line)}</b></td></tr>`)}</tbody></table></section>
  <section class="card bags"><h2>${words.bags} · ${bags.length}</h2><table><thead><tr><th>${words.number}</th><th>${words.items}</th><th>${words.handOver}</th></tr></thead>
    <tbody>${bags.map(bagRow)}</tbody></table></section>` : html`<p class="card soft">${words.noOrders}</p>`);

/** @param {Round} round @param {Sheet} sheet */
const content = (round, sheet) => html`<section class="card"><div class="title"><h2>${round.title}</h2>${closingChip(round)}</div>
    <p>${windowText(round)} · ${placeText(round)}</p>${progress(round)}
    ${isOpen(round) ? html`<p class="soft link on-screen">${words.link}: <a href=${roundPage(round)}>${location.origin}${roundPage(round)}</a></p>` : nothing}${actions(round, sheet)}</section>
  ${round.state === 'cancelled' && !sheet.bags.length ? nothing : tables(sheet)}`;

/** @param {string} id */
export function sheetPage(id) {
  wantItems();
  const source = sources(id);
  return html`<main class="narrow packing">${loadingNote(source)}${source.value ? content(...source.value) : nothing}</main>${questionPart()}`;
}
