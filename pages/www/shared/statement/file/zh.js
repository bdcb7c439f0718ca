/// Chinese texts. en.js has the same keys.
export default {
  statement: '对账单',
  day: '日期',
  time: '时间',
  account: '账户',
  event: '业务类型',
  orderNumber: '订单号',
  orderDay: '下单日期',
  store: '门店',
  otherParty: '对方',
  reference: '流水号或参考号',
  adjustmentReason: '调账原因',
  total: '合计',
  balance: '余额',
  currency: '币种',
  id: '业务编号',
  opening: '期初余额',
};
