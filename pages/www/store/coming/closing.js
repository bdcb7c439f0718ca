/// Saves new opening hours. If they affect coming orders, it names these and asks first.
import { requestJson, requestWithRetry } from '../../shared/api.js';
import { openFormDialog } from '../../shared/forms.js';
import { formatDay, localDate } from '../../shared/i18n.js';
import { html, nothing } from '../../shared/render.js';
import { editProfile } from '../profile-edit.js';
import { storeState } from '../store-state.js';
import { slotsOf, timesOf } from './slots.js';
import { texts } from './texts.js';

/**
 * @param {import('../../types.js').Store | null} seen the profile from which the edit began
 * @param {import('../../types.js').Hours} hours
 * @param {() => void} onSaved
 */
export async function saveHours(seen, hours, onSaved) {
  /** @type {{items: import('./slots.js').ComingOrder[]}} */
  const { items } = await requestJson('POST', `/v1/stores/${storeState.id}/hours-checks`, { body: { hours } });
  const slots = slotsOf(items);
  const save = async () => {
    await editProfile(seen, { hours }, items.length);
    // The service settles single orders by itself.
    for (const [{ roundId }] of slots) if (roundId) await requestWithRetry('POST', `/v1/rounds/${roundId}/cancel`);
    onSaved();
  };
  if (!items.length) {
    await save();
    return;
  }
  openFormDialog({
    title: texts.affected(items.length),
    text: () =>
      html`<ul class="list">
          ${slots.map(
            orders =>
              html`<li>
                <span class="grow"
                  >${formatDay(localDate(orders[0].window.start))}
                  ${timesOf(orders[0])}${orders[0].roundId ? html`<small>${texts.round}</small>` : nothing}</span
                ><b>${texts.orders(orders.length)}</b>
              </li>`,
          )}
        </ul>
        <p>${texts.affectedMeans}</p>`,
    button: texts.saveAndCancel,
    isDestructive: true,
    run: save,
  });
}
