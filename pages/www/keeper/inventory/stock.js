/// Filters and counts a facility's tools by words, category and state.

/** @typedef {import('../../types.js').Resource} Resource */
/** @typedef {import('../../types.js').Unit} Unit */

/** @param {string} text */
const fold = text =>
  text
    .normalize('NFKD')
    .replace(/[\u0300-\u036f]/g, '')
    .toLowerCase();

/** @param {Resource} tool */
export const unitsInService = tool => tool.units.filter(unit => !unit.retired);

/**
 * Counts the units in a state. An overdue unit is on loan too.
 * @param {Resource[]} tools
 * @param {Unit['status'] | 'all'} wanted
 */
export const countIn = (tools, wanted) =>
  tools
    .flatMap(unitsInService)
    .filter(({ status }) => wanted === 'all' || status === wanted || (wanted === 'out' && status === 'overdue')).length;

/**
 * Returns a tool's units whose whole label is typed, in any state.
 * @param {Resource} tool
 * @param {string} typed
 */
export const labelled = (tool, typed) => tool.units.filter(unit => fold(unit.code) === fold(typed.trim()));

/**
 * Returns the tools that have every word in a name, a label or a category. A whole label finds only its tool.
 * @param {Resource[]} tools
 * @param {string} typed
 */
export function matching(tools, typed) {
  const query = fold(typed.trim());
  if (!query) return tools;
  const withLabel = tools.filter(tool => labelled(tool, typed).length);
  if (withLabel.length) return withLabel;
  return tools.filter(({ name, secondName, categories = [], units }) => {
    const text = fold([name, secondName, ...categories, ...units.map(unit => unit.code)].join(' '));
    return query.split(/\s+/).every(word => text.includes(word));
  });
}

/**
 * @param {Resource[]} tools
 * @returns {[string, number][]} each category with its number of tools, the largest first
 */
export function categoriesOf(tools) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const name of tools.flatMap(tool => tool.categories ?? [])) counts.set(name, (counts.get(name) ?? 0) + 1);
  return [...counts].sort(([one, first], [other, second]) => second - first || one.localeCompare(other));
}
