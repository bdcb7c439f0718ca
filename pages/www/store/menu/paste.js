/// Divides a pasted menu into the texts of its days and meals. What it cannot assign is left for the clerk to place.
import { dayIn, mealIn } from './labels.js';

/** @typedef {import('./labels.js').Day} Day */
/** @typedef {import('./labels.js').Meal} Meal */
/** @typedef {string[][]} Grid */
/**
 * @typedef {{heading: string, text: string, day?: string, meal?: Meal}} Part `heading` is the day as it was pasted,
 *   and `day` its date in the chosen week
 */
/** @typedef {{heading: string, label: Day, meal?: Meal, text: string, course?: string}} Found */

/** A text this short in the first column names a course without dishes, rather than making a remark. */
const LONGEST_COURSE = 4;

/**
 * @param {string} text
 * @param {string} separator
 * @returns {Grid}
 */
function split(text, separator) {
  /** @type {Grid} */
  const rows = [[]];
  const cell = new RegExp(`(?:"((?:[^"]|"")*)"|([^${separator}\\n]*))(${separator}|\\n)`, 'g');
  for (const [, quoted, plain = '', end] of `${text}\n`.matchAll(cell)) {
    rows[rows.length - 1]?.push((quoted?.replaceAll('""', '"') ?? plain).trim());
    if (end === '\n') rows.push([]);
  }
  return rows.filter(row => row.some(Boolean));
}

/** How a line goes on after the first of several days. */
const SEVERAL_DAYS =
  /^(?:[、和及至到~～]?\s*(?:周|星期)[一二三四五六日天]|[、至到~～][一二三四五六日]|(?:&|and |to |e |a )?\s*(?:mon|tues|wednes|thurs|fri)day\s*:|&)/i;

/**
 * Makes a row of a day, a meal and dishes from a line such as `Monday: lunch: rice`.
 * @param {string} line
 */
function rowOf(line) {
  // Brackets at the end of a line hold dishes, and a Chinese weekday needs nothing after it.
  const ends = [
    ...line.matchAll(/[\s:：,，、&]|$|早|午|中|晚|[(（](?=\D*$)|((?:周|星期)[一二三四五六日天])(?![(（】])/g),
  ]
    .map(({ index, 1: weekday = '' }) => index + weekday.length)
    .slice(0, 7);
  const isDay = (/** @type {string} */ text) =>
    dayIn(text) && !/[&、]/.test(text) && !(text === line && /[(（]\D*[)）]$/.test(line));
  const end = ends.reverse().find(each => isDay(line.slice(0, each))) ?? 0;
  const after = line.slice(end).replace(/^[\s:：,，—-]+/, '');
  // Several days share a text, which the clerk places.
  const [, days, shared = ''] = (end && SEVERAL_DAYS.test(after) && /^([^:：]*)[:：]?\s*(.*)/.exec(line)) || [];
  if (days) return [days, '', shared || days];
  const { meal = '', rest } = mealIn(after);
  return [line.slice(0, end).replace(/[\s:：,，]+$/, ''), meal, rest];
}

/** @param {string} cell such as `Monday: rice`, whose commas only separate dishes */
function isSentence(cell) {
  const [day, , dishes] = rowOf(cell);
  return Boolean(day && dishes);
}

/** The dishes of one meal, if the next meal follows them on the same line. */
const NEXT_MEAL = /([:：][^:：]*[^\s:：,，。])[\s,，。]+(?=(?:[早午中晚][餐饭]|lunch|dinner)[:：])/gi;

/**
 * A spreadsheet's cells are copied with tabs. A text is CSV only if all its lines have as many cells.
 * @param {string} pasted
 * @returns {Grid}
 */
function gridOf(pasted) {
  const text = pasted.replace(/\r\n?/g, '\n');
  if (text.includes('\t')) {
    const [top = [], ...rest] = split(text, '\t');
    // A text loses its leading tab when it is trimmed, and with it the empty corner.
    return [
      top.length + 1 === rest[0]?.length && dayIn(top[0] ?? '') && !dayIn(rest[0][0] ?? '') ? ['', ...top] : top,
      ...rest,
    ];
  }
  const csv = [',', ';']
    .map(separator => split(text, separator))
    .find(rows => rows.every(row => row.length > 1 && row.length === rows[0]?.length && !isSentence(row[0] ?? '')));
  if (csv) return csv;
  const lines = split(text, '\t').flatMap(([line = '']) =>
    line.replace(NEXT_MEAL, '$1;').split(/[;；]\s*(?=[\p{L}]+[:：])/u),
  );
  const rows = lines.map(rowOf);
  if (rows.filter(([day]) => day).length < 2) return lines.map(line => [line]);
  // What comes before the first day is a title, which may name the meal.
  const first = rows.findIndex(([day]) => day);
  return rows.map((row, at) => (at < first ? row.slice(0, 2) : row));
}

/** @param {Grid} grid */
const turned = grid =>
  Array.from({ length: Math.max(0, ...grid.map(row => row.length)) }, (_, at) => grid.map(row => row[at] ?? ''));

/**
 * Reads a day. A pair of numbers may be a price, so without a weekday it must be a date of the chosen week.
 * @param {string} cell
 * @param {string[]} week
 */
function labelOf(cell, week) {
  const label = dayIn(cell);
  return label && (!/^\d\d?[-/.]\d\d?$/.test(cell) || dateOf(label, week)) ? label : undefined;
}

/**
 * @param {Day} label
 * @param {string[]} week
 */
const dateOf = ({ dates }, week) => week.find(day => dates.includes(day.slice(5)));

/**
 * @param {string[]} row
 * @param {string[]} week
 */
function daysIn(row, week) {
  const labels = row.flatMap(cell => labelOf(cell, week) ?? []);
  // A date and its weekday may have a cell each.
  return Math.max(
    new Set(labels.flatMap(({ weekday }) => weekday ?? [])).size,
    new Set(labels.flatMap(({ dates }) => dates[0] ?? [])).size,
  );
}

/** @param {string} cell */
function headingIn(cell) {
  const { meal, rest } = mealIn(cell);
  return rest || /^tea$/i.test(cell) ? undefined : meal;
}

/**
 * Returns the day of each column of a header. An empty cell was merged with the one before it.
 * @param {string[]} row
 * @param {string[]} week
 * @param {(Found | undefined)[]} above the header of the row above, which may have the weekdays of these dates
 */
function headerOf(row, week, above) {
  /** @type {Found | undefined} */
  let found;
  /** @type {Meal | undefined} */
  let meal;
  return row.map((cell, at) => {
    const label = labelOf(cell, week);
    meal = headingIn(cell) ?? meal;
    if (cell && cell !== found?.heading) {
      const { weekday, dates = [] } = above[at]?.label ?? {};
      // The texts under an unknown heading are kept for the clerk to place.
      if (!label) found = found && { heading: cell, meal, text: '', label: { dates: [] } };
      else
        found = {
          heading: cell,
          meal,
          text: '',
          label: { weekday, ...label, dates: [...dates, ...label.dates] },
        };
    }
    return found;
  });
}

/**
 * @param {Found} found
 * @param {string} course
 * @param {string} dish
 */
function addDish(found, course, dish) {
  const [comma, colon] = /\p{sc=Han}/u.test(course + dish) ? ['、', '：'] : [', ', ': '];
  found.text += course && course === found.course ? comma + dish : `\n${course && course + colon}${dish}`;
  found.course = course;
}

/**
 * Reads a grid whose days are across. A meal's name holds from its row down, or from its column to the right.
 * @param {Grid} grid
 * @param {string[]} week
 */
function readAcross(grid, week) {
  /** @type {Map<Found, Map<Meal | undefined, Found>>} */
  const days = new Map();
  /** @type {(Found | undefined)[]} */
  let header = [];
  /** @type {(Meal | undefined)[]} */
  let columnMeals = [];
  /** @type {Meal | undefined} */
  let rowMeal;
  let course = '';
  for (const row of grid) {
    const isHeader = daysIn(row, week) > 1;
    if (isHeader) header = headerOf(row, week, header.some(day => day && days.has(day)) ? [] : header);
    const first = header.length ? header.findIndex(Boolean) : 1;
    for (const cell of row.slice(0, first).filter(Boolean)) {
      const { meal, rest } = mealIn(cell);
      if (meal) [rowMeal, columnMeals] = [meal, []];
      course = rest;
    }
    if (isHeader) {
      if (row.slice(first).some(headingIn)) rowMeal = undefined;
      course = '';
      continue;
    }
    // In a calendar, each week begins with the numbers of its days.
    if (row.filter(Boolean).length > 1 && row.every(cell => /^\d{0,2}$/.test(cell))) {
      header = header.map(day => day && { ...day });
      continue;
    }
    if (row.slice(first).some(headingIn)) {
      /** @type {Meal | undefined} */
      let meal;
      columnMeals = row.map(cell => (meal = headingIn(cell) ?? meal));
      course = '';
    }
    // Spreadsheets copy a cell that is merged across all days as that of the first day.
    const [only, other] = row.slice(first).filter(Boolean);
    if (only && only === row[first] && !other && row[first - 1] && new Set(header).size > 4) {
      const day = { heading: course, label: { dates: [] }, meal: rowMeal, text: only };
      days.set(day, new Map([[rowMeal, day]]));
      continue;
    }
    for (const [at, cell] of row.entries()) {
      const day = header[at];
      if (!day || !cell || headingIn(cell)) continue;
      const meal = columnMeals[at] ?? rowMeal ?? day.meal;
      const meals = days.get(day) ?? new Map();
      days.set(day, meals.set(meal, meals.get(meal) ?? { ...day, meal }));
      addDish(meals.get(meal), course, cell);
    }
  }
  return [...days.values()].flatMap(meals => [...meals.values()]);
}

/**
 * Whether each day may stand in the middle of its block, as in a table that is copied from a PDF. Texts then come
 * before the first day, and the last block is shorter than the others.
 * @param {Grid} grid with the days across
 * @param {string[]} week
 */
function hasCentredDays(grid, week) {
  const header = grid.find(row => daysIn(row, week) > 1) ?? [];
  const starts = header.flatMap((cell, at) => (labelOf(cell, week) ? [at] : []));
  const [first = 0] = starts;
  const sizes = starts.map((start, at) => (starts[at + 1] ?? header.length) - start);
  return (
    header[first - 1] === '' &&
    grid.some(row => row[first - 1] && row[first] && !headingIn(row[first - 1] ?? '')) &&
    (sizes.pop() ?? 0) < Math.min(...sizes)
  );
}

/**
 * Returns the texts below the first day that have a row to themselves and belong to no day, such as a note on allergens.
 * @param {Grid} grid
 * @param {Part[]} parts
 * @param {string[]} week
 * @returns {Part[]}
 */
const remarksOf = (grid, parts, week) =>
  grid
    .slice(grid.findIndex(row => daysIn(row, week) > 0))
    .map(row => row.filter(Boolean))
    .flatMap(([text = '', other]) =>
      other || text.length <= LONGEST_COURSE || dayIn(text) || headingIn(text) ? [] : [text],
    )
    .filter(text => !parts.some(part => part.text.includes(text)))
    .map(text => ({ heading: '', text }));

/**
 * @param {string} pasted
 * @param {string[]} week its dates, from Monday
 * @param {boolean} [byColumns] how to divide a menu whose days are not found
 * @returns {{parts: Part[], hasDays: boolean, hasOtherDates: boolean}}
 */
export function readMenu(pasted, week, byColumns = false) {
  const grid = gridOf(pasted);
  const [across = 0, down = 0] = [grid, turned(grid)].map(rows => Math.max(0, ...rows.map(row => daysIn(row, week))));
  const upright = across >= down ? grid : turned(grid);
  const found = Math.max(across, down) > 1 && !hasCentredDays(upright, week) ? readAcross(upright, week) : [];
  if (!found.length) {
    const texts = (byColumns ? turned(grid) : grid).map(cells => cells.filter(Boolean).join('\n')).filter(Boolean);
    return { parts: texts.map(text => ({ heading: '', text })), hasDays: false, hasOtherDates: false };
  }
  const hasOtherDates =
    found.some(({ label }) => label.dates.length) && !found.some(({ label }) => dateOf(label, week));
  const dayOf = (/** @type {Day} */ label) =>
    label.dates.length && !hasOtherDates ? dateOf(label, week) : week[label.weekday ?? -1];
  const parts = found.map(({ heading, label, meal, text }) => {
    // The menu of several weeks has each weekday more than once.
    const isOnlyOne = found.filter(other => other.meal === meal && dayOf(other.label) === dayOf(label)).length === 1;
    return { heading, meal, text: text.trim(), day: isOnlyOne ? dayOf(label) : undefined };
  });
  return { parts: [...parts, ...remarksOf(grid, parts, week)], hasDays: true, hasOtherDates };
}
