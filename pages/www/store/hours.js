/// When the store is open, each week and on certain days, and its phone.
import { ApiError } from '../shared/api.js';
import { dialogView, isRunning, runAction } from '../shared/forms.js';
import { redraw, html, nothing, showToast } from '../shared/render.js';
import { hoursCards } from '../shared/hours.js';
import { readPhone } from '../shared/phone.js';
import { errorMessage, commonTexts, UserError } from '../shared/i18n.js';
import { saveHours } from './coming/closing.js';
import { editProfile } from './profile-edit.js';
import { mustDecideFirst, storeState } from './store-state.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Hours} Hours */

/**
 * The edited hours; null while they equal the saved ones.
 * @type {Hours | null}
 */
let draft = null;
/** The profile from which the draft began. */
let seen = storeState.profile;
let error = '';

/** @returns {Hours} */
const hours = () => draft ?? storeState.profile?.hours ?? { weekly: [] };

/** @param {Hours} next */
function change(next) {
  if (!draft) seen = storeState.profile;
  draft = next;
  error = '';
  redraw();
}

async function save() {
  try {
    await saveHours(seen, hours(), () => {
      draft = null;
      showToast(commonTexts.saved);
    });
  } catch (failure) {
    if (failure instanceof ApiError && failure.status === 412) {
      // Somebody changed the same list, so the draft could never be saved. Show their hours instead.
      draft = null;
      showToast(errorMessage(failure));
    } else error = errorMessage(failure);
    redraw();
  }
}

let phoneError = '';

/** @param {SubmitEvent} event */
async function savePhone(event) {
  const typed = String(new FormData(/** @type {HTMLFormElement} */ (event.target)).get('phone')).trim();
  phoneError = '';
  try {
    await editProfile(storeState.profile, { phone: typed && (await readPhone(typed, texts.phone)) });
    showToast(commonTexts.saved);
  } catch (failure) {
    phoneError = failure instanceof UserError ? `${failure.message} · ${texts.areaCode}` : errorMessage(failure);
  }
}

const phoneCard = () =>
  html`<form
    class="card"
    @submit=${(/** @type {SubmitEvent} */ event) => {
      event.preventDefault();
      runAction('phone', () => savePhone(event));
    }}
  >
    <label class="field"
      >${texts.phone}<small>${texts.phoneWhy}</small
      ><input
        name="phone"
        type="tel"
        maxlength="24"
        autocomplete="off"
        .value=${storeState.profile?.phone ?? ''}
        aria-invalid=${phoneError ? 'true' : nothing}
        aria-describedby="wrong-phone"
    /></label>
    <p class="wrong" id="wrong-phone" role="alert">${phoneError}</p>
    <button ?disabled=${mustDecideFirst() || isRunning('phone')}>${texts.savePhone}</button>
  </form>`;

export function hoursPage() {
  const { week, today, special } = hoursCards(hours(), change);
  return html`<main class="split">
      ${week}
      <section class="stack">${today}${special}${phoneCard()}</section>
      ${
        draft
          ? html`<div class="end card across">
              <p class="wrong" role="alert">${mustDecideFirst() ? texts.decideFirst : error}</p>
              <div class="pair">
                <button
                  @click=${() => {
                    draft = null;
                    error = '';
                    redraw();
                  }}
                >
                  ${commonTexts.leaveIt}</button
                ><button
                  class="go"
                  ?disabled=${mustDecideFirst() || isRunning('hours')}
                  @click=${() => runAction('hours', save)}
                >
                  ${commonTexts.save}
                </button>
              </div>
            </div>`
          : nothing
      }
    </main>
    ${dialogView()}`;
}
