/// Chinese texts.
export default {
  repeat: '每周重复',
  until: '直到',
  latest: (/** @type {string} */ day) => `最远可预约到 ${day}。`,
  book: (/** @type {number} */ count) => `预约 ${count} 次`,
  hold: (/** @type {number} */ count) => `预约 ${count} 次，下一步`,
  title: '每周预约',
  skipped: '无法预约',
  payAll: '一次付清所有日期的费用和押金。这些时段为您保留 10 分钟。',
  cancel: '取消剩余的全部日期',
  fortnightly: '改为每两周一次',
  fortnightlyTitle: '每两周',
};
