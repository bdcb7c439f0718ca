/// Repeats the column choice of an earlier import.

/** @typedef {import('./draft.js').Reading} Reading */

/** @param {Reading} reading */
const headingsOf = ({ columns }) => columns.map(column => column.heading.toLowerCase());

/** @param {Reading} reading */
const layoutOf = reading => headingsOf(reading).filter(Boolean).sort().join('\n');

/**
 * Returns the parameter `columns` that reads a file like the newest import with the same headings, in any order.
 * @param {Reading} reading
 * @param {Reading[]} earlier newest first
 * @returns {string} empty if there is no such import, or the file is already read that way
 */
export function earlierColumns(reading, earlier) {
  const layout = layoutOf(reading);
  const same = layout && earlier.find(each => layoutOf(each) === layout);
  if (!same) return '';
  const unmatched = [...same.columns];
  const fields = reading.columns.map(({ heading, field }) => {
    const index = unmatched.findIndex(each => each.heading.toLowerCase() === heading.toLowerCase());
    const before = index < 0 ? undefined : unmatched.splice(index, 1)[0]?.field;
    // The user did not choose to ignore a field that an earlier release did not have.
    const isNewField = !before && field && !same.fields.includes(field);
    return before === field || isNewField ? 'auto' : (before ?? 'ignore');
  });
  return fields.every(field => field === 'auto') ? '' : fields.join(',');
}
