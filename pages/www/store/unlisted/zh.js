/// Chinese texts.
export default {
  value: '商品金额',
  badValue: '请输入大于 0 的金额，如 25.50。',
  what: '袋里是什么（选填）',
  example: '如：日用品两袋',
  goods: '商品',
  ageCheck: '请骑手核验收货人年龄',
  mustBeListed: '酒、烟和药品须先录入商品，再逐项开单。',
  looksRestricted: '这看起来像酒、烟或药品。',
  needsNoLicence: '确认不是酒、烟或药品',
  copyLink: '复制配送进度链接',
  linkMeans: '发给顾客，可查看配送进度和收货码。',
};
