/// Asks about the new categories that look restricted. Importing confirms that the others are not.
import { requestJson, requestWithRetry } from '../../shared/api.js';
import { html, nothing } from '../../shared/render.js';
import { categoryFields, isForAdults, restrictionField, settingOf } from '../categories/fields.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').ItemImport} ItemImport */
/** @typedef {import('../../types.js').StoreCategory & {isDoubtful: boolean}} Category */

/** The API's limit for the parameter `licences`. */
const MAX_QUERY_LENGTH = 2000;

/**
 * The answers by category. They outlast a new dry run of the same file.
 * @type {Map<string, Category>}
 */
const answers = new Map();

export const forgetAnswers = () => answers.clear();

/**
 * Returns the file's new categories. Each starts with the answer that its name and its items suggest.
 * @param {ItemImport} dryRun
 */
export const newCategories = dryRun =>
  (dryRun.changes?.categories ?? [])
    .filter(({ answered }) => !answered)
    .map(({ name, licence, ageRestricted, suggestedLicence }) => {
      const category = answers.get(name) ?? {
        name,
        cityLicence: licence,
        cityAgeRestricted: ageRestricted,
        licence: suggestedLicence,
        ageRestricted: licence || ageRestricted ? undefined : isForAdults(suggestedLicence),
        isDoubtful: Boolean(suggestedLicence),
      };
      answers.set(name, category);
      return category;
    });

/** Returns the unsaved answers as a part of a dry run's query, so that its counts allow for them. */
export function categoriesQuery() {
  const lines = [...answers.values()].flatMap(({ name, licence, isDoubtful }) => [
    licence ? `${licence}:${name}\n` : '',
    isDoubtful && (!licence || licence === 'food') ? `none:${name}\n` : '',
  ]);
  const licences = lines.join('').slice(0, MAX_QUERY_LENGTH).replace(/\n.*$/, '');
  return licences && `&${new URLSearchParams({ licences })}`;
}

/**
 * @param {ItemImport} dryRun
 * @param {() => unknown} onChange
 */
export function categoryQuestions(dryRun, onChange) {
  const doubtful = newCategories(dryRun).filter(({ isDoubtful }) => isDoubtful);
  return doubtful.length
    ? html`<fieldset class="stack" @change=${onChange}>
        <legend>${texts.doubtfulCategories}</legend>
        ${doubtful.map(category => restrictionField(category, dryRun.changes?.waivedLicences ?? [], category.name))}
      </fieldset>`
    : nothing;
}

/**
 * @param {ItemImport} dryRun
 * @param {() => unknown} onChange
 */
export function otherCategories(dryRun, onChange) {
  const others = newCategories(dryRun).filter(({ isDoubtful }) => !isDoubtful);
  return others.length
    ? html`<details @change=${onChange}>
        <summary>${texts.newCategories}</summary>
        ${categoryFields(others, dryRun.changes?.waivedLicences ?? [])}
      </details>`
    : nothing;
}

/**
 * Saves the answers. This precedes the import, so that no item is on sale without its restriction.
 * @param {string} storeId
 * @param {ItemImport} dryRun
 * @param {boolean} [isOfChain] a chain's answers replace no setting that a branch has made
 */
export async function saveAnswers(storeId, dryRun, isOfChain = false) {
  let items = newCategories(dryRun)
    .filter(category => category.ageRestricted !== undefined || category.picture || category.shownAs || category.hidden)
    .map(settingOf);
  if (isOfChain && items.length) {
    /** @type {{items: import('../../types.js').StoreCategory[]}} */
    const stored = await requestJson('GET', `/v1/stores/${storeId}/categories`);
    items = items.flatMap(answer => {
      const own = stored.items.find(({ name }) => name === answer.name);
      if (!own) return answer;
      const { picture = answer.picture, shownAs = answer.shownAs, hidden = answer.hidden } = own;
      return own.licence || own.ageRestricted !== undefined ? [] : { ...answer, picture, shownAs, hidden };
    });
  }
  if (items.length) await requestWithRetry('PUT', `/v1/stores/${storeId}/categories`, { items });
}
