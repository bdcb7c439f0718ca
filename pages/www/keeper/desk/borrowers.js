/// The facility's own records of people: finding, adding, editing and erasing them.
import { errorMessages, requestWithRetry } from '../../shared/api.js';
import { groupFields, groupNames, tickedGroups } from '../../shared/care/groups.js';
import { dialogView, openFormDialog } from '../../shared/forms.js';
import { commonTexts, errorMessage, formatDay } from '../../shared/i18n.js';
import { allOf, getJson, pageOf, paged } from '../../shared/lists.js';
import { formatPhone } from '../../shared/phone.js';
import { polledByKey } from '../../shared/polling.js';
import { html, icon, live, modal, nothing, redraw, repeat } from '../../shared/render.js';
import { merged } from '../../shared/save-change.js';
import { loadStyles } from '../../shared/styles.js';
import { saveOrAsk } from '../closure.js';
import { bookingLabel, facilityState, refresh } from '../facility.js';
import { importButton, importSheet } from '../import/sheet.js';
import { texts as importTexts } from '../import/texts.js';
import { usedGroups } from '../rules/resource.js';
import { texts as ruleTexts } from '../rules/texts.js';
import { texts as keeperTexts } from '../texts.js';
import { spanText } from '../times.js';
import { borrowerFields, borrowerSummary, borrowersPath, detailsOf, settledText } from './people.js';
import { texts } from './texts.js';

await loadStyles(new URL('desk.css', import.meta.url));

/** @typedef {import('../../types.js').Borrower} Borrower */

const PAGE_SIZE = 50;

let search = '';
const settledSearch = settledText();
/** @type {Borrower | undefined} */
let opened;
/** Counts changes and visits, after each of which the lists load again. */
let version = 0;
addEventListener('hashchange', () => {
  opened = undefined;
  version++;
});

const responses = polledByKey(key => getJson(key.split(' ')[0] ?? ''), 60);
const read = (/** @type {string} */ path) => responses(`${path} ${version}`);

async function reload() {
  version++;
  redraw();
}

/** @param {Borrower} [borrower] */
function open(borrower) {
  opened = borrower;
  redraw();
}

/** @param {import('../../shared/forms.js').FormDialog} dialog */
function ask(dialog) {
  opened = undefined;
  openFormDialog({ successText: commonTexts.saved, ...dialog, run: typed => dialog.run(typed).then(reload) });
}

const add = () =>
  ask({
    title: texts.add,
    text: () => html`<p class="soft">${texts.noAccount}</p>`,
    button: commonTexts.save,
    fields: borrowerFields(),
    run: typed => requestWithRetry('POST', `/v1/facilities/${facilityState.id}/borrowers`, detailsOf(typed)),
  });

/**
 * Applies the keeper's change to a fresh read, because a borrower has no ETag. Throws if that field has changed too.
 * @template T
 * @param {Borrower} seen
 * @param {(borrower: Borrower) => T} part
 * @param {T} wanted
 * @returns {Promise<T>}
 */
async function rebased(seen, part, wanted) {
  /** @type {(text?: string) => Promise<Borrower | undefined>} */
  const find = async text =>
    (await getJson(allOf(borrowersPath(text)))).items.find(
      (/** @type {Borrower} */ each) => each.residentId === seen.residentId,
    );
  const [latest] = await Promise.all([find(seen.name).then(found => found ?? find()), errorMessages.load()]);
  try {
    return merged(part(seen), wanted, part(latest ?? seen));
  } catch (failure) {
    reload();
    throw failure;
  }
}

/** @param {Borrower} borrower */
const shownDetails = ({ name, phone, number, linked }) => ({
  name,
  phone: phone && !linked ? formatPhone(phone) : phone,
  number,
});

/** @param {Borrower} borrower */
const edit = borrower =>
  ask({
    title: borrower.name,
    button: commonTexts.save,
    fields: borrowerFields(borrower),
    async run(typed) {
      const wanted = { ...detailsOf(typed), ...(borrower.linked && { phone: borrower.phone }) };
      const details = await rebased(borrower, shownDetails, wanted);
      await requestWithRetry('PUT', `/v1/facilities/${facilityState.id}/borrowers/${borrower.residentId}`, details);
    },
  });

/** @param {Borrower} borrower */
const editGroups = borrower =>
  ask({
    title: borrower.name,
    button: commonTexts.save,
    successText: undefined,
    fields: groupFields(borrower.groups, usedGroups()),
    run: typed =>
      saveOrAsk(
        async cancelsAtMost =>
          requestWithRetry('PUT', `/v1/facilities/${facilityState.id}/members/${borrower.residentId}`, {
            groups: await rebased(borrower, each => each.groups, tickedGroups(typed)),
            cancelsAtMost,
          }).then(reload),
        ruleTexts.removeMember,
      ),
  });

/** @param {Borrower} borrower */
const erase = ({ residentId, name, upcoming }) =>
  ask({
    title: texts.eraseTitle(name),
    text: () =>
      html`<p>${texts.eraseMeans}</p>
        ${upcoming ? html`<p class="hot">${texts.eraseCancels(upcoming)}</p>` : nothing}`,
    button: texts.erase,
    isDestructive: true,
    successText: texts.erased,
    run: () =>
      requestWithRetry(
        'DELETE',
        `/v1/facilities/${facilityState.id}/borrowers/${residentId}?cancelsAtMost=${upcoming ?? 0}`,
      ),
  });

/** @param {Borrower} borrower */
function openBookings({ residentId, loans, upcoming }) {
  if (!loans && !upcoming) return nothing;
  /** @type {import('../../types.js').Booking[] | undefined} */
  const bookings = read(allOf(`/v1/bookings?facilityId=${facilityState.id}&residentId=${residentId}&open=true`)).value
    ?.items;
  return bookings
    ? html`<ul class="list">
        ${bookings.map(
          booking =>
            html`<li>
              <span class="grow"><b>${bookingLabel(booking)}</b><small class="line">${spanText(booking)}</small></span
              >${facilityState.isOperator ? keeperTexts.states[booking.state] : html`<a href="#/booking/${booking.bookingId}">${keeperTexts.states[booking.state]}</a>`}
            </li>`,
        )}
      </ul>`
    : html`<p class="ghost"></p>`;
}

/** @param {Borrower} borrower */
const borrowerSheet = borrower =>
  modal(
    texts.borrower,
    html`<p class="row">${borrowerSummary(borrower)}</p>
      ${borrower.groups.length ? html`<p class="soft">${groupNames(borrower.groups)}</p>` : nothing}${openBookings(borrower)}
      <div class="pair">
        <button @click=${() => edit(borrower)}>${texts.edit}</button
        ><button @click=${() => editGroups(borrower)}>${texts.groups}</button>
      </div>
      ${borrower.linked ? html`<small>${texts.linkedMeans}</small>` : borrower.loans ? nothing : html`<button @click=${() => erase(borrower)}>${texts.erase}</button>`}`,
    () => open(),
  );

/** @param {Borrower} borrower */
const row = borrower =>
  html`<li>
    <button class="known" @click=${() => open(borrower)}>
      ${borrowerSummary(borrower)}${borrower.linked ? html`<span class="chip">${texts.linked}</span>` : nothing}${icon('go', 'faint')}
    </button>
  </li>`;

function list() {
  const query = settledSearch(search.trim());
  const path = pageOf(borrowersPath(query), PAGE_SIZE);
  const { value, error } = read(path);
  const { items, more } = paged(path, each => read(each).value, texts.more);
  if (!value)
    return error
      ? html`<p class="wrong" role="alert">${errorMessage(error)}</p>`
      : html`<div class="card"><p class="ghost"></p></div>`;
  return items.length
    ? html`<ul class="card list">
          ${repeat(items, each => each.residentId, row)}
        </ul>
        ${more}`
    : html`<div class="card empty">
        ${icon(query ? 'search' : 'people')}
        <p><b>${query ? keeperTexts.nobodyFound : texts.none}</b></p>
        ${query ? nothing : html`<p class="soft">${texts.noneWhy}</p>`}
      </div>`;
}

const formats = {
  phone: formatPhone,
  start: formatDay,
  due: formatDay,
  groups: (/** @type {string} */ all) => groupNames(all.split(';')),
};
const BORROWERS = {
  name: 'borrowers',
  columns: importTexts.borrowerColumns,
  importText: importTexts.importBorrowers,
  reload,
  formats,
};
const LOANS = {
  name: 'loans',
  columns: importTexts.loanColumns,
  importText: importTexts.importLoans,
  reload: () => (facilityState.isOperator ? reload() : refresh().finally(reload)),
  formats,
};

export const borrowersPage = () =>
  html`<main class="narrow">
      <label class="find"
        >${icon('search')}<input
          type="search"
          maxlength="120"
          autocomplete="off"
          aria-label=${texts.search}
          placeholder=${texts.search}
          .value=${live(search)}
          @input=${(/** @type {Event & {target: HTMLInputElement}} */ { target }) => {
            search = target.value;
            redraw();
          }}
      /></label>
      <div class="row wrap borrower-actions">
        <button class="go" @click=${add}>${icon('plus')}${texts.add}</button
        >${importButton(BORROWERS, texts.import)}${importButton(LOANS, texts.importLoans)}
      </div>
      ${list()}
    </main>
    ${opened ? borrowerSheet(opened) : dialogView()}${importSheet()}`;
