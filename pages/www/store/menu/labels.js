/// Recognises the days and the names of meals in a pasted menu, in Chinese, English and Portuguese.

/** @typedef {'breakfast' | 'lunch' | 'dinner' | 'snack'} Meal */
/** @typedef {{weekday?: number, dates: string[]}} Day 0 is Monday. `dates` has each `MM-DD` that the text can mean */

const WEEKDAYS = [
  ['一1', 'mon(?:day)?|seg(?:unda)?|2\\.?[ao]'],
  ['二2', 'tue(?:s|sday)?|ter(?:ca)?|3\\.?[ao]'],
  ['三3', 'wed(?:s|nesday)?|qua(?:rta)?|4\\.?[ao]'],
  ['四4', 'thu(?:r|rs|rsday)?|qui(?:nta)?|5\\.?[ao]'],
  ['五5', 'fri(?:day)?|sex(?:ta)?|6\\.?[ao]'],
  ['六6', 'sat(?:urday)?|sab(?:ado)?'],
  ['日天七7', 'sun(?:day)?|dom(?:ingo)?'],
].map(([chinese, latin]) => new RegExp(`(?:星期|周|週|礼拜) ?[${chinese}](?!\\d)|\\b(?:${latin})(?:[- ]feira)?\\b`));

const MONTHS = 'jan fe[bv] mar a[pb]r ma[yi] jun jul a[ug][go] se[pt] o[cu]t nov de[cz]'.split(' ');
const MONTH = `((?:${MONTHS.join('|')})[a-z]*)`;

/** @type {[RegExp, (one: string, other: string) => [string, string][]][]} each with its readings as month and day */
const DATES = [
  [/(?:\d{4}年)?(\d\d?)月(\d\d?)[日号]?/, (month, day) => [[month, day]]],
  [/\d{4}[-/.](\d\d?)[-/.](\d\d?)/, (month, day) => [[month, day]]],
  [
    new RegExp(`(\\d\\d?)(?:st|nd|rd|th)?(?: de |[- ])${MONTH}(?:(?: de |[- ,]+)\\d{2,4})?`),
    (day, month) => [[month, day]],
  ],
  [new RegExp(`${MONTH}\\.? (\\d\\d?)(?:st|nd|rd|th)?(?:,? \\d{4})?`), (month, day) => [[month, day]]],
  [
    /(\d\d?)[-/.](\d\d?)(?:[-/.]\d{2,4})?/,
    (one, other) => [
      [one, other],
      [other, one],
    ],
  ],
];

/** A name is a heading only if no dish's name goes on from it, as in 午餐肉 or "Dinner roll". */
const MEALS = /** @type {[Meal, string, string][]} */ ([
  ['breakfast', '早\\s*[餐饭点]', 'breakfast|pequeno[- ]almo[cç]o|caf[eé] da manh[aã]'],
  ['lunch', '[午中]\\s*[餐饭]|中午', 'lunch|almo[cç]o'],
  ['dinner', '晚\\s*[餐饭上]', 'dinner|supper|jantar?'],
  ['snack', '下午茶|夜宵|宵夜|加餐|午点', 'snacks?|tea|lanche|merenda|ceia'],
]).map(([meal, chinese, latin]) => ({
  meal,
  pattern: new RegExp(
    `^(?:(?:${chinese})(?:\\s*(?:${latin}))?(?=$|\\P{sc=Han}|[菜食套])|(?:${latin})(?=\\s*(?:$|[^\\p{L}\\s]|menu|ementa)))`,
    'iu',
  ),
}));

/** What a heading may have besides the name of its meal, such as its times. */
const AROUND_A_MEAL = /^(?:菜单|菜谱|食谱|menu|ementa|[\s:：—-]|[(（][^)）]*[)）]|\d\d?[:：]\d\d)*/i;

/** @param {string} month a number or a name */
const monthNumber = month => Number(month) || MONTHS.findIndex(each => new RegExp(`^${each}`).test(month)) + 1;

/**
 * Reads a text that is only a weekday, a date or both.
 * @param {string} text
 * @returns {Day | undefined}
 */
export function dayIn(text) {
  let rest = text.normalize('NFKD').replace(/\p{M}/gu, '').replace(/\s+/g, ' ').toLowerCase();
  const [pattern, readings] = DATES.find(([each]) => each.test(rest)) ?? [];
  const [date = '', one = '', other = ''] = pattern?.exec(rest) ?? [];
  const dates = (readings?.(one, other) ?? []).map(
    ([month, day]) => `${String(monthNumber(month)).padStart(2, '0')}-${day.padStart(2, '0')}`,
  );
  rest = rest.replace(date, '');
  const weekday = WEEKDAYS.findIndex(each => each.test(rest));
  // Beside a weekday, a number is the day of the month.
  if (weekday >= 0)
    rest = rest.replace(new RegExp(WEEKDAYS[weekday] ?? '', 'g'), '').replace(/\d\d?(?:st|nd|rd|th|日|号)?/, '');
  if (/[\p{L}\p{N}]/u.test(rest.replace(/\([^)]*\)\s*$/, '')) || (weekday < 0 && !dates.length)) return undefined;
  return weekday < 0 ? { dates } : { weekday, dates };
}

/**
 * Splits a text that begins with the name of a meal.
 * @param {string} text
 * @returns {{meal?: Meal, rest: string}}
 */
export function mealIn(text) {
  const { meal, pattern } = MEALS.find(each => each.pattern.test(text)) ?? {};
  return pattern ? { meal, rest: text.replace(pattern, '').replace(AROUND_A_MEAL, '') } : { rest: text };
}
