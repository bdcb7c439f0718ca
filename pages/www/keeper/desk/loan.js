/// The walk-in loan: the scanned tools, a name and one tap. The service previews due times, warnings and the price.
import { WallClock } from '../../resident/borrow/times.js';
import { requestJson, requestWithRetry } from '../../shared/api.js';
import { connection } from '../../shared/connection.js';
import { formatEnd } from '../../shared/end-time.js';
import { addDays, commonTexts, errorMessage, formatMoney } from '../../shared/i18n.js';
import { pageOf } from '../../shared/lists.js';
import { nameOf } from '../../shared/names.js';
import { polledByKey } from '../../shared/polling.js';
import { html, icon, live, nothing, repeat, showToast } from '../../shared/render.js';
import { resourceIllustration } from '../../shared/resource-picture.js';
import { loadStyles } from '../../shared/styles.js';
import { refusalText } from '../../shared/refusal.js';
import { isRunning, runAction } from '../actions.js';
import { bookingsByUnit, facilityState, refresh, resourceName, today } from '../facility.js';
import { addToLoan, changeDraft, discardDraft, draft } from './draft.js';
import { borrowerSummary, borrowersPath, settledText } from './people.js';
import { isLendable, isTool, normalizeText, unitWithLabel } from './shelf.js';
import { texts } from './texts.js';

await loadStyles(new URL('desk.css', import.meta.url));

/** @typedef {import('../../types.js').Borrower} Borrower */
/** @typedef {import('../../types.js').DeskLoanPreview} Preview */
/** @typedef {Event & {target: HTMLInputElement}} InputEvent */

const SUGGESTED_BORROWERS = 4;
const SUGGESTED_TOOLS = 8;

/** Counts the loans, so that a new one reuses no response. */
let loanNumber = 0;
const afterLoanNumber = (/** @type {string} */ key) => key.slice(key.indexOf(' ') + 1);
const previews = polledByKey(
  key => requestJson('POST', `/v1/facilities/${facilityState.id}/loan-previews`, { body: afterLoanNumber(key) }),
  60,
);
const searches = polledByKey(
  key => requestJson('GET', pageOf(borrowersPath(afterLoanNumber(key)), SUGGESTED_BORROWERS)),
  60,
);
const settledName = settledText();

/** The request without a new borrower, whose details do not change the preview. */
function loanRequest() {
  const { units, borrower, startedOn, dueOn, dueTime, isFree } = draft;
  const end =
    dueOn && dueTime
      ? new Date(new WallClock(facilityState.profile?.zone ?? 'UTC').at(dueOn, dueTime)).toISOString()
      : undefined;
  return {
    units: units.map(unit => ({ end, ...unit })),
    residentId: borrower?.residentId,
    startedOn: startedOn || undefined,
    dueOn: dueOn || undefined,
    free: isFree || undefined,
  };
}

const currentPreview = () => previews(`${loanNumber} ${JSON.stringify(loanRequest())}`);

/** @returns {Borrower[]} */
function suggestedBorrowers() {
  const search = settledName(draft.name.trim());
  return (search && searches(`${loanNumber} ${search}`).value?.items) || [];
}

function close() {
  loanNumber++;
  discardDraft();
  /** @type {HTMLElement | null} */ (document.querySelector('.find input'))?.focus();
}

/** @param {Preview} preview */
const cashOf = ({ fee, deposit }) => ({ ...fee, amount: fee.amount + deposit.amount });

/** @param {Preview} preview */
const checkOut = preview =>
  runAction(
    'loan',
    async () => {
      const { borrower } = await requestWithRetry('POST', `/v1/facilities/${facilityState.id}/loans`, {
        ...loanRequest(),
        borrower: draft.borrower ? undefined : { name: draft.name.trim(), phone: draft.phone.trim() || undefined },
        costsAtMost: cashOf(preview),
      });
      close();
      showToast(texts.lent(borrower.name));
      refresh().catch(() => {});
    },
    failure => {
      draft.error = errorMessage(failure);
      currentPreview().reload();
    },
  );

/**
 * A scanner ends with Enter, which must not lend anything. It adds a tool's label, or chooses a member by their number.
 * @param {KeyboardEvent & InputEvent} event
 */
async function readScan(event) {
  if (event.key !== 'Enter' || event.isComposing) return;
  event.preventDefault();
  const { name: field, value } = event.target;
  if (field !== 'name' || !value.trim()) return;
  const unit = unitWithLabel(value);
  /** @type {{items: Borrower[]}} */
  const { items } = await requestJson('GET', pageOf(borrowersPath(value.trim()))).catch(() => ({ items: [] }));
  const member = items.find(each => normalizeText(each.number ?? '') === normalizeText(value));
  const rest = draft.name.startsWith(value) ? draft.name.slice(value.length) : draft.name;
  if (member) changeDraft({ borrower: member, name: '' });
  else if (unit && isLendable(unit)) {
    draft.name = rest;
    addToLoan(unit.unitId);
  }
}

/**
 * @param {string} unitId
 * @param {Preview['units'][number]} [planned]
 */
function unitRow(unitId, planned) {
  const unit = facilityState.units.get(unitId);
  const tool = unit && facilityState.resources.get(unit.resourceId);
  if (!unit || !tool) return nothing;
  /** @type {Record<string, string>} */
  const warnings = texts.warnings;
  const { end, refusal, latestEnd } = planned ?? {};
  const lendEarlier = () =>
    changeDraft({ units: draft.units.map(each => (each.unitId === unitId ? { unitId, end: latestEnd } : each)) });
  const remove = () =>
    draft.units.length > 1 ? changeDraft({ units: draft.units.filter(each => each.unitId !== unitId) }) : close();
  return html`<li>
    ${resourceIllustration(tool)}<span class="grow"
      ><b>${nameOf(tool)}</b
      ><small class="line"
        ><span class="unit-label">${unit.code}</span> ${end && !refusal ? texts.due(formatEnd(end)) : ''}</small
      >${planned?.warnings.map(code => html`<small class="line hot">${warnings[code] ?? code}</small>`)}${
        refusal ? html`<small class="line hot" role="alert">${refusalText(refusal)}</small>` : nothing
      }${latestEnd ? html`<button type="button" @click=${lendEarlier}>${texts.dueEarlier(formatEnd(latestEnd))}</button>` : nothing}</span
    ><button type="button" class="plain square" aria-label=${texts.remove(nameOf(tool))} @click=${remove}>
      ${icon('close')}
    </button>
  </li>`;
}

/** @param {Borrower} borrower */
const suggestion = borrower =>
  html`<button type="button" class="known" @click=${() => changeDraft({ borrower })}>
    ${borrowerSummary(borrower)}
  </button>`;

function borrowerPart() {
  const { borrower } = draft;
  if (borrower)
    return html`<div class="title">
        <h3>${texts.borrower}</h3>
        <button type="button" class="plain" @click=${() => changeDraft({ borrower: undefined, wantsFocus: true })}>
          ${texts.change}
        </button>
      </div>
      <p class="row">${borrowerSummary(borrower)}</p>`;
  if (draft.wantsFocus) {
    draft.wantsFocus = false;
    queueMicrotask(() => /** @type {HTMLElement | null} */ (document.querySelector('.loan [name=name]'))?.focus());
  }
  const known = suggestedBorrowers();
  return html`<h3>${texts.borrower}</h3>
    <div class="pair">
      <label class="field"
        >${texts.nameOrNumber}<input
          name="name"
          required
          maxlength="120"
          pattern=".*\\S.*"
          autocomplete="off"
          .value=${live(draft.name)}
          @input=${(/** @type {InputEvent} */ { target }) => changeDraft({ name: target.value })}
          @keydown=${readScan}
      /></label>
      <label class="field"
        >${texts.phone}<input
          name="phone"
          type="tel"
          maxlength="40"
          autocomplete="off"
          .value=${live(draft.phone)}
          @input=${(/** @type {InputEvent} */ { target }) => changeDraft({ phone: target.value })}
          @keydown=${readScan}
      /></label>
    </div>
    ${
      known.length
        ? html`<div class="stack" role="group" aria-label=${texts.known}>
            <small>${texts.known}</small>${known.map(suggestion)}
          </div>`
        : html`<small>${texts.noAccount}</small>`
    }`;
}

/**
 * Changes the dates, and drops the earlier due times that were chosen for the former ones.
 * @param {Partial<typeof draft>} change
 */
const changeDates = change => changeDraft({ ...change, units: draft.units.map(({ unitId }) => ({ unitId })) });

/**
 * @param {string} label
 * @param {'startedOn' | 'dueOn'} name
 */
const dateField = (label, name) =>
  html`<label class="field"
    >${label}<input
      type="date"
      required
      max=${name === 'startedOn' ? today() : nothing}
      .value=${draft[name]}
      @change=${(/** @type {InputEvent} */ { target }) => /^2\d{3}-/.test(target.value) && changeDates({ [name]: target.value })}
  /></label>`;

function duePart() {
  const { startedOn, dueOn, dueTime } = draft;
  const isOther = Boolean(dueOn) && dueOn !== today();
  /** @type {[string, boolean, string][]} */
  const choices = [
    [texts.usual, !dueOn, ''],
    [commonTexts.today, dueOn === today(), today()],
    [texts.otherDay, isOther, addDays(today(), 1)],
  ];
  return html`<div class="title">
      <h3>${texts.dueBack}</h3>
      <button
        type="button"
        class="plain"
        @click=${() => changeDates({ startedOn: startedOn ? '' : addDays(today(), -1) })}
      >
        ${startedOn ? texts.beginsNow : texts.beganEarlier}
      </button>
    </div>
    ${startedOn ? dateField(texts.firstDay, 'startedOn') : nothing}
    <div class="row wrap" role="radiogroup" aria-label=${texts.dueBack}>
      ${choices.map(([label, isChosen, day]) => html`<label class="pick"><input type="radio" name="due" .checked=${live(isChosen)} @change=${() => changeDates({ dueOn: day, dueTime: '' })} /><span>${label}</span></label>`)}
    </div>
    ${
      dueOn
        ? html`<div class="pair">
            ${dateField(texts.dueDay, 'dueOn')}<label class="field"
              >${texts.dueTime}<input
                type="time"
                .value=${live(dueTime)}
                @change=${(/** @type {InputEvent} */ { target }) => changeDates({ dueTime: target.value })}
            /></label>
          </div>`
        : nothing
    }`;
}

export function loanCard() {
  const { value, error } = currentPreview();
  /** @type {Preview | null} */
  const preview = value;
  const cash = preview && cashOf(preview);
  const isReady = preview?.units.every(unit => !unit.refusal) && connection.isUp && !isRunning('loan');
  /** @param {SubmitEvent} event */
  const submit = event => {
    event.preventDefault();
    if (preview && isReady) checkOut(preview);
  };
  return html`<form class="card loan" aria-labelledby="new-loan" @submit=${submit}>
    <div class="title">
      <h2 id="new-loan">${texts.newLoan}</h2>
      <button type="button" class="plain" @click=${close}>${commonTexts.leaveIt}</button>
    </div>
    <ul class="list">
      ${repeat(
        draft.units,
        each => each.unitId,
        ({ unitId }, at) => unitRow(unitId, preview?.units[at]),
      )}
    </ul>
    <div class="loan-part">${borrowerPart()}</div>
    <div class="loan-part">${duePart()}</div>
    ${
      cash?.amount || draft.isFree
        ? html`<label class="tick"
            ><input
              type="checkbox"
              .checked=${live(draft.isFree)}
              @change=${(/** @type {InputEvent} */ { target }) => changeDraft({ isFree: target.checked })}
            /><span>${texts.waive}</span></label
          >`
        : nothing
    }
    ${preview?.deposit.amount ? html`<small>${texts.withDeposit(formatMoney(preview.deposit))}</small>` : nothing}
    <p class="wrong" role="alert">${draft.error || (error ? errorMessage(error) : '')}</p>
    <button class="go big" ?disabled=${!isReady}>
      <span class="grow">${isRunning('loan') ? commonTexts.sending : texts.checkOut(draft.units.length)}</span
      ><span class="loan-price">${!cash ? '' : cash.amount ? texts.cash(formatMoney(cash)) : texts.noPrice}</span>
    </button>
  </form>`;
}

/**
 * Lists the units on the shelf whose label or tool matches a search.
 * @param {string} query normalised
 * @param {() => void} onChosen
 */
export function shelfPart(query, onChosen) {
  const out = bookingsByUnit();
  const words = query.split(/\s+/);
  const units = [...facilityState.resources.values()]
    .filter(tool => isTool(tool) && !tool.retired)
    .flatMap(tool =>
      tool.units.filter(
        unit =>
          !unit.retired &&
          unit.condition !== 'damaged' &&
          !out.has(unit.unitId) &&
          !draft.units.some(each => each.unitId === unit.unitId) &&
          words.every(word => normalizeText(`${tool.name} ${tool.secondName ?? ''} ${unit.code}`).includes(word)),
      ),
    );
  /** @param {string} unitId */
  const choose = unitId => {
    onChosen();
    addToLoan(unitId);
  };
  return units.length
    ? html`<section class="stack" aria-labelledby="shelf">
        <h2 id="shelf">${texts.onShelf}</h2>
        <ul class="card list">
          ${units.slice(0, SUGGESTED_TOOLS).map(
            unit =>
              html`<li>
                <span class="grow"
                  ><b>${resourceName(unit.resourceId)}</b> <span class="unit-label">${unit.code}</span></span
                ><button @click=${() => choose(unit.unitId)}>${texts.lend}</button>
              </li>`,
          )}
        </ul>
        ${units.length > SUGGESTED_TOOLS ? html`<small>${commonTexts.moreChoices(units.length - SUGGESTED_TOOLS)}</small>` : nothing}
      </section>`
    : nothing;
}
