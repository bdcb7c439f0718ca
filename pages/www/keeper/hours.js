/// The facility's weekly and special opening hours, and this device's settings.
import { alertsCard } from '../shared/alerts/card.js';
import { ApiError } from '../shared/api.js';
import { topDown } from '../shared/top-down.js';
import { deviceCard } from '../shared/device.js';
import { dialogView } from '../shared/forms.js';
import { redraw, html, nothing, showToast } from '../shared/render.js';
import { hoursCards } from '../shared/hours.js';
import { errorMessage, commonTexts } from '../shared/i18n.js';
import { isRunning, runAction } from './actions.js';
import { saveOrAsk } from './closure.js';
import { toApiOpening, toApiWeek, toEditorOpening, toEditorWeek } from './openings.js';
import { facilityRulesCard } from './rules/facility.js';
import { facilityState } from './facility.js';
import { saveProfile } from './facility-edit.js';

const deviceSections = topDown();

/** @typedef {import('../shared/hours.js').Hours} Hours */
/** @typedef {import('../types.js').Facility} Facility */

/**
 * The edited hours; null while they equal the saved ones.
 * @type {Hours | null}
 */
let draft = null;
/** The profile from which the draft began. */
let seen = facilityState.profile;
let error = '';

/**
 * @param {Facility['hours'] | undefined} hours
 * @returns {Hours}
 */
const toEditorHours = hours => ({
  ...hours,
  weekly: toEditorWeek(hours?.weekly),
  exceptions: (hours?.exceptions ?? []).map(each => ({ ...each, openings: each.openings.map(toEditorOpening) })),
});

/** @param {number} cancelsAtMost */
async function save(cancelsAtMost) {
  if (!draft) return;
  const hours = {
    followsHolidays: draft.followsHolidays,
    weekly: toApiWeek(draft.weekly),
    exceptions: (draft.exceptions ?? []).map(each => ({ ...each, openings: each.openings.map(toApiOpening) })),
  };
  try {
    await saveProfile(seen, { hours }, cancelsAtMost);
    showToast(commonTexts.saved);
  } catch (failure) {
    if (!(failure instanceof ApiError && failure.status === 412)) throw failure;
    // Somebody changed the same list, so the draft could never be saved. Show their hours instead.
    showToast(errorMessage(failure));
  }
  draft = null;
}

export function hoursPage() {
  const { week, today, special } = hoursCards(draft ?? toEditorHours(facilityState.profile?.hours), next => {
    if (!draft) seen = facilityState.profile;
    draft = next;
    error = '';
    redraw();
  });
  return html`<main class="split">
      ${week}
      <section class="stack">
        ${today}${special}${facilityRulesCard()}${deviceSections(
          () => alertsCard(`facility:${facilityState.id}`, { app: facilityState.isOperator ? undefined : 'keeper' }),
          () => deviceCard(nothing, !facilityState.isOperator),
        )}
      </section>
      ${
        draft
          ? html`<div class="end card across">
              <p class="wrong" role="alert">${error}</p>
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
                  ?disabled=${isRunning('hours')}
                  @click=${() =>
                    runAction(
                      'hours',
                      () => saveOrAsk(save),
                      failure => {
                        error = errorMessage(failure);
                      },
                    )}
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
