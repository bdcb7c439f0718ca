/// Chinese texts for group buying.
export default {
  orDelivery: '也可选择配送，运费另计',
  rules: '截单前可免费取消。截单时单数不足，订单自动取消并全额退款。',
  goShopping: '去逛逛',
  alreadyJoined: '您已参加本次团购。如需更换商品，请先取消订单再重新下单。',
  yours: '查看我的订单',
  toRound: '查看团购',
};
