/// Shows how a file was read, and lets the user correct its columns, encoding and decimal mark.
import { html, icon, live, nothing } from '../draw.js';
import { words } from './words.js';

/** @typedef {import('./draft.js').Draft<any>} Draft */
/** @typedef {import('./draft.js').Reading} Reading */
/** @typedef {Record<string, (value: string) => string>} Formats how to show a field's value */

const FIRST = 5;
/** A sample row shows its fields in this order. */
const SHOWN_FIELDS = ['sku', 'price', 'onHand', 'unit', 'category', 'kind', 'kinds', 'people', 'community', 'building', 'communityPeople', 'area', 'floorArea', 'address', 'alias', 'district', 'latitude', 'longitude', 'reference', 'household', 'subsidy', 'first', 'phone'];

/** @param {Record<string, string>} texts @param {string} key */
const textOf = (texts, key) => texts[key] ?? key;

/** @param {Reading['columns'][number]} column @param {number} index */
const columnName = (column, index) => column.heading || words.column(index + 1);

/** @param {string} label @param {[string, string][]} options @param {string} chosen @param {Draft} draft @param {(value: string) => unknown} choose @param {string} [hint] */
const select = (label, options, chosen, draft, choose, hint) => html`<label class="field"><span class="grow">${label}${hint ? html`<small class="soft">${hint}</small>` : nothing}</span>
  <select aria-label=${label} ?disabled=${draft.isImporting} @change=${(/** @type {Event & {target: HTMLSelectElement}} */ event) => choose(event.target.value)}>
    ${options.map(([value, text]) => html`<option value=${value} .selected=${live(value === chosen)}>${text}</option>`)}</select></label>`;

/** @param {Reading} reading @param {Formats} formats */
const samples = ({ sampleRows }, formats) => (sampleRows.length ? html`<ul class="list" aria-label=${words.samples}>${sampleRows.map(({ line, values }) => html`
  <li><div class="grow"><b>${values.name ?? words.line(line)}</b><small>${SHOWN_FIELDS.flatMap(field => {
    const value = values[field];
    return value ? [`${textOf(words.fields, field)} ${formats[field]?.(value) ?? value}`] : [];
  }).join(' · ')}</small></div></li>`)}</ul>` : html`<p class="hot">${words.nothingUsable}</p>`);

/** The first rows, and the others on demand. @param {{line: number, reason: string, text?: string}[]} rows @param {number} count of all, also those that are not named */
export function rowList(rows, count) {
  const list = (/** @type {typeof rows} */ some) => html`<ul class="list">${some.map(row => html`
    <li><div class="grow">${words.lineIs(row.line, textOf(words.reasons, row.reason))}${row.text ? html`<small>${row.text}</small>` : nothing}</div></li>`)}</ul>`;
  return html`${list(rows.slice(0, FIRST))}${rows.length > FIRST ? html`<details><summary>${words.moreRows(rows.length - FIRST)}</summary>${list(rows.slice(FIRST))}
    ${count > rows.length ? html`<p class="soft">${words.notListed(count - rows.length)}</p>` : nothing}</details>` : nothing}`;
}

/** @param {Draft} draft @param {Reading} reading */
function choices(draft, reading) {
  const fields = draft.fields();
  /** @type {[string, string][]} */
  const options = reading.fields.map(field => [field, textOf(words.fields, field)]);
  return html`<details .open=${live(draft.showsColumns)} @toggle=${(/** @type {Event & {target: HTMLDetailsElement}} */ event) => { draft.showsColumns = event.target.open; }}><summary>${words.adjust}</summary><div class="stack">
    <div class="pair">${reading.columns.map((column, index) => (column.heading || column.example
    ? select(columnName(column, index), [['', words.ignore], ...options], fields[index] ?? '', draft, field => draft.assign(index, field), column.example || '–')
    : nothing))}</div>
    <div class="pair">${select(words.numbers, [['point', '1,234.56'], ['comma', '1.234,56']], draft.choices.decimalMark ?? reading.decimalMark, draft, decimalMark => draft.choose({ decimalMark }))}
      ${reading.encoding ? select(words.encoding, reading.encodings.map(name => [name, name]), draft.choices.encoding ?? reading.encoding, draft, encoding => draft.choose({ encoding })) : nothing}</div></div></details>`;
}

/** @param {Draft} draft @param {Formats} [formats] */
export function preview(draft, formats = {}) {
  const { reading } = draft;
  if (!reading) return nothing;
  const ignored = reading.columns.flatMap((column, index) => (!column.field && (column.heading || column.example) ? [columnName(column, index)] : []));
  return html`${draft.trial || draft.isReading ? html`${samples(reading, formats)}
      ${ignored.length ? html`<p class="soft">${words.ignored(ignored)}</p>` : nothing}
      ${reading.skippedCount ? html`<p class="hot">${words.skipped(reading.skippedCount)}</p>${rowList(reading.skippedRows, reading.skippedCount)}` : nothing}` : nothing}
    ${choices(draft, reading)}`;
}

/** What the draft is doing, or why it failed. @param {Draft} draft */
export const progress = draft => html`
  ${draft.isReading || draft.isImporting ? html`<p role="status">${words.reading(draft.file?.name ?? '')}</p>` : nothing}
  <p class="wrong" role="alert">${draft.message ? html`${icon('warn')}${draft.message}` : nothing}</p>`;
