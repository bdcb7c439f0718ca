/// Records a need, and turns it into a project.
import { requestWithRetry, now } from '../shared/api.js';
import { openFormDialog, runAction } from '../shared/forms.js';
import { addDays, commonTexts, localDate, UserError } from '../shared/i18n.js';
import { projects } from './projects.js';
import { texts } from './plans/texts.js';

/**
 * @typedef {{
 *   category: string,
 *   title: string,
 *   point: import('../shared/map/map.js').Point,
 *   studyId?: string,
 *   wishId?: string,
 * }} Need
 */

const OWNER_STORAGE_KEY = 'project owner';
const DEFAULT_DUE_DAYS = 90;

/** @param {Need} need */
export const recordNeed = need =>
  runAction(
    `need ${need.title}`,
    async () => {
      await requestWithRetry('POST', '/v1/projects', need);
      await projects().reload();
    },
    texts.isWritten,
  );

/**
 * Asks for the project's owner and due date, which are public.
 * @param {string} title
 * @param {() => Promise<string>} createNeed returns the ID of the need
 * @param {string} [spaceId] the idle space in which the outlet will open
 * @param {import('../types.js').CityProject} [started] the project whose plan is corrected
 */
export const openProjectDialog = (title, createNeed, spaceId, started) =>
  openFormDialog({
    title,
    button: started ? commonTexts.save : texts.takeUp,
    successText: started ? commonTexts.saved : texts.isTakenUp,
    text: () => texts.everybodyReads,
    fields: [
      {
        name: 'owner',
        label: texts.owner,
        value: started?.owner ?? localStorage.getItem(OWNER_STORAGE_KEY) ?? '',
        max: 120,
      },
      {
        name: 'dueOn',
        label: texts.opensBy,
        kind: 'date',
        value: started?.dueOn ?? addDays(localDate(now()), DEFAULT_DUE_DAYS),
      },
      {
        name: 'promise',
        label: texts.promise,
        value: started?.promise,
        hint: texts.promiseHint,
        isOptional: true,
        max: 500,
      },
      { name: 'priceCeiling', label: texts.priceCeiling, value: started?.priceCeiling, isOptional: true, max: 200 },
    ],
    run: async ({ owner = '', dueOn = '', promise, priceCeiling }) => {
      if (dueOn !== started?.dueOn && dueOn < localDate(now())) throw new UserError(texts.dueInThePast);
      const projectId = await createNeed();
      await requestWithRetry('POST', `/v1/projects/${projectId}/steps`, {
        step: started ? 'correct' : 'take_up',
        owner,
        dueOn,
        spaceId,
        promise: promise || undefined,
        priceCeiling: priceCeiling || undefined,
      });
      localStorage.setItem(OWNER_STORAGE_KEY, owner);
      await projects().reload();
    },
  });

/**
 * @param {Need} need
 * @param {string} [spaceId]
 */
export function startProject(need, spaceId) {
  /**
   * The need is created once, however often the second request is retried.
   * @type {{projectId: string} | undefined}
   */
  let created;
  openProjectDialog(
    need.title,
    async () => {
      created ??= /** @type {{projectId: string}} */ (await requestWithRetry('POST', '/v1/projects', need));
      return created.projectId;
    },
    spaceId,
  );
}
