/// Chinese texts. en.js has the same keys.
export default {
  sales: '销售额',
  orders: '历史订单',
  underWay: '已备货，尚未送达或自提',
  underWayMeans: '顾客收到后计入销售额。',
  returned: '退回的订单',
  returnedMeans: '请检查商品。可再次销售的部分不向顾客收费，已付的会退回。',
  checkGoods: '检查商品',
  whichResaleable: '哪些商品可以再次销售？',
  resaleMeans: '勾选的商品会退款给顾客，并从您的销售额中扣除。库存不变。只能提交一次。',
  confirm: '确认',
};
