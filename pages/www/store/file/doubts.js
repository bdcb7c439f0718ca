/// Asks about the rows that look wrong. The safe answer is ticked, and the store unticks the rows that are right.
import { html, live, nothing, redraw } from '../../shared/render.js';
import { answeredLicence } from './categories.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').ItemImport} ItemImport */
/** @typedef {NonNullable<NonNullable<ItemImport['changes']>['doubts']>[number]} Doubt */
/** @typedef {keyof typeof texts.doubts} Group */

const MAX_SHOWN = 8;

/**
 * The rows that the store has unticked. They outlast a new dry run of the same file.
 * @type {Set<string>}
 */
const confirmed = new Set();

export const forgetDoubts = () => confirmed.clear();

/** @param {Doubt} doubt */
const holdsBack = ({ reason }) => reason !== 'restricted_name';
/** @param {Doubt} doubt */
const groupOf = doubt => (holdsBack(doubt) ? doubt.reason : doubt.licence);
/** @param {Doubt} doubt */
const keyOf = doubt => `${doubt.line} ${groupOf(doubt)}`;
/** @param {ItemImport} dryRun */
const confirmedOf = dryRun => (dryRun.changes?.doubts ?? []).filter(doubt => confirmed.has(keyOf(doubt)));

/**
 * Returns the answers as a part of the import's query.
 * @param {ItemImport | null} dryRun
 */
export function reviewQuery(dryRun) {
  const lines = dryRun ? confirmedOf(dryRun).map(({ line }) => line) : [];
  return dryRun?.changes?.doubtCount ? `&review=true${lines.length ? `&confirmedLines=${lines.join(',')}` : ''}` : '';
}

/**
 * The number of rows that the import will take.
 * @param {ItemImport} dryRun
 */
export const takenCount = dryRun =>
  dryRun.accepted - (dryRun.changes?.heldBack ?? 0) + confirmedOf(dryRun).filter(holdsBack).length;

/** @param {Doubt} doubt */
function doubtField(doubt) {
  const toggle = () => {
    if (!confirmed.delete(keyOf(doubt))) confirmed.add(keyOf(doubt));
    redraw();
  };
  return html`<label class="tick"
    ><input type="checkbox" .checked=${live(!confirmed.has(keyOf(doubt)))} @change=${toggle} /><span class="grow"
      >${doubt.name}</span
    ></label
  >`;
}

/**
 * @param {Group} group
 * @param {Doubt[]} doubts
 */
const groupPart = (group, doubts) =>
  doubts.length
    ? html`<fieldset>
        <legend class="hot">${texts.doubts[group]}</legend>
        ${doubts.slice(0, MAX_SHOWN).map(doubtField)}
        ${
          doubts.length > MAX_SHOWN
            ? html`<details>
                <summary>${texts.moreDoubts(doubts.length - MAX_SHOWN)}</summary>
                ${doubts.slice(MAX_SHOWN).map(doubtField)}
              </details>`
            : nothing
        }
      </fieldset>`
    : nothing;

/** @param {ItemImport} dryRun */
export function doubtQuestions({ changes }) {
  const { doubts = [], doubtCount = 0 } = changes ?? {};
  const open = doubts.filter(doubt => holdsBack(doubt) || answeredLicence(doubt.category ?? '') !== doubt.licence);
  const groups = /** @type {Group[]} */ (Object.keys(texts.doubts));
  return open.length || doubtCount > doubts.length
    ? html`<h3>${texts.pleaseCheck}</h3>
        ${groups.map(group =>
          groupPart(
            group,
            open.filter(doubt => groupOf(doubt) === group),
          ),
        )}
        ${doubtCount > doubts.length ? html`<p class="soft">${texts.unlistedDoubts(doubtCount - doubts.length)}</p>` : nothing}`
    : nothing;
}
