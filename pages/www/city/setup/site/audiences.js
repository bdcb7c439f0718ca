/// Sorts the keys of a language file by who reads their texts, and names the page of each.

/**
 * The beginnings of each audience's keys, in the order of the file: the most read texts first. The longest beginning
 * decides, so a new shared folder counts as the residents' until it is listed elsewhere.
 */
export const AUDIENCES = {
  residents: [
    'web/shared/texts',
    'web/resident/home',
    'web/resident/shop',
    'web/shared/address-form',
    'login.',
    'mail.',
    'web/resident/order',
    'web/resident',
    'notification.',
    'web/track',
    'web/shared',
    'web',
    'web/shared/problems',
  ],
  words: ['words.', 'web/city/recycling.starterItems'],
  stores: [
    'web/store',
    'web/shared/account',
    'web/shared/alerts',
    'web/shared/campaigns',
    'web/shared/hours',
    'web/shared/import',
    'web/shared/notices',
    'web/shared/refund',
    'web/shared/statement',
    'web/shared/table',
    'web/shared/second-name',
    'web/shared/staff-email',
    'notification.ticket.',
  ],
  couriers: ['web/courier', 'web/fleet'],
  facilities: ['web/keeper', 'web/shared/desk', 'web/crew', 'web/shared/stop-report'],
  operators: ['web/city', 'web/shared/store-choice', 'web/developer', 'notification.digest.'],
};

/** @typedef {keyof typeof AUDIENCES} Audience */

const BEGINNINGS = Object.entries(AUDIENCES)
  .flatMap(([audience, beginnings]) => beginnings.map(beginning => ({ audience, beginning })))
  .map((each, order) => ({ ...each, order }))
  .sort((a, b) => b.beginning.length - a.beginning.length);

/** @param {string} key */
const placeOf = key => BEGINNINGS.find(({ beginning }) => key.startsWith(beginning)) ?? { audience: '', order: 0 };

/**
 * Returns an audience's keys, in the order of its file.
 * @param {Iterable<string>} keys
 * @param {string} audience empty for all
 */
export const keysFor = (keys, audience) =>
  [...keys]
    .map(key => ({ key, ...placeOf(key) }))
    .filter(each => !audience || each.audience === audience)
    .sort((a, b) => a.order - b.order)
    .map(each => each.key);

/** Where the texts appear that belong to no single page. */
const OTHER_PLACES = [
  ['login.', '/login'],
  ['mail.', 'Email'],
  ['notification.ticket.', 'Ticket of a cloud printer'],
  ['notification.', 'Notification'],
  ['web/shared/problems.', 'Error message on any page'],
  ['web/shared/texts.', 'Every page'],
  ['web/city/recycling.starterItems', 'A common item of bulky pickups'],
  ['words.category.', 'Words in the names of categories that get this picture, separated by commas'],
  ['words.column.', 'Headings of this column in item files, separated by commas'],
  ['words.restricted.exceptions', 'Categories that anybody may buy although they match a list above'],
  ['words.restricted.', 'Names of restricted categories, separated by commas. * stands for more words'],
];

/**
 * Says where a text appears, in English: a page's path, with the part of the page in brackets.
 * @param {string} key
 * @param {string[]} pages the folders that have a page, such as `/resident/shop`
 */
export function pageOf(key, pages) {
  const other = OTHER_PLACES.find(([beginning = '']) => key.startsWith(beginning))?.[1];
  if (other) return other;
  const folder = key.slice('web'.length, key.indexOf('.'));
  const page = folder.startsWith('/shared/')
    ? '/shared'
    : (pages.filter(each => `${folder}/`.startsWith(`${each}/`)).sort((a, b) => b.length - a.length)[0] ?? '');
  const part = folder.slice(page.length + 1).replaceAll('/', ', ');
  return `${page === '/shared' ? 'Several pages' : `${page}/`}${part && ` (${part})`}`;
}
