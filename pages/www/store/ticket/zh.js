/// Chinese texts. en.js has the same keys.
export default {
  placedAt: (/** @type {string} */ time) => `${time} 下单`,
  note: '备注',
  missing: '缺货',
  byWeight: '称重商品按实重结算，不超过以上金额',
  discount: '优惠',
  deliveryFee: '配送费',
  total: '合计',
  paid: '已支付，无需收款',
  collect: {
    cash: (/** @type {string} */ sum) => `应收现金 ${sum}`,
    card_at_door: (/** @type {string} */ sum) => `应收 ${sum}（刷卡或扫码）`,
  },
  phoneEnding: (/** @type {string} */ digits) => `尾号 ${digits}`,
  invoice: '发票抬头',
  taxNumber: (/** @type {string} */ number) => `税号 ${number}`,
  printing: '小票打印',
  fromDevice: '用本机打印',
  paper: '纸张宽度',
  onAccept: '接单后自动打印',
  howTo:
    '请先在本机安装小票打印机。使用 Chrome 并加上 --kiosk-printing 启动参数，可跳过打印确认窗口；该窗口打开期间不会响铃。',
  testPrint: '打印测试页',
};
