/// Chinese texts.
export default {
  title: '周期预约',
  cashForAll: (/** @type {string} */ sum) => `已收全部日期的现金 ${sum}`,
  cancel: '取消剩余的全部日期',
  until: '每周重复，直到（可不填）',
  skipped: (/** @type {number} */ count) => `有 ${count} 个日期已被占用或不开放，未预约`,
  override: '不受时长、提前量和次数限制',
  endDay: '结束日期（跨天时填写）',
  fortnightly: '改为每两周一次',
};
