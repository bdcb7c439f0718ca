/// Chinese texts. en.js has the same keys.
export default {
  title: '助餐与保供',
  none: '您还没有参加任何项目',
  noneWhy: '名单由主办单位登记，请向社区咨询。',
  left: (/** @type {string} */ sum, /** @type {string} */ all) => `补贴 ${all}，还剩 ${sum}`,
  limited: '按户限量供应',
  startsOn: (/** @type {string} */ day) => `${day} 开始`,
  moreOn: (/** @type {string} */ day) => `${day} 恢复额度`,
  subsidyLeft: { day: '今日可用补贴', week: '本周可用补贴' },
  goods: { day: '今日餐品', week: '本周供应' },
  afterSubsidy: '已扣除补贴',
  beyondSubsidy: '补贴用完后按原价计算。',
  fullPrice: '原价',
  ways: { delivery: '送到家', pickup: '到店自取' },
  noFee: '免配送费',
  withFee: (/** @type {string} */ goods, /** @type {string} */ fee) => `商品 ${goods} + 配送费 ${fee}`,
  piecesLeft: (/** @type {number} */ count) => `本户还可买 ${count} 件`,
  card: '到店可报卡号',
  store: '门店',
  noGoods: '这家门店暂时没有这些商品。',
  use: (/** @type {string} */ name) => `按“${name}”下单`,
  onlyWithout: (/** @type {string} */ name, /** @type {string} */ goods) =>
    `本单按原价结算。如需使用“${name}”，请先移除${goods}。`,
  needsProgramme: (/** @type {string} */ goods, /** @type {string} */ name) =>
    `不按“${name}”下单，本单就买不到${goods}。请勾选“${name}”，或移除该商品。`,
  lessSubsidy: '商品减补贴',
};
