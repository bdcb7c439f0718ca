/// What a store and the organisers of one pickup point owe each other. Both see the same figures.
import { download, toCsv } from '../csv.js';
import { DECIMAL_MARK, formatDate, formatDay, formatMoney, localDate, toMajor } from '../i18n.js';
import { getJson } from '../lists.js';
import { polledByKey } from '../polling.js';
import { html, nothing } from '../render.js';
import { billRow, loadingNote } from '../statement/parts.js';
import { isValidRange, rangePicker } from '../statement/range.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').OrganiserAccount} Account */

const FIGURES = /** @type {const} */ (['goods', 'refunds', 'share', 'cashTaken']);

const reports = polledByKey(getJson, 15);
const period = rangePicker();

/**
 * @param {Account['total']} figures
 * @param {string} name the organiser's
 */
function balance({ owedToStore }, name) {
  const sum = formatMoney({ ...owedToStore, amount: Math.abs(owedToStore.amount) });
  return owedToStore.amount ? (owedToStore.amount > 0 ? texts.owesStore : texts.storeOwes)(name, sum) : texts.even;
}

/** @param {Account} account */
function save({ days, total }) {
  const columns = /** @type {const} */ ([...FIGURES, 'owedToStore']);
  const rows = [...days, total].map(figures => [
    figures.day ?? texts.total,
    figures.bags,
    ...columns.map(name => toMajor(figures[name].amount).replace(DECIMAL_MARK, '.')),
  ]);
  const { from, to } = period.range();
  download(
    `report-${from}-${to}.csv`,
    toCsv([[texts.day, texts.figures.bags, ...columns.map(name => texts.figures[name])], ...rows]),
  );
}

/** @param {Account['total']} figures */
const bill = figures =>
  html`<dl class="bill">
    ${billRow(texts.figures.bags, String(figures.bags))}${FIGURES.map(name => billRow(texts.figures[name], formatMoney(figures[name])))}
  </dl>`;

/** @param {Account} account */
function accountCard(account) {
  const { organiser, total, days } = account;
  const name = organiser.name ?? texts.formerOrganiser;
  return html`<section class="card">
    <h2>
      ${balance(total, name)}${organiser.until ? html`<small>${texts.organisedUntil(name, formatDay(localDate(organiser.until)))}</small>` : nothing}
    </h2>
    ${bill(total)}
    ${
      days.length > 1
        ? days.map(
            day =>
              html`<details>
                <summary>${formatDay(day.day ?? '')} · ${balance(day, name)}</summary>
                ${bill(day)}
              </details>`,
          )
        : nothing
    }
    ${days.length ? html`<button @click=${() => save(account)}>${texts.download}</button>` : nothing}
  </section>`;
}

/** @param {string} pickupPointId */
export function reportView(pickupPointId) {
  const range = period.range();
  const source =
    isValidRange(range) && reports(`/v1/pickup-points/${pickupPointId}/report?from=${range.from}&to=${range.to}`);
  /** @type {Account[] | undefined} */
  const accounts = source ? source.value?.accounts : undefined;
  return html`<details>
      <summary>
        ${isValidRange(range) ? `${formatDate(range.from)} – ${formatDate(range.to)}` : texts.wrongRange}
      </summary>
      <div class="stack">${period.part()}</div>
    </details>
    ${source ? loadingNote(source) : html`<p class="note hot">${texts.wrongRange}</p>`}
    ${accounts?.length === 0 ? html`<p class="card soft">${texts.noFigures}</p>` : accounts?.map(accountCard)}
    <p class="soft">${texts.reportMeans}</p>`;
}
