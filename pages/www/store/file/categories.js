/// Makes a store answer for each new category of its file. The operator's list cannot know every store's words.
import { requestWithRetry } from '../../shared/api.js';
import { html, nothing } from '../../shared/render.js';
import { categoryFields, needsAnswer, settingOf } from '../categories/fields.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').ItemImport} ItemImport */
/** @typedef {import('../../types.js').StoreCategory} Category */

/** A dry run lists at most this many categories. */
const MAX_LISTED = 100;

/**
 * The answers by category. They outlast a new dry run of the same file.
 * @type {Map<string, Category>}
 */
const answers = new Map();

export const forgetAnswers = () => answers.clear();

/** @param {string} category */
export const answeredLicence = category => answers.get(category)?.licence;

/** @param {ItemImport} dryRun */
const newCategories = dryRun =>
  (dryRun.changes?.categories ?? [])
    .filter(({ answered }) => !answered)
    .map(({ name, licence, ageRestricted }) => {
      const category = answers.get(name) ?? { name, cityLicence: licence, cityAgeRestricted: ageRestricted };
      answers.set(name, category);
      return category;
    });

/** @param {ItemImport} dryRun */
export const openQuestions = dryRun => newCategories(dryRun).filter(needsAnswer).length;

/** @param {ItemImport} dryRun */
export const categoryQuestions = dryRun =>
  newCategories(dryRun).length
    ? html`<h3>${texts.newCategories}</h3>
        <p class="soft">${texts.whichRestricted}</p>
        ${categoryFields(newCategories(dryRun), dryRun.changes?.waivedLicences ?? [])}`
    : nothing;

/**
 * Saves the answers. This precedes the import, so that no item is on sale without its restriction.
 * @param {string} storeId
 * @param {ItemImport} dryRun
 * @returns {Promise<boolean>} whether the file may have further new categories, which the next dry run lists
 */
export async function saveAnswers(storeId, dryRun) {
  const items = newCategories(dryRun)
    .filter(category => category.ageRestricted !== undefined || category.picture || category.shownAs || category.hidden)
    .map(settingOf);
  if (items.length) await requestWithRetry('PUT', `/v1/stores/${storeId}/categories`, { items });
  return items.filter(item => item.ageRestricted !== undefined).length === MAX_LISTED;
}
