/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'Series',
  cashForAll: sum => `Received ${sum} in cash for all dates`,
  cancel: 'Cancel all remaining dates',
  until: 'Repeat every week until (optional)',
  skipped: count => `Unavailable dates skipped: ${count}`,
  override: 'Ignore the limits on length, notice and fair use',
  endDay: 'End date, if different (optional)',
  fortnightly: 'Only every two weeks',
};
