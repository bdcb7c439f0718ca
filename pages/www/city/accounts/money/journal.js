/// The journal of the whole city for a range of days: its totals, and its download.
import { download } from '../../../shared/csv.js';
import { cityName, errorMessage, formatLongDay, formatMoney, sentences } from '../../../shared/i18n.js';
import { polledByKey } from '../../../shared/polling.js';
import { html, icon, nothing, redraw } from '../../../shared/render.js';
import { sign } from '../../../shared/signs.js';
import { BYTE_ORDER_MARK, fileName, sheetLine } from '../../../shared/statement/file/sheet.js';
import { texts as fileTexts } from '../../../shared/statement/file/texts.js';
import { billRow, nameOf } from '../../../shared/statement/parts.js';
import { daysIn, rangePicker } from '../../../shared/statement/range.js';
import { texts as statementTexts } from '../../../shared/statement/texts.js';
import { dataTable, formatCount, noValue } from '../../../shared/table/table.js';
import { LEDGERS } from '../ledgers.js';
import { joined } from '../sources.js';
import { texts as accountTexts } from '../texts.js';
import { buildJournal, debitAndCredit, readTotals } from './journal-file.js';
import { TAX_LAYOUT, taxTable } from './journal-tax.js';
import { texts } from './texts.js';

/** @typedef {import('../../../shared/statement/range.js').Range} Range */
/** @typedef {import('../../../shared/statement/types.js').JournalTotal & {ledger: string}} Total */
/** @typedef {import('../../../shared/statement/types.js').TaxLine} TaxLine */

const picker = rangePicker('month');

const SOURCES = LEDGERS.map(ledger =>
  polledByKey(async key => {
    const { items, taxes = [] } = await readTotals(ledger, JSON.parse(key));
    return [{ totals: items.map(total => ({ ...total, ledger: texts.ledgers[ledger.name] })), taxes }];
  }, 120),
);

/**
 * The latest download. Stopping it or starting another replaces this object.
 * @type {{range: Range, title: string, progress?: string, error?: unknown, journal?: import('./journal-file.js').Journal} | undefined}
 */
let current;

/**
 * @param {{range: Range, title: string}} run
 * @param {Blob} file
 * @param {string} [part]
 */
const save = ({ range, title }, file, part = '') => download(fileName([title, cityName, part], range), file);

/**
 * @param {Range} range
 * @param {string} [title]
 * @param {import('./journal-file.js').Layout} [layout]
 */
async function downloadJournal(range, title = texts.journal, layout) {
  /** @type {NonNullable<typeof current>} */
  const run = { range, title, progress: texts.reading('0', formatLongDay(range.from)) };
  current = run;
  redraw();
  try {
    run.journal = await buildJournal(
      range,
      (entries, day) => {
        run.progress = texts.reading(formatCount(entries), formatLongDay(day));
        redraw();
        return current === run;
      },
      layout,
    );
    const [file, second] = run.journal?.files ?? [];
    if (file && !second) save(run, file);
  } catch (failure) {
    run.error = failure;
  }
  run.progress = undefined;
  redraw();
}

function stop() {
  current = undefined;
  redraw();
}

/**
 * Explains why the file's debits exceed those of the table, which shows each account's balance.
 * @param {import('./journal-file.js').Turnover[]} turnover
 */
function cancelledNote(turnover) {
  const cancelled = turnover
    .map(sum => ({ ...sum, amount: sum.debit - Math.max(0, -sum.amount) }))
    .filter(({ amount }) => amount);
  if (!cancelled.length) return nothing;
  const debits = turnover.map(sum => ({ ...sum, amount: sum.debit }));
  return html`<p>${texts.cancelOut(sumText(debits, 1), sumText(turnover, -1) || '0', sumText(cancelled, 1))}</p>
    <dl class="bill">${cancelled.map(each => billRow(namesOf(each).join(' · '), formatMoney(each)))}</dl>`;
}

/** @param {Range} shown */
function status(shown) {
  if (!current) return nothing;
  const { range, title, progress, error, journal } = current;
  if (progress)
    return html`<p class="note">
      ${icon('clock')}<span>${progress}</span><button @click=${stop}>${texts.stop}</button>
    </p>`;
  if (range.from !== shown.from || range.to !== shown.to) return nothing;
  if (!journal) return html`<p class="note hot">${icon('warn')}<span>${errorMessage(error)}</span></p>`;
  return html`<p class="note ${journal.agrees ? '' : 'hot'}">
      ${icon(journal.agrees ? 'check' : 'warn')}<span
        >${journal.agrees ? texts.agrees(formatCount(journal.entries)) : texts.differs}</span
      >
    </p>
    ${journal.agrees && title === texts.journal ? cancelledNote(journal.turnover) : nothing}
    ${
      journal.files.length > 1
        ? html`<p class="row wrap">
            ${texts.inParts}${journal.files.map(
              (file, at) =>
                html`<button @click=${() => save({ range, title }, file, texts.part(at + 1))}>
                  ${texts.part(at + 1)}
                </button>`,
            )}
          </p>`
        : nothing
    }`;
}

/** @param {Total} total */
const namesOf = ({ ledger, accountKind, code }) => [
  ledger,
  nameOf(accountTexts.parties, accountKind),
  nameOf(statementTexts.codes, code),
];

/**
 * @param {Range} range
 * @param {Total[]} totals
 */
const downloadTotals = (range, totals) =>
  download(
    fileName([texts.totals, cityName], range),
    BYTE_ORDER_MARK +
      [
        [texts.ledger, texts.accountKind, texts.code, texts.debit, texts.credit, fileTexts.currency],
        ...totals.map(total => [...namesOf(total), ...debitAndCredit(total), total.currency]),
      ]
        .map(sheetLine)
        .join(''),
  );

/**
 * @param {Total[]} totals
 * @param {1 | -1} side the sign of the amounts to add
 */
function sumText(totals, side) {
  /** @type {Map<string, number>} */
  const sums = new Map();
  for (const { amount, currency } of totals)
    if (amount * side > 0) sums.set(currency, (sums.get(currency) ?? 0) + amount * side);
  return [...sums].map(([currency, amount]) => formatMoney({ amount, currency })).join(' + ');
}

/**
 * @param {string} label
 * @param {1 | -1} side the sign of the column's amounts
 * @returns {import('../../../shared/table/table.js').Column<Total>}
 */
function sideColumn(label, side) {
  const total = (/** @type {Total[]} */ totals) => sumText(totals, side) || noValue;
  return { label, isNumber: true, cell: each => total([each]), total };
}

export function journalView() {
  const range = picker.range();
  // A date field reports years such as 0002 while the user types.
  const source =
    daysIn(range) >= 1 && range.from >= '1970' ? joined(SOURCES.map(each => each(JSON.stringify(range)))) : undefined;
  const ledgers = source?.isComplete ? source.rows : null;
  const totals = ledgers?.flatMap(each => each.totals) ?? null;
  /** @type {TaxLine[]} */
  const taxes = ledgers?.flatMap(each => each.taxes) ?? [];
  return html`<p class="soft">${sentences(texts.journalMeans, texts.totalsAreNet)}</p>
    <div class="row wrap">
      ${picker.part()}
      <div class="row wrap push">
        <button ?disabled=${!totals} @click=${() => downloadTotals(range, totals ?? [])}>
          ${texts.downloadTotals}
        </button>
        <button
          ?disabled=${!taxes.length || Boolean(current?.progress)}
          @click=${() => downloadJournal(range, texts.taxJournal, TAX_LAYOUT)}
        >
          ${texts.downloadTax}
        </button>
        <button class="go" ?disabled=${!source || Boolean(current?.progress)} @click=${() => downloadJournal(range)}>
          ${sign('download')}${texts.downloadJournal}
        </button>
      </div>
    </div>
    <div class="stack journal-status" role="status">${status(range)}</div>
    ${
      source
        ? dataTable({
            label: texts.totals,
            title: texts.totals,
            isPlain: true,
            source,
            rows: totals,
            key: total => [total.ledger, total.accountKind, total.code, total.currency].join(),
            columns: [
              { label: texts.ledger, cell: total => total.ledger, total: () => texts.total },
              { label: texts.accountKind, cell: total => namesOf(total)[1] },
              { label: texts.code, cell: total => namesOf(total)[2] },
              sideColumn(texts.debit, -1),
              sideColumn(texts.credit, 1),
            ],
            empty: { icon: 'till', text: statementTexts.noLines },
          })
        : html`<p class="wrong" role="alert">${icon('warn')}${texts.wrongRange}</p>`
    }${source ? taxTable(taxes, source) : nothing}`;
}
