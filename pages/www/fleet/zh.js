/// Chinese texts. en.js has the same keys.
export default {
  tabs: { now: '实时', accounts: '账目', couriers: '骑手' },
  title: '车队',
  noFleet: '这个账号不属于任何车队。',
  withCity: '与平台的结算',
  statement: '查看账单',
  couriers: '车队骑手',
  couriersMean: '收到骑手上交的现金或发放报酬后，请在这里登记。',
};
