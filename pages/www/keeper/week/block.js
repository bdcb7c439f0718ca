/// Blocking and unblocking a time of a room or tool.
import { requestJson } from '../../shared/api.js';
import { WallClock } from '../../resident/borrow/times.js';
import { openFormDialog } from '../../shared/forms.js';
import { html } from '../../shared/render.js';
import { nameOf } from '../../shared/names.js';
import { UserError } from '../../shared/i18n.js';
import { saveOrAsk } from '../closure.js';
import { facilityState } from '../facility.js';
import { edit, withBlackout } from '../resource-edit.js';
import { texts as keeperTexts } from '../texts.js';
import { spanText } from '../times.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Resource} Resource */
/** @typedef {import('../../types.js').Span} Span */

/**
 * @param {string} resourceId
 * @param {(blackouts: Span[]) => Span[]} change
 * @param {number} [cancelsAtMost]
 */
async function changeBlackouts(resourceId, change, cancelsAtMost) {
  /** @type {Resource} */
  const resource = await requestJson('GET', `/v1/resources/${resourceId}`);
  await edit(resource, { blackouts: change(resource.blackouts) }, cancelsAtMost);
}

/**
 * @param {Resource[]} resources
 * @param {string} day
 */
export const askToBlock = (resources, day) =>
  openFormDialog({
    title: texts.block,
    button: texts.block,
    fields: [
      {
        name: 'resourceId',
        label: texts.resource,
        kind: 'choice',
        options: resources.map(each => [each.resourceId, nameOf(each)]),
      },
      { name: 'first', label: keeperTexts.firstDay, kind: 'date', value: day },
      { name: 'from', label: texts.from, hint: texts.wholeDays, kind: 'time', isOptional: true },
      { name: 'last', label: keeperTexts.lastDay, hint: texts.sameDay, kind: 'date', isOptional: true },
      { name: 'until', label: texts.until, hint: texts.wholeDays, kind: 'time', isOptional: true },
    ],
    async run({ resourceId = '', first = '', from, last, until }) {
      const wall = new WallClock(facilityState.profile?.zone ?? 'UTC');
      const [start, end] = [wall.at(first, from || '00:00'), wall.at(last || first, until || '24:00')];
      if (!(start < end)) throw new UserError(keeperTexts.endAfterStart);
      const added = { start: new Date(start).toISOString(), end: new Date(end).toISOString() };
      await saveOrAsk(cancelsAtMost => changeBlackouts(resourceId, all => withBlackout(all, added), cancelsAtMost));
    },
  });

/**
 * @param {Resource} resource
 * @param {Span} blackout
 */
export const askToUnblock = (resource, blackout) =>
  openFormDialog({
    title: texts.unblock(nameOf(resource)),
    text: () => html`<p>${spanText(blackout)}</p>`,
    button: keeperTexts.openAgain,
    run: () =>
      changeBlackouts(resource.resourceId, all =>
        all.filter(each => each.start !== blackout.start || each.end !== blackout.end),
      ),
  });
