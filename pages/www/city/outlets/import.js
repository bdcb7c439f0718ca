/// Imports an office's register of outlets, after a dry run. Uncertain lines wait for the operator's decision.
import { requestJson, sendRequest } from '../../shared/api.js';
import { navigate, viewLink, urlState } from '../../shared/url-state.js';
import { openFormDialog, isRunning, runAction } from '../../shared/forms.js';
import { html, live, nothing, repeat, showToast } from '../../shared/render.js';
import { polledByKey } from '../../shared/polling.js';
import { kindName } from '../../shared/rules.js';
import { formatTime, localDate, formatDay } from '../../shared/i18n.js';
import { pageOf } from '../../shared/lists.js';
import { dataTable, formatCount, noValue, stateChip } from '../../shared/table/table.js';
import { placeOf, placeInput } from '../place-input.js';
import { importCard } from './file.js';
import { kindField } from './fields.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').OutletImport} OutletImport */
/** @typedef {import('../../types.js').ImportLine} ImportLine */

const VERDICTS = /** @type {const} */ (['review', 'refused', 'taken']);
const MAX_SHOWN = 50;
const MAX_IMPORTS = 5;

/** @param {OutletImport} result */
const counts = result =>
  html`<dl class="bill">
    <div>
      <dt>${texts.added}</dt>
      <dd>${result.added}</dd>
    </div>
    <div>
      <dt>${texts.merged}</dt>
      <dd>${result.merged}</dd>
    </div>
    ${
      result.moved
        ? html`<div>
            <dt>${texts.movedCount}</dt>
            <dd>${result.moved}</dd>
          </div>`
        : nothing
    }
    <div>
      <dt>${texts.unchanged}</dt>
      <dd>${result.unchanged}</dd>
    </div>
    <div>
      <dt>${texts.verdicts.review}</dt>
      <dd>${result.review}</dd>
    </div>
    <div>
      <dt>${texts.verdicts.refused}</dt>
      <dd>${result.refused}</dd>
    </div>
  </dl>`;

/** @param {(file: File) => void} open */
async function readMap(open) {
  const response = await sendRequest('GET', '/v1/map-outlets', {
    accept: 'text/csv, application/problem+json',
    timeoutMs: 60_000,
  });
  const table = await response.text();
  if (table.trim().includes('\n')) open(new globalThis.File([table], 'OpenStreetMap'));
  else showToast(texts.nothingOnMap);
}

const filePart = importCard({
  title: texts.bring,
  name: 'outlets',
  columns: texts.bringMeans,
  otherSource: (/** @type {(file: File) => void} */ open) =>
    html`<button ?disabled=${isRunning('map')} @click=${() => runAction('map', () => readMap(open))}>
      ${texts.fromMap}
    </button>`,
  send: (query, upload) =>
    /** @type {Promise<OutletImport>} */ (
      requestJson(
        'POST',
        `/v1/outlet-imports?${query}&name=${encodeURIComponent([...upload.body.name].slice(0, 120).join(''))}`,
        upload,
      )
    ),
  count: ({ taken, review }) => taken + review,
  changes: dryRun => texts.lineCount(dryRun.lines),
  detail: ({ unreadHours }) => (unreadHours ? texts.unreadHours(unreadHours) : ''),
  settings: (_, shown) => (shown ? counts(shown) : nothing),
  importText: () => texts.takeIn,
});

/** @type {(key: string) => import('../../shared/polling.js').Polled<{items: ImportLine[], nextCursor?: string}>} */
const lines = polledByKey(key => {
  const [id, verdict, cursor] = key.split(' ');
  return requestJson('GET', pageOf(`/v1/outlet-imports/${id}/lines?verdict=${verdict}`, MAX_SHOWN, cursor));
}, 60);

/**
 * Returns the file's category text if the rulebook does not have it.
 * @param {ImportLine} line
 */
const tradeOf = line => (line.reason === 'kind_unknown' && !line.categories.length ? (line.cells.category ?? '') : '');

/** @param {ImportLine} line */
const nameOf = line => line.name ?? Object.values(line.cells)[0] ?? texts.line(line.line);

/**
 * @param {string} id
 * @param {ImportLine} line
 * @param {string} key
 * @param {() => Promise<void>} recount
 * @param {object} decision
 */
const decide = (id, line, key, recount, decision) =>
  runAction(
    `line ${line.line}`,
    async () => {
      await requestJson('POST', `/v1/outlet-imports/${id}/lines/${line.line}/decision`, { body: decision });
      await Promise.all([lines(key).reload(), recount()]);
    },
    texts.isDecided,
  );

/**
 * Creates an outlet from a line, and first asks for its category or place if they are missing.
 * @param {ImportLine} line
 * @param {(decision: object) => Promise<void>} submitDecision
 */
function openNew(line, submitDecision) {
  if (line.point && line.categories.length) return submitDecision({ decision: 'new_outlet' });
  const place = line.point ? null : placeInput();
  const trade = tradeOf(line);
  return openFormDialog({
    title: nameOf(line),
    button: texts.isNew,
    text: () => place?.part() ?? nothing,
    fields: [
      ...(line.categories.length ? [] : [kindField()]),
      ...(trade
        ? [{ name: 'alike', label: texts.allAlike(trade), kind: /** @type {const} */ ('tick'), value: true }]
        : []),
      ...(place?.fields ?? []),
    ],
    run: ({ category, alike, ...at }) =>
      submitDecision({
        decision: 'new_outlet',
        category,
        alike: alike === 'yes',
        point: line.point ? undefined : placeOf(at),
      }),
  });
}

/**
 * @param {string} id
 * @param {string} key
 * @param {() => Promise<void>} recount
 */
const lineRow = (id, key, recount) => (/** @type {ImportLine} */ line) => {
  const isBusy = isRunning(`line ${line.line}`);
  const submitDecision = (/** @type {object} */ decision) => decide(id, line, key, recount, decision);
  return html`<li>
    <div class="grow">
      ${
        line.outletId
          ? html`<a href=${viewLink({ id: line.outletId })}><b>${nameOf(line)}</b></a>`
          : html`<b>${nameOf(line)}</b>`
      }<small
        >${texts.line(line.line)}${line.cells.address ? ` · ${line.cells.address}` : ''}${
          line.categories[0] ? ` · ${kindName(line.categories[0])}` : tradeOf(line) && ` · ${tradeOf(line)}`
        }</small
      >
      ${
        line.reason
          ? html`<small class=${line.verdict === 'taken' ? '' : 'hot'}
              >${/** @type {Record<string, string>} */ (texts.reasons)[line.reason] ?? line.reason}</small
            >`
          : nothing
      }
    </div>
    ${
      line.verdict !== 'review'
        ? nothing
        : html`<div class="row wrap">
            ${
              line.reason === 'maybe_moved'
                ? line.candidates.map(
                    each =>
                      html`<button
                        ?disabled=${isBusy}
                        @click=${() => submitDecision({ decision: 'same_as', outletId: each.outletId, move: true })}
                      >
                        ${texts.moveHere(each.name, each.distanceMetres)}
                      </button>`,
                  )
                : nothing
            }
            ${line.candidates.map(
              each =>
                html`<button
                  ?disabled=${isBusy}
                  @click=${() => submitDecision({ decision: 'same_as', outletId: each.outletId })}
                >
                  ${texts.isSame(each.name, each.distanceMetres)}
                </button>`,
            )}
            <button ?disabled=${isBusy} @click=${() => openNew(line, submitDecision)}>${texts.isNew}</button>
            <button class="plain" ?disabled=${isBusy} @click=${() => submitDecision({ decision: 'refuse' })}>
              ${texts.leaveOut}
            </button>
            ${
              tradeOf(line)
                ? html`<button
                    class="plain"
                    ?disabled=${isBusy}
                    @click=${() => submitDecision({ decision: 'refuse', alike: true })}
                  >
                    ${texts.leaveAllOut(tradeOf(line))}
                  </button>`
                : nothing
            }
          </div>`
    }
  </li>`;
};

/**
 * @param {OutletImport} result
 * @param {() => Promise<void>} recount
 */
function linesPart(result, recount) {
  const verdict = VERDICTS.find(each => each === urlState().verdict) ?? 'review';
  const key = `${result.importId} ${verdict} ${urlState().after ?? ''}`;
  const source = lines(key);
  const next = source.value?.nextCursor;
  return html`<h2>
      ${result.name ?? texts.register}<small
        >${texts.readAt(result.lines, formatDay(localDate(result.importedAt)), formatTime(result.importedAt))}</small
      >
    </h2>
    <fieldset class="row wrap">
      <legend class="sr">${texts.whatToSee}</legend>
      ${VERDICTS.map(
        each =>
          html` <label class="pick"
            ><input
              type="radio"
              name="verdict"
              .checked=${live(verdict === each)}
              @change=${() => navigate(viewLink({ verdict: each, after: '' }), true)}
            /><span>${texts.verdicts[each]} ${result[each]}</span></label
          >`,
      )}
    </fieldset>
    ${
      source.value?.items.length
        ? html`<ul class="card list plans lines">
            ${repeat(source.value.items, line => line.line, lineRow(result.importId, key, recount))}
          </ul>`
        : source.value
          ? html`<p class="soft">${texts.noLines}</p>`
          : nothing
    }
    ${next ? html`<a class="button" href=${viewLink({ after: next })}>${texts.nextLines}</a>` : nothing}`;
}

/**
 * Lists the imports with their results.
 * @param {OutletImport[]} imports
 * @param {OutletImport} result the import whose result is shown
 */
const importsPart = (imports, result) =>
  dataTable({
    label: texts.imports,
    title: texts.imports,
    aside:
      imports.length > MAX_IMPORTS && !urlState().all
        ? html`<a href=${viewLink({ all: 'yes' })}>${texts.more(imports.length - MAX_IMPORTS)}</a>`
        : nothing,
    isPlain: true,
    rows: imports.slice(0, urlState().all ? undefined : MAX_IMPORTS),
    key: each => each.importId,
    href: each => viewLink({ import: each.importId, verdict: '', after: '' }),
    rowClass: each => (each === result ? 'picked' : ''),
    columns: [
      {
        label: texts.register,
        cell: each =>
          html`<span class="cut">${each.name ?? texts.register}</span
            ><small
              >${texts.readAt(each.lines, formatDay(localDate(each.importedAt)), formatTime(each.importedAt))}</small
            >`,
      },
      { label: texts.added, isNumber: true, cell: each => formatCount(each.added) },
      { label: texts.merged, isNumber: true, cell: each => formatCount(each.merged) },
      { label: texts.unchanged, isNumber: true, cell: each => formatCount(each.unchanged) },
      {
        label: texts.verdicts.review,
        isNumber: true,
        cell: each => (each.review ? stateChip(formatCount(each.review), 'hot') : noValue),
      },
    ],
  });

/**
 * @param {OutletImport[]} imports newest first
 * @param {OutletImport | undefined} result the import whose result is shown
 * @param {(result: OutletImport) => void} imported
 * @param {() => Promise<void>} recount
 */
export const importPart = (imports, result, imported, recount) =>
  html`${filePart(imported)}${result ? html`${linesPart(result, recount)}${importsPart(imports, result)}` : nothing}`;
