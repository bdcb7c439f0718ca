/// One round: its progress and link, what the store can do, and the packing sheet.
import { requestWithRetry, now, sendRequest } from '../../shared/api.js';
import { download } from '../../shared/csv.js';
import { openFormDialog, runAction, dialogView } from '../../shared/forms.js';
import { html, icon, nothing } from '../../shared/render.js';
import { bagsView } from '../../shared/organising/bags.js';
import { enterView } from '../../shared/organising/enter.js';
import { roundWithSheet } from '../../shared/organising/sheet.js';
import { texts as organisingTexts } from '../../shared/organising/texts.js';
import {
  canJoin,
  closingChip,
  dishesOf,
  isOpen,
  placeText,
  progress,
  roundPage,
  shareButton,
  windowText,
  titleOf,
} from '../../shared/rounds/round.js';
import { loadingNote } from '../../shared/statement/parts.js';
import { localDate, formatMoney } from '../../shared/i18n.js';
import { amountOf, lineName, storeState, ensureItemsLoaded } from '../store-state.js';
import { openRoundForm } from './form.js';
import { roundList } from './list.js';
import { askToPostpone } from './postpone.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Round} Round */
/** @typedef {import('../../types.js').RoundSheet} Sheet */

/** @param {Round} round */
const reload = ({ roundId }) => Promise.all([roundWithSheet(roundId).reload(), roundList().reload()]);

/**
 * Offers to mark the accepted bags of these rounds as ready, if there are any.
 * @param {[Round, Sheet][]} rounds
 * @param {() => Promise<unknown>} reloadAll
 */
export function allReadyButton(rounds, reloadAll) {
  const toPack = (/** @type {[Round, Sheet]} */ [, { bags }]) => bags.filter(bag => bag.state === 'accepted');
  const count = rounds.flatMap(toPack).length;
  const ask = () =>
    openFormDialog({
      title: texts.allReady,
      button: texts.allReady,
      successText: texts.marked,
      text: () => html`<p>${texts.allReadyMeans(count)}</p>`,
      async run() {
        for (const [{ roundId }] of rounds.filter(each => toPack(each).length))
          await requestWithRetry('POST', `/v1/stores/${storeState.id}/rounds/${roundId}/ready`);
        await reloadAll();
      },
    });
  return count ? html`<button class="go" @click=${ask}>${icon('check')}${texts.allReady}</button>` : nothing;
}

/** @param {Round} round */
const cancelText = round => (round.kind ? texts.cancelMeal : texts.cancelRound);

/** @param {Round} round */
const askToCancel = round =>
  openFormDialog({
    title: cancelText(round),
    button: cancelText(round),
    isDestructive: true,
    text: () => html`<p>${texts.cancelRoundMeans}</p>`,
    run: () => requestWithRetry('POST', `/v1/rounds/${round.roundId}/cancel`).then(() => reload(round)),
  });

/**
 * Downloads the packing sheet as CSV. It restores the byte order mark, which `text()` drops and spreadsheets need.
 * @param {Round} round
 */
const saveCsv = ({ roundId, window }) =>
  runAction('sheet', async () => {
    const response = await sendRequest('GET', `/v1/rounds/${roundId}/sheet-export`, {
      accept: 'text/csv, application/problem+json',
    });
    download(`round-${localDate(window.start)}.csv`, `\uFEFF${await response.text()}`);
  });

/**
 * @param {Round} round
 * @param {Sheet} sheet
 */
function actions(round, sheet) {
  const { bags } = sheet;
  const hasNames = [...bags, ...(sheet.dropped ?? [])].some(bag => bag.bagName);
  const canChange = round.state !== 'cancelled' && Date.parse(round.window.end) > now();
  return html`<div class="row wrap on-screen">
    ${allReadyButton([[round, sheet]], () => reload(round))}
    ${storeState.servesOrders && hasNames ? html`<a class="button" href="#/rounds/${round.roundId}/bags">${texts.byName}</a>` : nothing}
    ${storeState.servesOrders && canJoin(round) ? html`<a class="button" href="#/rounds/${round.roundId}/enter">${organisingTexts.enterOrders}</a>` : nothing}
    ${isOpen(round) ? shareButton(round) : nothing}
    ${
      bags.length
        ? html`<button @click=${() => globalThis.print()}>${texts.print}</button
            ><button @click=${() => saveCsv(round)}>${texts.download}</button>`
        : nothing
    }
    ${round.kind ? html`<a class="button" href="#/menu/${localDate(round.window.start)}">${texts.toMenu}</a>` : html`<button @click=${() => openRoundForm(round)}>${icon('again')}${texts.again}</button>`}
    ${
      canChange
        ? html`<button @click=${() => askToPostpone(round, () => reload(round))}>${texts.postpone}</button
            ><button class="plain" @click=${() => askToCancel(round)}>${cancelText(round)}</button>`
        : nothing
    }
  </div>`;
}

/** @param {string} orderId */
function missingLink(orderId) {
  const offer = storeState.offers?.find(each => each.orderId === orderId && each.state === 'accepted');
  return offer && storeState.servesOrders
    ? html`<a class="line on-screen" href="#/part/${offer.id}">${texts.reportMissing}</a>`
    : nothing;
}

/** @param {Sheet['bags'][number]} bag */
const bagRow = ({ orderId, number, bagName, state, fulfilment, lines, missing, due }) =>
  html`<tr>
    <th scope="row">${number ? `#${number}` : '–'}</th>
    <td>
      ${bagName ? html`<b class="line">${bagName}</b>` : nothing}${lines.map(line => html`<span class="line">${lineName(line)} ×&nbsp;<b>${amountOf(line)}</b></span>`)}${missing?.map(line => html`<b class="line hot">${organisingTexts.missing(`${lineName(line)} ×\u00a0${amountOf(line)}`)}</b>`)}${missingLink(orderId)}
    </td>
    <td>
      ${texts.ways[fulfilment]}${due ? html`<b class="line">${texts.collect(formatMoney(due))}</b>` : nothing}<small
        >${/** @type {Record<string, string>} */ (texts.states)[state]}</small
      >
    </td>
  </tr>`;

/** @param {Sheet['totals']} totals */
export const totalsCard = totals =>
  html`<section class="card totals">
    <h2>${texts.totals}</h2>
    <table>
      <thead>
        <tr>
          <th>${texts.item}</th>
          <th class="n">${texts.amount}</th>
        </tr>
      </thead>
      <tbody>
        ${totals.map(
          line =>
            html`<tr>
              <td>${lineName(line)}<small>${line.sku}</small></td>
              <td class="n"><b>${amountOf(line)}</b></td>
            </tr>`,
        )}
      </tbody>
    </table>
  </section>`;

/**
 * @param {Sheet} sheet
 * @param {string} [place] stands on every printed page of the bags
 */
export const tables = ({ totals, bags }, place) =>
  bags.length
    ? html` ${totalsCard(totals)}
        <section class="card bags">
          <h2>${texts.bags} · ${bags.length}</h2>
          <table>
            <thead>
              <tr>
                <th>${texts.number}</th>
                <th>${[texts.items, place].filter(Boolean).join(' · ')}</th>
                <th>${texts.handOver}</th>
              </tr>
            </thead>
            <tbody>
              ${bags.map(bagRow)}
            </tbody>
          </table>
        </section>`
    : html`<p class="card soft">${texts.noOrders}</p>`;

/**
 * @param {Round} round
 * @param {Sheet} sheet
 */
const content = (round, sheet) =>
  html`<section class="card">
      <div class="title">
        <h2>${titleOf(round)}</h2>
        ${closingChip(round)}
      </div>
      <p>${windowText(round)} · ${placeText(round)}</p>
      ${dishesOf(round)}${progress(round)}
      ${
        isOpen(round)
          ? html`<p class="soft link on-screen">
              ${texts.link}: <a href=${roundPage(round)}>${location.origin}${roundPage(round)}</a>
            </p>`
          : nothing
      }${actions(round, sheet)}
    </section>
    ${round.state === 'cancelled' && !sheet.bags.length ? nothing : tables(sheet)}`;

/**
 * @param {string} view `enter` or `bags`
 * @param {Round} round
 * @param {Sheet} sheet
 */
const byName = (view, round, sheet) =>
  html`<div class="title">
      <h2>${titleOf(round)}<small>${windowText(round)} · ${placeText(round)}</small></h2>
      <a href="#/rounds/${round.roundId}">${texts.toSheet}</a>
    </div>
    ${view === 'enter' ? enterView(round, sheet) : bagsView(round, sheet, true)}`;

/**
 * @param {string} id
 * @param {string} view
 */
export function sheetPage(id, view) {
  ensureItemsLoaded();
  const source = roundWithSheet(id);
  return html`<main class="narrow packing">
      ${loadingNote(source)}${!source.value ? nothing : view ? byName(view, ...source.value) : content(...source.value)}
    </main>
    ${dialogView()}`;
}
