/// The walk-in loan: the scanned tools, a name and one tap. The service previews due times, warnings and the price.
import { WallClock } from '../../resident/borrow/times.js';
import { ApiError, requestJson, requestWithRetry } from '../../shared/api.js';
import { connection } from '../../shared/connection.js';
import { formatEnd } from '../../shared/end-time.js';
import { UserError, addDays, commonTexts, errorMessage, formatMoney } from '../../shared/i18n.js';
import { pageOf } from '../../shared/lists.js';
import { nameOf } from '../../shared/names.js';
import { polledByKey } from '../../shared/polling.js';
import { html, icon, live, nothing, repeat, showToast } from '../../shared/render.js';
import { resourceIllustration } from '../../shared/resource-picture.js';
import { loadStyles } from '../../shared/styles.js';
import { refusalText } from '../../shared/refusal.js';
import { isRunning, runAction } from '../actions.js';
import { facilityState, refreshUnits, resourceName, today } from '../facility.js';
import { beginHandOut } from '../hand-out.js';
import { holderLink } from '../holder.js';
import { texts as keeperTexts } from '../texts.js';
import { spanText } from '../times.js';
import { addToLoan, changeDraft, discardDraft, draft } from './draft.js';
import { hasLetters, identify } from './identify.js';
import { borrowerSummary, borrowersPath, settledText } from './people.js';
import { isLendable, normalizeText, unitsMatching, unitWithLabel } from './shelf.js';
import { texts } from './texts.js';

await loadStyles(new URL('desk.css', import.meta.url));

/** @typedef {import('../../types.js').Booking} Booking */
/** @typedef {import('../../types.js').Unit} Unit */
/** @typedef {import('../../types.js').Borrower} Borrower */
/** @typedef {import('../../types.js').DeskLoanPreview} Preview */
/** @typedef {Event & {target: HTMLInputElement}} InputEvent */

const SUGGESTED_BORROWERS = 4;
const SUGGESTED_TOOLS = 8;

/** Counts the loans, so that a new one reuses no response. */
let loanNumber = 0;
const afterLoanNumber = (/** @type {string} */ key) => key.slice(key.indexOf(' ') + 1);
/** @type {(body: unknown) => Promise<Preview>} */
const readPreview = body => requestJson('POST', `/v1/facilities/${facilityState.id}/loan-previews`, { body });
/** @type {(text: string) => Promise<Borrower[]>} */
const findBorrowers = async text =>
  text ? (await requestJson('GET', pageOf(borrowersPath(text), SUGGESTED_BORROWERS))).items : [];
const previews = polledByKey(key => readPreview(afterLoanNumber(key)), 60);
const searches = polledByKey(key => findBorrowers(afterLoanNumber(key)), 60);
const settledName = settledText();
const settledPhone = settledText();

/** The request has a new borrower's name only if it changes the preview, so that typing does not delay the loan. */
function loanRequest() {
  const { units, borrower, startedOn, dueOn, dueTime, isFree, isBesidesReservation } = draft;
  const name = draft.name.trim();
  const end =
    dueOn && dueTime
      ? new Date(new WallClock(facilityState.profile?.zone ?? 'UTC').at(dueOn, dueTime)).toISOString()
      : undefined;
  return {
    units: units.map(unit => ({ end, ...unit })),
    residentId: borrower?.residentId,
    borrower: !borrower && name && name === draft.reservedName ? { name } : undefined,
    startedOn: startedOn || undefined,
    dueOn: dueOn || undefined,
    free: isFree || undefined,
    besidesReservation: isBesidesReservation || undefined,
  };
}

const currentPreview = () => previews(`${loanNumber} ${JSON.stringify(loanRequest())}`);

/** Returns the search results for the typed name and for the typed phone number. */
const typedMatches = () =>
  [settledName(draft.name.trim()), settledPhone(draft.phone.trim())].map(
    text => (text && searches(`${loanNumber} ${text}`).value) || [],
  );

/** @returns {Borrower[]} */
const suggestedBorrowers = () => [
  ...new Map(
    typedMatches()
      .reverse()
      .flat()
      .map(each => [each.residentId, each]),
  ).values(),
];

/**
 * The booking that needs a unit may be the borrower's own. Returns the preview for the typed person if that is so.
 * @param {Preview | null} preview
 */
function withOwnReservation(preview) {
  const name = settledName(draft.name.trim());
  if (draft.borrower || !name || !preview?.units.some(unit => unit.refusal === 'unit_needed')) return preview;
  const [byName = [], byPhone = []] = typedMatches();
  const residentId = identify(name, byName, byPhone)?.residentId;
  const request = { ...loanRequest(), residentId, borrower: residentId ? undefined : { name } };
  const { value } = previews(`${loanNumber} ${JSON.stringify(request)}`);
  return value?.units.some(unit => unit.reservation) ? value : preview;
}

function close() {
  loanNumber++;
  discardDraft();
  /** @type {HTMLElement | null} */ (document.querySelector('.find input'))?.focus();
}

/** @param {Preview} preview */
const cashOf = ({ fee, deposit }) => ({ ...fee, amount: fee.amount + deposit.amount });

/** @param {Preview} preview */
const termsOf = preview =>
  JSON.stringify([cashOf(preview).amount, preview.units.map(unit => [unit.refusal, unit.warnings])]);

/**
 * Chooses the borrower whom a typed member number or phone number identifies.
 * @param {Preview} shown
 * @returns {Promise<boolean>} false if that borrower's price or warnings differ, so that the keeper must look again
 */
async function chooseByNumber(shown) {
  const [name, phone] = [draft.name.trim(), draft.phone.trim()];
  if (draft.borrower || draft.isNewBorrower || !(phone || /\p{N}/u.test(name))) return true;
  const [byName, byPhone] = await Promise.all([findBorrowers(name), findBorrowers(phone)]);
  const borrower = identify(name, byName, byPhone);
  if (!borrower && !hasLetters(name)) throw new UserError(texts.numberUnknown);
  if (!borrower) return true;
  changeDraft({ borrower });
  return termsOf(await readPreview(loanRequest())) === termsOf(shown);
}

/** @param {Preview} preview */
const checkOut = preview =>
  runAction(
    'loan',
    async () => {
      if (!(await chooseByNumber(preview))) return;
      const { borrower } = await requestWithRetry('POST', `/v1/facilities/${facilityState.id}/loans`, {
        ...loanRequest(),
        borrower: draft.borrower ? undefined : { name: draft.name.trim(), phone: draft.phone.trim() || undefined },
        newBorrower: (!draft.borrower && draft.isNewBorrower) || undefined,
        costsAtMost: cashOf(preview),
      });
      await refreshUnits();
      close();
      showToast(texts.lent(borrower.name));
    },
    failure => {
      draft.error = errorMessage(failure);
      draft.isSimilar ||= failure instanceof ApiError && failure.code === 'borrower_exists';
      if (failure instanceof ApiError && failure.code === 'reserved_already') draft.reservedName = draft.name.trim();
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

/** @param {Booking} reservation */
function reservationPart(reservation) {
  function handOut() {
    const taken = beginHandOut(
      reservation,
      draft.units.map(each => each.unitId),
    );
    const units = draft.units.filter(each => !taken.includes(each.unitId));
    loanNumber++;
    if (units.length) changeDraft({ units });
    else discardDraft();
  }
  return html`<small class="line">${spanText(reservation)}</small
    ><span class="row wrap"
      ><button type="button" class="go" @click=${handOut}>${texts.handOutReservation}</button
      ><button type="button" @click=${() => changeDraft({ isBesidesReservation: true })}>
        ${texts.lendBesides}
      </button></span
    >`;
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
  const { end, refusal, latestEnd, reservation } = planned ?? {};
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
      }${reservation ? reservationPart(reservation) : nothing}${latestEnd ? html`<button type="button" @click=${lendEarlier}>${texts.dueEarlier(formatEnd(latestEnd))}</button>` : nothing}</span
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
        <button
          type="button"
          class="plain"
          @click=${() => changeDraft({ borrower: undefined, isBesidesReservation: false, wantsFocus: true })}
        >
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
          @input=${(/** @type {InputEvent} */ { target }) => changeDraft({ name: target.value, isSimilar: false, isNewBorrower: false })}
          @keydown=${readScan}
      /></label>
      <label class="field"
        >${texts.phone}<input
          name="phone"
          type="tel"
          maxlength="40"
          autocomplete="off"
          .value=${live(draft.phone)}
          @input=${(/** @type {InputEvent} */ { target }) => changeDraft({ phone: target.value, isSimilar: false, isNewBorrower: false })}
          @keydown=${readScan}
      /></label>
    </div>
    ${
      known.length
        ? html`<div class="stack" role="group" aria-label=${texts.known}>
            <small>${texts.known}</small>${known.map(suggestion)}
          </div>`
        : html`<small>${texts.noAccount}</small>`
    }${known.length || draft.isSimilar ? html`<label class="tick"><input type="checkbox" .checked=${live(draft.isNewBorrower)} @change=${(/** @type {InputEvent} */ { target }) => changeDraft({ isNewBorrower: target.checked })} /><span>${texts.otherPerson}</span></label>` : nothing}`;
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
  const preview = withOwnReservation(value);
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
      ><span class="loan-price"
        >${!cash || preview?.units.some(unit => unit.refusal) ? '' : cash.amount ? texts.cash(formatMoney(cash)) : texts.noPrice}</span
      >
    </button>
  </form>`;
}

/**
 * Lists the units that are not on the shelf, unless the page lists their loan.
 * @param {Unit[]} found
 * @param {Booking[]} listed
 */
function awayPart(found, listed) {
  const listedIds = new Set(listed.map(booking => booking.bookingId));
  const units = found.filter(unit => unit.status !== 'on_shelf' && !listedIds.has(unit.holder?.bookingId ?? ''));
  /** @type {Record<string, string>} */
  const states = { damaged: keeperTexts.conditions.damaged, lost: keeperTexts.isLost, retired: keeperTexts.takenAway };
  return unitList('away', texts.notOnShelf, units, unit => (unit.holder ? holderLink(unit) : states[unit.status]));
}

/**
 * Lists the units whose label or tool matches a search.
 * @param {string} query normalised
 * @param {() => void} onChosen
 * @param {Booking[]} listed the bookings that the search has found
 */
export function shelfPart(query, onChosen, listed) {
  const found = unitsMatching(query);
  const units = found.filter(
    unit => unit.status === 'on_shelf' && !draft.units.some(each => each.unitId === unit.unitId),
  );
  /** @param {string} unitId */
  const choose = unitId => {
    onChosen();
    addToLoan(unitId);
  };
  const lendButton = (/** @type {Unit} */ { unitId }) =>
    html`<button @click=${() => choose(unitId)}>${texts.lend}</button>`;
  return html`${unitList('shelf', texts.onShelf, units, lendButton)}${awayPart(found, listed)}`;
}

/**
 * @param {string} id
 * @param {string} title
 * @param {Unit[]} units
 * @param {(unit: Unit) => unknown} end of a row
 */
const unitList = (id, title, units, end) =>
  units.length
    ? html`<section class="stack" aria-labelledby=${id}>
        <h2 id=${id}>${title}</h2>
        <ul class="card list">
          ${units.slice(0, SUGGESTED_TOOLS).map(
            unit =>
              html`<li>
                <span class="grow"
                  ><b>${resourceName(unit.resourceId)}</b> <span class="unit-label">${unit.code}</span></span
                >${end(unit)}
              </li>`,
          )}
        </ul>
        ${units.length > SUGGESTED_TOOLS ? html`<small>${commonTexts.moreChoices(units.length - SUGGESTED_TOOLS)}</small>` : nothing}
      </section>`
    : nothing;
