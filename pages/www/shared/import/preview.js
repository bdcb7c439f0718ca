/// Shows how a file was read, and lets the user correct its columns, encoding and decimal mark.
import { html, icon, live, nothing, redraw } from '../render.js';
import { encodingOptions } from './encodings.js';
import { texts } from './texts.js';

/** @typedef {import('./draft.js').Draft<any>} Draft */
/** @typedef {import('./draft.js').Reading} Reading */
/** @typedef {Record<string, (value: string) => string>} Formats how to show a field's value */

const PREVIEW_ROWS = 5;
/** A sample row shows its fields in this order. */
const SHOWN_FIELDS = [
  'sku',
  'siteNumber',
  'material',
  'fee',
  'kilograms',
  'litres',
  'schedule',
  'sensor',
  'storeNumber',
  'label',
  'quantity',
  'categories',
  'capacity',
  'partOf',
  'hourPrice',
  'dayPrice',
  'bookingPrice',
  'weekendPrice',
  'deposit',
  'loanDays',
  'price',
  'onHand',
  'onSale',
  'unit',
  'category',
  'kind',
  'kinds',
  'people',
  'taxRate',
  'secondName',
  'community',
  'building',
  'communityPeople',
  'area',
  'floorArea',
  'address',
  'secondAddress',
  'alias',
  'district',
  'latitude',
  'longitude',
  'start',
  'due',
  'groups',
  'reference',
  'household',
  'subsidy',
  'first',
  'hours',
  'phone',
  'vehicle',
  'coolBox',
  'residentsOnly',
];

/**
 * @param {Record<string, string>} labels
 * @param {string} key
 */
const textOf = (labels, key) => labels[key] ?? key;

/**
 * @param {Reading['columns'][number]} column
 * @param {number} index
 */
const columnName = (column, index) => column.heading || texts.column(index + 1);

/**
 * @param {string} label
 * @param {[string, string][]} options
 * @param {string} chosen
 * @param {Draft} draft
 * @param {(value: string) => unknown} choose
 * @param {string} [hint]
 */
export const select = (label, options, chosen, draft, choose, hint) =>
  html`<label class="field"
    ><span class="grow">${label}${hint ? html`<small class="soft">${hint}</small>` : nothing}</span>
    <select
      aria-label=${label}
      ?disabled=${draft.isImporting}
      @change=${(/** @type {Event & {target: HTMLSelectElement}} */ event) => choose(event.target.value)}
    >
      ${options.map(
        ([value, text]) => html`<option value=${value} .selected=${live(value === chosen)}>${text}</option>`,
      )}
    </select></label
  >`;

/**
 * @param {Reading} reading
 * @param {Formats} formats
 */
const samples = ({ sampleRows }, formats) =>
  sampleRows.length
    ? html`<ul class="list" aria-label=${texts.samples}>
        ${sampleRows.map(
          ({ line, values }) =>
            html` <li>
              <div class="grow">
                <b>${values.name ?? texts.line(line)}</b
                ><small
                  >${SHOWN_FIELDS.flatMap(field => {
                    const value = values[field];
                    return value
                      ? [
                          `${textOf(texts.fields, field)} ${formats[field]?.(value) ?? (['coolBox', 'residentsOnly'].includes(field) ? textOf(texts.flags, value) : value)}`,
                        ]
                      : [];
                  }).join(' · ')}</small
                >
              </div>
            </li>`,
        )}
      </ul>`
    : html`<p class="hot">${texts.nothingUsable}</p>`;

/**
 * Lists the first rows, and the others on demand.
 * @param {{line: number, reason: string, text?: string}[]} rows
 * @param {number} count the total, including rows that the server did not list
 */
export function rowList(rows, count) {
  const list = (/** @type {typeof rows} */ some) =>
    html`<ul class="list">
      ${some.map(
        row =>
          html` <li>
            <div class="grow">
              ${texts.lineIs(row.line, textOf(texts.reasons, row.reason))}${
                row.text ? html`<small>${row.text}</small>` : nothing
              }
            </div>
          </li>`,
      )}
    </ul>`;
  return html`${list(rows.slice(0, PREVIEW_ROWS))}${
    rows.length > PREVIEW_ROWS
      ? html`<details>
          <summary>${texts.moreRows(rows.length - PREVIEW_ROWS)}</summary>
          ${list(rows.slice(PREVIEW_ROWS))}
          ${count > rows.length ? html`<p class="soft">${texts.notListed(count - rows.length)}</p>` : nothing}
        </details>`
      : nothing
  }`;
}

/**
 * @param {Draft} draft
 * @param {Reading} reading
 */
function choices(draft, reading) {
  const fields = draft.fields();
  /** @type {[string, string][]} */
  const options = reading.fields.map(field => [field, textOf(texts.fields, field)]);
  // The event "toggle" comes too late: a redraw before it would close the section again.
  const toggle = (/** @type {Event} */ event) => {
    event.preventDefault();
    draft.showsColumns = !draft.showsColumns;
    redraw();
  };
  return html`<details .open=${live(draft.showsColumns)}>
    <summary @click=${toggle}>${texts.adjust}</summary>
    <div class="stack">
      <div class="pair">
        ${reading.columns.map((column, index) =>
          column.heading || column.example
            ? select(
                columnName(column, index),
                [['', texts.ignore], ...options],
                fields[index] ?? '',
                draft,
                field => draft.assign(index, field),
                column.example || '–',
              )
            : nothing,
        )}
      </div>
      <div class="pair">
        ${select(
          texts.numbers,
          [
            ['point', '1,234.56'],
            ['comma', '1.234,56'],
          ],
          draft.choices.decimalMark ?? reading.decimalMark,
          draft,
          decimalMark => draft.choose({ decimalMark }),
        )}
        ${
          reading.encoding
            ? select(
                texts.encoding,
                encodingOptions(reading.encodings),
                draft.choices.encoding ?? reading.encoding,
                draft,
                encoding => draft.choose({ encoding }),
              )
            : nothing
        }
      </div>
    </div>
  </details>`;
}

/**
 * @param {Draft} draft
 * @param {Formats} [formats]
 */
export function preview(draft, formats = {}) {
  const { reading } = draft;
  if (!reading) return nothing;
  // The column that names the coordinates' datum is read without being a field.
  const datum = reading.fields.includes('latitude') && /^(datum|crs|坐标系)$/i;
  const ignored = reading.columns.flatMap((column, index) =>
    !column.field && !(datum && datum.test(column.heading ?? '')) && (column.heading || column.example)
      ? [columnName(column, index)]
      : [],
  );
  return html`${
    draft.dryRun || draft.isReading
      ? html`${samples(reading, formats)}
        ${draft.usesEarlierColumns ? html`<p class="soft">${texts.earlierColumns}</p>` : nothing}
        ${ignored.length ? html`<p class="soft">${texts.ignored(ignored)}</p>` : nothing}
        ${
          reading.skippedCount
            ? html`<p class="hot">${texts.skipped(reading.skippedCount)}</p>
                ${rowList(reading.skippedRows, reading.skippedCount)}`
            : nothing
        }`
      : nothing
  }
  ${choices(draft, reading)}`;
}

/**
 * Shows that the file is being read or imported, or why that failed.
 * @param {Draft} draft
 */
export const progress = draft =>
  html` ${
      draft.isReading || draft.isImporting
        ? (draft.job?.view() ?? html`<p role="status">${texts.reading(draft.file?.name ?? '')}</p>`)
        : nothing
    }
    <p class="wrong" role="alert">${draft.message ? html`${icon('warn')}${draft.message}` : nothing}</p>
    ${
      draft.problem === 'encoding_unclear' && !draft.reading
        ? select(
            texts.encoding,
            [['', ''], ...encodingOptions()],
            draft.choices.encoding ?? '',
            draft,
            encoding => encoding && draft.choose({ encoding }),
          )
        : nothing
    }`;
